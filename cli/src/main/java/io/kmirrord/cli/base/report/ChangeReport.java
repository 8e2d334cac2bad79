// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.base.report;

import com.fasterxml.jackson.annotation.JsonIgnore;
import io.kmirrord.cli.base.facts.Figure;
import io.kmirrord.cli.base.io.ExitCode;
import io.kmirrord.cli.base.io.TextTable;
import io.kmirrord.cli.base.progress.GoalStatus;
import io.kmirrord.cli.base.progress.PartitionResult;
import io.kmirrord.cli.base.rpo.RpoBound;
import io.kmirrord.model.assessment.MoveEffect;
import io.kmirrord.model.settings.Plural;
import io.kmirrord.model.view.RecoveryPoint;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Output of commands that change something. Immutable.
 *
 * @param phase how far the command went
 * @param steps the completed or planned steps
 * @param partitions how far each got; empty unless the command waited
 * @param details further facts, only for display
 * @param recoveryPoint null unless topics were rewound
 * @param findings of a stop, failover, promotion, switchover or failback; empty for other commands
 * @param loss of a stop or failover, or of a switchover that has proven it; otherwise null
 * @param rpoBounds of the topics that a stop or failover opened and that have a limit; null where {@code loss} is
 * @param shortfalls with their reasons; documents have them among the details
 */
public record ChangeReport(
        String verb,
        String mirror,
        Phase phase,
        List<String> steps,
        List<PartitionResult> partitions,
        List<String> notes,
        Map<String, String> details,
        @Nullable RecoveryPoint recoveryPoint,
        List<MoveFinding> findings,
        @Nullable Figure loss,
        @Nullable List<RpoBound> rpoBounds,
        @JsonIgnore Map<Shortfall, String> shortfalls,
        @JsonIgnore Layout layout,
        @JsonIgnore List<Expiry> expiries)
        implements Report {
    /** Key among the details: the summary of {@link #recoveryPoint}. */
    private static final String RECOVERY_POINT = "recovery point";

    /** Marks the layout of a preparation; no note has this text. */
    private static final String PREPARED = "prepared";

    /** A guarantee that a move did not keep. It makes the result partial even if every partition is done. */
    public enum Shortfall {
        /** A promotion or switchover left something behind on the source, or that is unknown. */
        LEFT_BEHIND("left behind"),
        /** A consistent failover may have torn transactions. */
        NOT_CONSISTENT("not consistent"),
        /** Topics were not opened, because they have no recent recovery point. */
        STILL_READ_ONLY("still read-only");

        private final String key;

        Shortfall(String key) {
            this.key = key;
        }

        /** Returns its key among the details of documents and of the history. */
        public String key() {
            return key;
        }
    }

    /** A deadline of compacted topics, by the wall clock, with its note and those that say how to extend it. */
    public record Expiry(long atMs, String note, List<String> extensions) {
        public List<String> notes() {
            return Stream.concat(Stream.of(note), extensions.stream()).toList();
        }
    }

    /** Progress of a command. */
    public enum Phase {
        /** Nothing was written: {@code --dry-run}. */
        DRY_RUN,
        /** The desired state is written, and the command did not wait: {@code --no-wait}. */
        ACKNOWLEDGED,
        /** All partitions have finished. */
        ENDED,
        /** The timeout expired first. */
        OUT_OF_TIME
    }

    /** Creates a report without a recovery point. */
    public ChangeReport(
            String verb,
            String mirror,
            Phase phase,
            List<String> steps,
            List<PartitionResult> partitions,
            List<String> notes,
            Map<String, String> details) {
        this(
                verb,
                mirror,
                phase,
                steps,
                partitions,
                notes,
                details,
                null,
                List.of(),
                null,
                null,
                Map.of(),
                Layout.PLAIN,
                List.of());
    }

    /** Returns a copy with the recovery point of a consistent failover. */
    public ChangeReport with(RecoveryPoint point) {
        return withSummaryOf(point).with(RecoveryPointReport.notes(mirror, point), Map.of());
    }

    /** As {@link #with(RecoveryPoint)}, without the notes. */
    public ChangeReport withSummaryOf(RecoveryPoint point) {
        return changed(copy -> copy.recoveryPoint = point)
                .with(List.of(), Map.of(RECOVERY_POINT, RecoveryPointReport.summary(point)));
    }

    /** Returns a copy with further notes and details. */
    public ChangeReport with(List<String> moreNotes, Map<String, String> moreDetails) {
        Map<String, String> all = new TreeMap<>(details);
        all.putAll(moreDetails);
        return changed(copy -> {
            copy.notes = Stream.concat(notes.stream(), moreNotes.stream()).toList();
            copy.details = all;
        });
    }

    /** Returns a copy with a deadline and its notes. */
    public ChangeReport withExpiry(Expiry expiry) {
        return changed(copy -> copy.expiries =
                        Stream.concat(expiries.stream(), Stream.of(expiry)).toList())
                .with(expiry.notes(), Map.of());
    }

    /** Returns a copy with further shortfalls and their reasons. */
    public ChangeReport withShortfalls(Map<Shortfall, String> more) {
        Map<Shortfall, String> all = new HashMap<>(shortfalls);
        all.putAll(more);
        ChangeReport report = changed(copy -> copy.shortfalls = all);
        return report.with(List.of(), report.guarantees());
    }

    /** Returns the details that state the shortfalls and the recovery point, which the history keeps. */
    public Map<String, String> guarantees() {
        Map<String, String> stated = new TreeMap<>();
        shortfalls.forEach((shortfall, reason) -> stated.put(shortfall.key(), reason));
        if (recoveryPoint != null) {
            stated.put(RECOVERY_POINT, RecoveryPointReport.summary(recoveryPoint));
        }
        return stated;
    }

    /** Returns a copy with other results. */
    public ChangeReport withPartitions(List<PartitionResult> results) {
        return changed(copy -> copy.partitions = results);
    }

    /** Returns a copy with further findings. */
    public ChangeReport withFindings(List<MoveFinding> more) {
        return changed(copy -> copy.findings =
                Stream.concat(findings.stream(), more.stream()).distinct().toList());
    }

    /** Returns a copy with the typed form of the loss that its details state. */
    public ChangeReport withLoss(Figure figure, List<RpoBound> bounds) {
        return changed(copy -> {
            copy.loss = figure;
            copy.rpoBounds = bounds;
        });
    }

    private ChangeReport withLayout(Layout other) {
        return changed(copy -> copy.layout = other);
    }

    /** Returns a copy for a move that makes topics writable, with the step that follows its success. */
    public ChangeReport opening(String next) {
        return withLayout(new Layout(layout.lost(), next, layout.remedy(), true, layout.folded(), layout.named()));
    }

    /** Returns a copy for another move, with the step that follows its success. */
    public ChangeReport withNext(String next) {
        return withLayout(
                new Layout(layout.lost(), next, layout.remedy(), layout.opened(), layout.folded(), layout.named()));
    }

    /** Returns a copy with a next step that applies to any result. Documents have it among the notes. */
    public ChangeReport withRemedy(String remedy) {
        String note = "what to do: " + remedy;
        return with(List.of(note), Map.of()).withRemedy(remedy, note);
    }

    /** Returns a copy with a next step that replaces one of the notes in the text. */
    public ChangeReport withRemedy(String remedy, String note) {
        return withLayout(
                new Layout(layout.lost(), layout.next(), remedy, layout.opened(), layout.folded(), layout.named())
                        .folding(List.of(note), ""));
    }

    /** Returns a copy whose text starts with the mirror that the operator named, although it is about the reverse mirror. */
    public ChangeReport named(String name) {
        return withLayout(
                new Layout(layout.lost(), layout.next(), layout.remedy(), layout.opened(), layout.folded(), name));
    }

    /** Returns a preview as the result of {@code --prepare}, which can have written, and whose operator may plan no move. */
    public ChangeReport asPreparation() {
        return folding(List.of(PREPARED), "").withNext("");
    }

    /** Returns a copy with a clause that states the loss in the text. */
    public ChangeReport withLost(String lost) {
        return withLayout(
                new Layout(lost, layout.next(), layout.remedy(), layout.opened(), layout.folded(), layout.named()));
    }

    /** Returns a copy with notes and keys of details that one line replaces in a summary; an empty one if the text already says it. */
    public ChangeReport folding(Collection<String> entries, String replacement) {
        return withLayout(layout.folding(entries, replacement));
    }

    /** Returns a copy with a series of notes or keys of details, worst first, of which a summary lists only the first few. */
    public ChangeReport abridging(Collection<String> entries, String noun) {
        return folding(entries.stream().skip(Screen.SOME).toList(), Screen.more(entries.size() - Screen.SOME, noun));
    }

    /** Returns whether every partition has reached its goal. */
    public boolean allDone() {
        return missing().isEmpty();
    }

    private boolean hasIncompleteFinding() {
        return phase != Phase.DRY_RUN && findings.stream().anyMatch(one -> one.effect() == MoveEffect.INCOMPLETE);
    }

    @Override
    public int exitCode() {
        if (!shortfalls.isEmpty()) {
            return ExitCode.PARTIAL;
        }
        if (allDone()) {
            return hasIncompleteFinding() ? ExitCode.PARTIAL : ExitCode.OK;
        }
        return phase == Phase.OUT_OF_TIME ? ExitCode.TIMEOUT : ExitCode.PARTIAL;
    }

    /** Returns the result in one line, as the mirror's history stores it. */
    public String summary() {
        return summary(mirror);
    }

    String headline() {
        return summary(layout.named().isEmpty() ? mirror : layout.named());
    }

    private String summary(String name) {
        var text = verb + " " + name + ": ";
        if (shortfalls.containsKey(Shortfall.NOT_CONSISTENT)) {
            return text + "the result is not transactionally consistent";
        }
        if (layout.folded().containsKey(PREPARED)) {
            return text + "the way back is prepared; no topic was moved";
        }
        return switch (phase) {
            case DRY_RUN -> text + (steps.isEmpty() ? "nothing to do" : "nothing written (--dry-run)");
            case ACKNOWLEDGED -> text + "request written; not waiting for completion (--no-wait)";
            case ENDED, OUT_OF_TIME ->
                text
                        + ended()
                        + (shortfalls.containsKey(Shortfall.LEFT_BEHIND) || (allDone() && hasIncompleteFinding())
                                ? ", but the destination may be incomplete"
                                : "");
        };
    }

    private String ended() {
        if (partitions.isEmpty()) {
            return steps.isEmpty() ? "nothing to do" : "done";
        }
        var done = partitions.size() - missing().size();
        if (done == partitions.size()) {
            return (done == 1 ? "" : "all ") + Plural.of(done, "partition is", "partitions are") + " done";
        }
        var count = done + " of " + Plural.of(partitions.size(), "partition") + " done";
        return phase == Phase.OUT_OF_TIME ? count + " when the timeout expired" : count;
    }

    /** Returns the empty table of the partitions that are not done. Scripts rely on its columns. */
    static TextTable partitionTable() {
        return new TextTable("PARTITION", "STATE", "PROGRESS", "REASON");
    }

    public List<PartitionResult> missing() {
        return partitions.stream()
                .filter(partition -> partition.arrived() != GoalStatus.YES)
                .toList();
    }

    @Override
    public String print() {
        return print(true);
    }

    @Override
    public String print(boolean all) {
        return new ChangeText(this, all).print();
    }

    private ChangeReport changed(Consumer<Copy> change) {
        Copy copy = new Copy();
        change.accept(copy);
        return new ChangeReport(
                verb,
                mirror,
                phase,
                steps,
                copy.partitions,
                copy.notes,
                copy.details,
                copy.recoveryPoint,
                copy.findings,
                copy.loss,
                copy.rpoBounds,
                copy.shortfalls,
                copy.layout,
                copy.expiries);
    }

    /** The components that {@link #changed} can replace. */
    private final class Copy {
        private List<PartitionResult> partitions = ChangeReport.this.partitions;
        private List<String> notes = ChangeReport.this.notes;
        private Map<String, String> details = ChangeReport.this.details;
        private @Nullable RecoveryPoint recoveryPoint = ChangeReport.this.recoveryPoint;
        private List<MoveFinding> findings = ChangeReport.this.findings;
        private @Nullable Figure loss = ChangeReport.this.loss;
        private @Nullable List<RpoBound> rpoBounds = ChangeReport.this.rpoBounds;
        private Map<Shortfall, String> shortfalls = ChangeReport.this.shortfalls;
        private Layout layout = ChangeReport.this.layout;
        private List<Expiry> expiries = ChangeReport.this.expiries;
    }
}
