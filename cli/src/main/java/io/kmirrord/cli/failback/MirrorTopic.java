// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.failback;

import io.kmirrord.cli.base.facts.MirrorSnapshot;
import io.kmirrord.model.settings.Names;
import io.kmirrord.model.stage.MirroredTopic;
import io.kmirrord.model.view.StateView.DesiredTopic;
import io.kmirrord.statemachine.Desired;
import io.kmirrord.statemachine.Position;
import io.kmirrord.statemachine.Recorded;
import io.kmirrord.statemachine.StateName;
import io.kmirrord.statemachine.decision.EpochBlocks;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A topic of a mirror, in its current generation. Immutable. */
public record MirrorTopic(MirrorSnapshot mirror, DesiredTopic desired) {

    static MirrorTopic newer(MirrorTopic one, MirrorTopic two) {
        return one.desired.generation() >= two.desired.generation() ? one : two;
    }

    public String name() {
        return desired.topic();
    }

    String sourceName() {
        return mirror.sourceName(name());
    }

    /** Returns the same topic among those of the opposite direction, which are keyed by their own cluster's names. */
    @Nullable
    MirrorTopic reverseIn(Map<String, MirrorTopic> opposite) {
        MirrorTopic reverse = opposite.get(sourceName());
        return reverse != null && reverse.sourceName().equals(name()) ? reverse : null;
    }

    /** Returns whether it is meant to follow its source, now or after a resume. */
    public boolean isFollowing() {
        return desired.state() != Desired.STOPPED;
    }

    /** Returns whether it is a recovered topic that the mirror has only with its topic. */
    boolean isFollower() {
        return !mirror.definition().includes().contains(name())
                && Names.ofRecovered(name())
                        .filter(mirror.topics()::containsKey)
                        .isPresent();
    }

    /** Returns whether every partition has completed the stop. */
    boolean isStopped() {
        Map<Integer, Recorded> states = states();
        return !isFollowing()
                && !states.isEmpty()
                && states.values().stream()
                        .allMatch(state ->
                                state.state() == StateName.STOPPED && state.id().generation() == desired.generation());
    }

    /** Returns the newest recorded state of each partition. */
    Map<Integer, Recorded> states() {
        return mirror.statesOf(desired.topicId());
    }

    /** Returns the first offset that was not replicated before the stop; 0 if no record is known to be replicated. */
    long lmo(int partition) {
        Position position = position(partition);
        return position == null ? 0 : Math.max(0, position.lmo());
    }

    /** See {@link Position#wasEmpty}. */
    boolean wasEmpty(int partition) {
        Position position = position(partition);
        return position != null && position.wasEmpty();
    }

    /** Returns when the partition last had all records of its source; 0 if that is unknown. */
    long contactMs(int partition) {
        Position position = position(partition);
        return position == null ? 0 : position.contactMs();
    }

    /** Returns the offset of the first client write after the stop. */
    long openedAt(int partition) {
        Recorded stop = states().get(partition);
        return stop == null ? 0 : Math.max(1, stop.openedAt());
    }

    /**
     * Returns whether the other cluster has not replicated this stop in any partition.
     *
     * @param reverse the same topic in the other direction, null if it was never mirrored that way
     */
    boolean isUnseenBy(@Nullable MirrorTopic reverse) {
        return states().keySet().stream().noneMatch(partition -> isSeenBy(reverse, partition));
    }

    /**
     * Returns whether a leader epoch of the source shows that it was opened after this stop. The stop's block is above every epoch
     * that the source had while it was mirrored. Elections can carry the source into that block, but only a stop takes it beyond.
     *
     * @param upstream the source's own mirror of the topic, as in a chain, whose stops count only if they have replicated this one
     */
    boolean isSuperseded(int partition, int leaderEpoch, @Nullable MirroredTopic upstream) {
        Recorded stop = states().get(partition);
        if (stop == null || stop.stopEpoch() < 0 || !EpochBlocks.hasStopBetween(stop.stopEpoch(), leaderEpoch)) {
            return false;
        }
        Recorded other = upstream == null ? null : upstream.states().get(partition);
        Position seen = other == null ? null : other.position();
        return other == null
                || seen == null
                || EpochBlocks.hasStopBetween(other.stopEpoch(), leaderEpoch)
                || stop.isReplicatedBy(seen.lme(), seen.lmo(), other.mirroredBelowEpoch());
    }

    private boolean isSeenBy(@Nullable MirrorTopic reverse, int partition) {
        Recorded stop = states().get(partition);
        Recorded other = reverse == null ? null : reverse.states().get(partition);
        Position seen = other == null ? null : other.position();
        return stop != null
                && other != null
                && seen != null
                && seen.isKnown()
                && stop.isReplicatedBy(seen.lme(), seen.lmo(), other.mirroredBelowEpoch());
    }

    /**
     * Returns the first offset from which the other cluster can have records that this one lacks. A failback that was cancelled can have
     * replicated some partitions beyond the LMO.
     */
    long divergesAt(int partition, @Nullable MirrorTopic reverse) {
        return reverse != null && isSeenBy(reverse, partition) ? reverse.openedAt(partition) : lmo(partition);
    }

    private @Nullable Position position(int partition) {
        Recorded state = states().get(partition);
        return state == null ? null : state.position();
    }
}
