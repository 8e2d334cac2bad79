// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.base.plan;

import io.kmirrord.cli.base.facts.MirrorSnapshot;
import io.kmirrord.cli.base.io.CliError;
import io.kmirrord.model.view.StateView.DesiredTopic;
import io.kmirrord.statemachine.Desired;
import io.kmirrord.statemachine.OffsetGaps;
import io.kmirrord.statemachine.Recorded;
import io.kmirrord.statemachine.StateName;
import java.util.Collection;
import java.util.Optional;

/**
 * Chooses the offset gap of a stop or failover. Pure.
 *
 * @param flag the value of {@code --offset-gap}
 * @param sizes apply without the flag and the setting
 * @param confirmedLoss the offsets that a rewind to an old recovery point may truncate; 0 for none
 */
public record OffsetGapPlan(Optional<Long> flag, GapSizes sizes, long confirmedLoss) {
    public static final OffsetGapPlan BY_SETTING = new OffsetGapPlan(Optional.empty());

    public OffsetGapPlan(Optional<Long> flag) {
        this(flag, GapSizes.WITHOUT_REPORTS, 0);
    }

    public OffsetGapPlan with(GapSizes derived) {
        return new OffsetGapPlan(flag, derived, confirmedLoss);
    }

    public OffsetGapPlan afterRewind(long offsets) {
        return new OffsetGapPlan(flag, sizes, Math.max(0, offsets));
    }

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

    /** Returns a topic's gap, as in its desired state. A repeated command keeps the gap of the first. */
    public long of(MirrorSnapshot facts, DesiredTopic topic) {
        // The applications may have continued on the source after a promotion that has not finished.
        boolean keeps = topic.state() == Desired.STOPPED
                && (topic.desired().offsetGap() != OffsetGaps.LOSSLESS || isOpen(facts, topic));
        return keeps ? flag.orElse(topic.desired().offsetGap()) : chosen(facts).orElseGet(() -> derived(facts, topic));
    }

    /** Returns the size that a topic would get now if none was chosen. */
    public long derived(MirrorSnapshot facts, DesiredTopic topic) {
        return sizes.of(facts, topic, confirmedLoss);
    }

    /** Returns the flag, or else the setting; empty if the size is derived. No other setting needs to be valid. */
    public Optional<Long> chosen(MirrorSnapshot facts) {
        String setting = facts.definition().config().getOrDefault(OffsetGaps.SETTING, "");
        return flag.or(() -> setting.isBlank() ? Optional.empty() : Optional.of(size(OffsetGaps.SETTING, setting)));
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
