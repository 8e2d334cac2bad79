// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.base.report;

import com.fasterxml.jackson.annotation.JsonIgnore;
import io.kmirrord.cli.base.io.Durations;
import io.kmirrord.cli.base.plan.Texts;
import io.kmirrord.model.settings.Plural;
import io.kmirrord.model.view.RecoverySets;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The sets of topics that transactions connect, as a consistent failover finds them. Immutable.
 *
 * @param sets the most urgent first
 * @param omitted further sets that are not listed
 * @param confirmLoss the value of {@code --confirm-loss} that the failover needs; null if it needs none
 */
public record RecoverySetsReport(
        List<TopicSet> sets,
        int omitted,
        @Nullable Long confirmLoss,
        @JsonIgnore RecoverySets source) {
    /**
     * Topics that fail over to one point.
     *
     * @param groups whose offsets their transactions commit
     * @param atMs of the point; null if the set is blocked, like {@code ageMs}
     * @param reason why it is not ready; empty if it is
     * @param cause the same without names or figures
     * @param blockedBy the topic that causes it; null if no single one is known
     */
    public record TopicSet(
            RecoverySets.Status status,
            List<String> topics,
            List<String> groups,
            @Nullable Long atMs,
            @Nullable Long ageMs,
            long truncatedOffsets,
            String reason,
            String cause,
            @Nullable String blockedBy) {
        private String line() {
            String names = "topics " + Texts.some(topics) + (groups.isEmpty() ? "" : "; groups " + Texts.some(groups));
            String point = ageMs == null
                    ? "no recovery point"
                    : "recovery point " + Durations.text(ageMs) + " old, truncates "
                            + Plural.of(truncatedOffsets, "offset");
            return status + ": " + names + ": " + point + (reason.isEmpty() ? "" : " (" + reason + ")");
        }
    }

    /** Adds the ages at {@code nowMs}, by the daemons' wall clock. */
    public static RecoverySetsReport of(RecoverySets sets, long nowMs) {
        return new RecoverySetsReport(
                sets.sets().stream().map(set -> described(set, nowMs)).toList(),
                sets.omitted(),
                sets.confirmLoss() < 0 ? null : sets.confirmLoss(),
                sets);
    }

    private static TopicSet described(RecoverySets.TopicSet set, long nowMs) {
        boolean blocked = set.status() == RecoverySets.Status.BLOCKED;
        return new TopicSet(
                set.status(),
                set.topics(),
                set.groups(),
                blocked ? null : set.atMs(),
                blocked ? null : Math.max(0, nowMs - set.atMs()),
                set.truncatedOffsets(),
                set.reason(),
                set.problem().cause().text(),
                set.problem().topic().isEmpty() ? null : set.problem().topic());
    }

    /** Returns a line for each set. */
    public List<String> lines() {
        return Stream.concat(
                        sets.stream().map(TopicSet::line),
                        omitted == 0 ? Stream.empty() : Stream.of("and " + Plural.of(omitted, "more set")))
                .toList();
    }
}
