// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.base.report;

import com.fasterxml.jackson.annotation.JsonIgnore;
import io.kmirrord.cli.base.facts.Observation;
import io.kmirrord.cli.base.plan.Texts;
import io.kmirrord.model.assessment.Cause;
import io.kmirrord.model.assessment.Causes;
import io.kmirrord.model.assessment.Consequence;
import io.kmirrord.model.assessment.Evidence;
import io.kmirrord.model.assessment.FindingCode;
import io.kmirrord.model.assessment.Move;
import io.kmirrord.model.assessment.MoveEffect;
import io.kmirrord.model.assessment.MoveRule;
import io.kmirrord.model.assessment.MoveTable;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A finding as a move or its plan prints it. Immutable.
 *
 * @param reason as in {@code describe}; for PARTITION_FAILED, the failure code
 * @param name the value for {@code --accept}
 * @param consequence a clause that says what the finding means for the move
 * @param remedy null unless it blocks: the remedies for a standby can discard the writes of an active cluster
 * @param causes those that are printed for this finding; none if it only repeats another finding
 */
public record MoveFinding(
        FindingCode code,
        @Nullable String reason,
        String name,
        MoveEffect effect,
        int count,
        List<String> scope,
        String text,
        String consequence,
        @Nullable String remedy,
        @JsonIgnore MoveRule rule,
        @JsonIgnore List<CauseRow> causes) {
    private static final Pattern PARTITION_SUFFIX = Pattern.compile("-[0-9]+$");

    /** Returns the findings that are relevant to a move which has not changed anything yet. */
    public static List<MoveFinding> of(Move move, MirrorReport mirror, Set<String> accepted) {
        return of(move, mirror.about(), accepted);
    }

    /** Returns the same findings without the cost of a report of every partition. */
    public static List<MoveFinding> of(Move move, Observation seen, Evidence evidence, Set<String> accepted) {
        return of(move, FindingReport.About.of(seen, evidence), accepted);
    }

    private static List<MoveFinding> of(Move move, FindingReport.About mirror, Set<String> accepted) {
        List<MoveTable.Entry> entries = MoveTable.entries(move, mirror.evidence()).stream()
                .filter(entry -> entry.rule().on(move) != MoveEffect.IRRELEVANT)
                .toList();
        List<Cause> causes = Causes.of(entries, mirror.evidence());
        CauseRows rows = new CauseRows(mirror);
        List<MoveFinding> findings = new ArrayList<>();
        for (MoveTable.Entry entry : entries) {
            MoveEffect effect = effectOf(entry, move, accepted);
            FindingReport words = rows.words(entry);
            findings.add(new MoveFinding(
                    words.code(),
                    words.reason(),
                    entry.name(),
                    effect,
                    words.count(),
                    words.scope(),
                    words.text(),
                    entry.rule().why(),
                    effect == MoveEffect.BLOCKS ? words.remedy() : null,
                    entry.rule(),
                    causes.stream()
                            .filter(cause -> owner(cause, move, accepted).equals(entry))
                            .flatMap(cause -> rows.of(cause).stream())
                            .toList()));
        }
        return findings;
    }

    private static MoveEffect effectOf(MoveTable.Entry entry, Move move, Set<String> accepted) {
        MoveEffect effect = entry.rule().on(move);
        return effect == MoveEffect.BLOCKS && accepted.contains(entry.name()) ? MoveEffect.ACCEPTED : effect;
    }

    /** A rejection lists only the findings that block, so a cause belongs to one of those if it has any. */
    private static MoveTable.Entry owner(Cause cause, Move move, Set<String> accepted) {
        return cause.entries().stream()
                .filter(entry -> effectOf(entry, move, accepted) == MoveEffect.BLOCKS)
                .findFirst()
                .orElse(cause.main());
    }

    /** Returns whether this finding blocks a planned move. */
    public boolean blocks() {
        return effect == MoveEffect.BLOCKS;
    }

    /**
     * Returns a copy for a move that it appeared too late to block. The results of the partitions show whether a transient one has ended.
     */
    public MoveFinding afterChange() {
        return blocks() ? with(rule.isTransient() ? MoveEffect.REPORTED : MoveEffect.INCOMPLETE) : this;
    }

    /** Returns a copy with an effect that does not block. */
    public MoveFinding with(MoveEffect other) {
        return new MoveFinding(code, reason, name, other, count, scope, text, consequence, null, rule, causes);
    }

    /** Returns whether records may be missing for a reason other than lag, so that neither offsets nor an RPO limit bound the loss. */
    public boolean lacksRecords() {
        return rule == MoveRule.MISSING || rule == MoveRule.DAMAGED;
    }

    /** Returns the topics that may lack records. A name such as {@code orders-3} can be a topic or a partition, so it counts as both. */
    public List<String> topicsLackingRecords() {
        return lacksRecords()
                ? scope.stream()
                        .flatMap(one ->
                                Stream.of(one, PARTITION_SUFFIX.matcher(one).replaceFirst("")))
                        .toList()
                : List.of();
    }

    /** Returns the name, the affected items and the consequence. */
    public String clause() {
        String unnamed = count > scope.size() ? ", " + count + " in total" : "";
        return name + " (" + (scope.isEmpty() ? text : Texts.some(scope) + unnamed) + "): " + consequence;
    }

    /** Returns a headline, followed by a summary of the findings, for the message of an error. */
    public static String listing(String headline, List<MoveFinding> findings) {
        Screen screen = new Screen(headline, false);
        screen.causes(rows(findings), false);
        return screen.print();
    }

    /** Returns the causes with their effects. Only one that blocks keeps its advice, because the cluster is then still a standby. */
    public static List<CauseRow> rows(List<MoveFinding> findings) {
        Set<String> blocking = names(findings, MoveEffect.BLOCKS);
        Set<String> accepted = names(findings, MoveEffect.ACCEPTED);
        return findings.stream()
                .flatMap(one -> one.causes.stream()
                        .map(row -> row.with(
                                row.codes().stream()
                                        .sorted(Comparator.comparing(code -> !blocking.contains(code)))
                                        .map(code -> (blocking.contains(code)
                                                        ? "blocked by "
                                                        : accepted.contains(code) ? "accepted: " : "")
                                                + code)
                                        .toList(),
                                one.blocks() ? row.advice() : List.of())))
                .distinct()
                .toList();
    }

    private static Set<String> names(List<MoveFinding> findings, MoveEffect effect) {
        return findings.stream()
                .filter(one -> one.effect == effect)
                .map(MoveFinding::name)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** Returns the next step of a plan that findings block. */
    public static Optional<String> unblocking(String mirror, List<MoveFinding> findings) {
        return findings.stream().noneMatch(MoveFinding::blocks)
                ? Optional.empty()
                : Optional.of(
                        "resolve what blocks the move (see `mirrorctl describe " + mirror
                                + "`), or select the other topics with --topics; --accept overrides a finding if its topics are replicating");
    }

    /** Returns the addition to a figure of the loss, which counts only the records beyond the log end offsets. */
    public static String uncounted(List<CauseRow> rows) {
        return rows.stream().anyMatch(row -> row.consequence() == Consequence.DIFFERENT)
                ? ", not counting the differences above"
                : "";
    }
}
