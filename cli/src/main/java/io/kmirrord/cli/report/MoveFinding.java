// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.report;

import com.fasterxml.jackson.annotation.JsonIgnore;
import io.kmirrord.cli.facts.Observation;
import io.kmirrord.cli.plan.Texts;
import io.kmirrord.statemachine.assessment.Evidence;
import io.kmirrord.statemachine.assessment.FindingCode;
import io.kmirrord.statemachine.assessment.Move;
import io.kmirrord.statemachine.assessment.MoveEffect;
import io.kmirrord.statemachine.assessment.MoveRule;
import io.kmirrord.statemachine.assessment.MoveTable;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A finding as a move or its plan prints it. Immutable.
 *
 * @param reason as in {@code describe}; for PARTITION_FAILED, the failure code
 * @param name what {@code --accept} takes
 * @param consequence a clause that says what the finding means for the move
 * @param remedy null unless it blocks: the remedies for a standby can discard the writes of an active cluster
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
        @JsonIgnore MoveRule rule) {
    private static final Pattern PARTITION_SUFFIX = Pattern.compile("-[0-9]+$");

    /** Returns the findings that are relevant to a move which has not changed anything yet. */
    public static List<MoveFinding> of(Move move, MirrorReport mirror, Set<String> accepted) {
        return of(
                move, new FindingReport.About(mirror.mirror(), mirror.evidence(), mirror.sourceAwaySince()), accepted);
    }

    /** Returns the same without the cost of a report of every partition. */
    public static List<MoveFinding> of(Move move, Observation seen, Evidence evidence, Set<String> accepted) {
        return of(
                move,
                new FindingReport.About(seen.facts().mirror(), evidence, seen.sourceAwaySince(evidence)),
                accepted);
    }

    private static List<MoveFinding> of(Move move, FindingReport.About mirror, Set<String> accepted) {
        List<MoveFinding> findings = new ArrayList<>();
        for (MoveTable.Entry entry : MoveTable.entries(move, mirror.evidence())) {
            MoveEffect effect = entry.rule().on(move);
            if (effect == MoveEffect.BLOCKS && accepted.contains(entry.name())) {
                effect = MoveEffect.ACCEPTED;
            }
            if (effect != MoveEffect.IRRELEVANT) {
                FindingReport words = FindingReport.of(entry.finding(), mirror);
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
                        entry.rule()));
            }
        }
        return findings;
    }

    /** Returns whether a planned move changes nothing because of it. */
    public boolean blocks() {
        return effect == MoveEffect.BLOCKS;
    }

    /** Returns this for a move that it appeared too late to block. The results of the partitions show whether a transient one has ended. */
    public MoveFinding afterChange() {
        return blocks() ? with(rule.isTransient() ? MoveEffect.REPORTED : MoveEffect.INCOMPLETE) : this;
    }

    /** Returns this with an effect that does not block. */
    public MoveFinding with(MoveEffect other) {
        return new MoveFinding(code, reason, name, other, count, scope, text, consequence, null, rule);
    }

    /** Returns whether records may be missing for another reason than lag, so that neither offsets nor an RPO limit bound the loss. */
    public boolean lacksRecords() {
        return rule == MoveRule.MISSING || rule == MoveRule.DAMAGED;
    }

    /** Returns the topics for which that holds. A name such as {@code orders-3} can be a topic or a partition, so it counts as both. */
    public List<String> topicsLackingRecords() {
        return lacksRecords()
                ? scope.stream()
                        .flatMap(one ->
                                Stream.of(one, PARTITION_SUFFIX.matcher(one).replaceFirst("")))
                        .toList()
                : List.of();
    }

    /** Returns the name, what it affects and the consequence. */
    public String clause() {
        String unnamed = count > scope.size() ? ", " + count + " in total" : "";
        return name + " (" + (scope.isEmpty() ? text : Texts.some(scope) + unnamed) + "): " + consequence;
    }

    /** Returns one line for each finding. Findings of the whole mirror that differ only in their subject share a line. */
    static List<String> lines(List<MoveFinding> findings) {
        Map<String, String> lines = new LinkedHashMap<>();
        for (MoveFinding one : findings) {
            String label = switch (one.effect) {
                case BLOCKS -> "blocked by ";
                case INCOMPLETE -> "incomplete: ";
                case ACCEPTED -> "accepted: ";
                case REPORTED, IRRELEVANT -> "warning: ";
            };
            lines.putIfAbsent(one.name + one.scope, label + one.clause());
        }
        return List.copyOf(lines.values());
    }
}
