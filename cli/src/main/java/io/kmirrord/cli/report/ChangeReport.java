// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.report;

import io.kmirrord.cli.facts.Figure;
import io.kmirrord.cli.io.ExitCode;
import io.kmirrord.cli.io.Plural;
import io.kmirrord.cli.io.TextTable;
import io.kmirrord.cli.progress.GoalStatus;
import io.kmirrord.cli.progress.PartitionResult;
import io.kmirrord.cli.rpo.RpoBound;
import io.kmirrord.statemachine.assessment.MoveEffect;
import io.kmirrord.statemachine.view.RecoveryPoint;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Output of commands that change something. Immutable.
 *
 * @param phase how far the command went
 * @param steps what was done, or would be
 * @param partitions how far each got; empty unless the command waited
 * @param details what a daemon answered besides
 * @param recoveryPoint null unless a consistent failover reports it
 * @param findings of a stop, failover, promotion, switchover or failback; empty for other commands
 * @param loss of a stop or failover, or of a switchover that has proven it; otherwise null
 * @param rpoBounds of the topics that a stop or failover opened and that have a limit; null where {@code loss} is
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
        @Nullable List<RpoBound> rpoBounds)
        implements Report {
    /** Key among the details: the summary of {@link #recoveryPoint}. */
    public static final String RECOVERY_POINT = "recovery point";

    /** Key among the details: why a consistent failover did not keep its guarantee. */
    public static final String NOT_CONSISTENT = "not consistent";

    /** Key among the details: what a promotion left behind on the source, or why that is unknown. */
    public static final String LEFT_BEHIND = "left behind";

    /** Progress of a command. */
    public enum Phase {
        /** Nothing was written: {@code --dry-run}. */
        DRY_RUN,
        /** The desired state is written; nobody waited: {@code --no-wait}. */
        ACKNOWLEDGED,
        /** All ended. */
        ENDED,
        /** The time was over before. */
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
        this(verb, mirror, phase, steps, partitions, notes, details, null, List.of(), null, null);
    }

    /** Returns the same with the recovery point of a consistent failover. */
    public ChangeReport with(RecoveryPoint point) {
        return new ChangeReport(
                        verb, mirror, phase, steps, partitions, notes, details, point, findings, loss, rpoBounds)
                .with(
                        RecoveryPointReport.notes(mirror, point),
                        Map.of(RECOVERY_POINT, RecoveryPointReport.summary(point)));
    }

    /** Returns the same with further notes and details. */
    public ChangeReport with(List<String> moreNotes, Map<String, String> moreDetails) {
        Map<String, String> all = new TreeMap<>(details);
        all.putAll(moreDetails);
        return new ChangeReport(
                verb,
                mirror,
                phase,
                steps,
                partitions,
                Stream.concat(notes.stream(), moreNotes.stream()).toList(),
                all,
                recoveryPoint,
                findings,
                loss,
                rpoBounds);
    }

    /** Returns the same with other results. */
    public ChangeReport withPartitions(List<PartitionResult> results) {
        return new ChangeReport(
                verb, mirror, phase, steps, results, notes, details, recoveryPoint, findings, loss, rpoBounds);
    }

    /** Returns the same with further findings. */
    public ChangeReport withFindings(List<MoveFinding> more) {
        return new ChangeReport(
                verb,
                mirror,
                phase,
                steps,
                partitions,
                notes,
                details,
                recoveryPoint,
                Stream.concat(findings.stream(), more.stream()).distinct().toList(),
                loss,
                rpoBounds);
    }

    /** Returns the same with the typed form of the loss that its details state. */
    public ChangeReport withLoss(Figure figure, List<RpoBound> bounds) {
        return new ChangeReport(
                verb, mirror, phase, steps, partitions, notes, details, recoveryPoint, findings, figure, bounds);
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
        if (details.containsKey(LEFT_BEHIND) || details.containsKey(NOT_CONSISTENT)) {
            return ExitCode.PARTIAL;
        }
        if (allDone()) {
            return hasIncompleteFinding() ? ExitCode.PARTIAL : ExitCode.OK;
        }
        return phase == Phase.OUT_OF_TIME ? ExitCode.TIMEOUT : ExitCode.PARTIAL;
    }

    public String summary() {
        var text = verb + " " + mirror + ": ";
        if (details.containsKey(NOT_CONSISTENT)) {
            return text + "the result is not transactionally consistent";
        }
        return switch (phase) {
            case DRY_RUN -> text + (steps.isEmpty() ? "nothing to do" : "nothing written (--dry-run)");
            case ACKNOWLEDGED -> text + "request written; not waiting for completion (--no-wait)";
            case ENDED, OUT_OF_TIME ->
                text
                        + ended()
                        + (details.containsKey(LEFT_BEHIND) || (allDone() && hasIncompleteFinding())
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

    private List<PartitionResult> missing() {
        return partitions.stream()
                .filter(partition -> partition.arrived() != GoalStatus.YES)
                .toList();
    }

    @Override
    public String print() {
        var lines = new ArrayList<String>();
        lines.add(summary());
        if (phase == Phase.DRY_RUN) {
            steps.forEach(step -> lines.add("  would " + step));
        }
        details.forEach((key, value) -> lines.add("  " + key + ": " + value));
        MoveFinding.lines(findings).forEach(line -> lines.add("  " + line));
        notes.forEach(note -> lines.add("  " + note));
        if (!missing().isEmpty()) {
            lines.add(table());
        }
        return String.join(System.lineSeparator(), lines);
    }

    private String table() {
        var table = new TextTable("PARTITION", "STATE", "PROGRESS", "REASON");
        missing()
                .forEach(row -> table.row(
                        row.topic() + (row.partition() == PartitionResult.WHOLE_TOPIC ? "" : "-" + row.partition()),
                        row.state(),
                        row.arrived(),
                        row.reason() + (row.remedy().isEmpty() ? "" : "; what to do: " + row.remedy())));
        return table.toString();
    }
}
