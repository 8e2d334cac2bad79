// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.plan;

import io.kmirrord.cli.facts.MirrorSnapshot;
import io.kmirrord.cli.io.CliError;
import io.kmirrord.statemachine.Desired;
import io.kmirrord.statemachine.OffsetGaps;
import io.kmirrord.statemachine.Recorded;
import io.kmirrord.statemachine.StateName;
import io.kmirrord.statemachine.view.StateView.DesiredTopic;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/**
 * Chooses the offset gap of a stop or failover. Pure.
 *
 * @param flag the value of {@code --offset-gap}
 */
public record OffsetGapPlan(Optional<Long> flag) {
    public static final OffsetGapPlan BY_SETTING = new OffsetGapPlan(Optional.empty());

    /** Parses the flag, or throws BAD_OFFSET_GAP. */
    public static OffsetGapPlan parse(Optional<String> flag) {
        return new OffsetGapPlan(flag.map(text -> size("--offset-gap", text)));
    }

    private static long size(String origin, String text) {
        try {
            return OffsetGaps.parse(text.strip());
        } catch (IllegalArgumentException e) {
            throw CliError.BAD_OFFSET_GAP.with(origin, e.getMessage());
        }
    }

    /** Returns a topic's gap, 0 for none. A repeated command keeps the gap of the first. */
    public long of(MirrorSnapshot facts, DesiredTopic topic) {
        return topic.state() == Desired.STOPPED ? flag.orElse(topic.desired().offsetGap()) : ofNewStop(facts);
    }

    /** Returns the flag, or else the setting. No other setting needs to be valid. */
    public long ofNewStop(MirrorSnapshot facts) {
        String setting = facts.definition().config().getOrDefault(OffsetGaps.SETTING, "");
        return flag.orElseGet(() -> setting.isBlank() ? 0 : size(OffsetGaps.SETTING, setting));
    }

    /** Returns the largest gap among the topics that are not open yet. */
    public long pending(MirrorSnapshot facts, List<DesiredTopic> topics) {
        return topics.stream()
                .filter(topic -> !isOpen(facts, topic))
                .mapToLong(topic -> of(facts, topic))
                .max()
                .orElse(0);
    }

    /** Returns whether every known partition of a topic has finished its stop. */
    public static boolean isOpen(MirrorSnapshot facts, DesiredTopic topic) {
        Collection<Recorded> states = facts.statesOf(topic.topicId()).values();
        return topic.state() == Desired.STOPPED
                && !states.isEmpty()
                && states.stream()
                        .allMatch(state ->
                                state.state() == StateName.STOPPED && state.id().generation() == topic.generation());
    }

    /** Returns the option for a printed command, with a leading space; empty without the flag. */
    public String option() {
        return flag.map(size -> " --offset-gap " + size).orElse("");
    }
}
