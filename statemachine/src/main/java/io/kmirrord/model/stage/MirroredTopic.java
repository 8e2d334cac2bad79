// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.model.stage;

import io.kmirrord.model.view.CleanerConfigs;
import io.kmirrord.model.view.RecordValue;
import io.kmirrord.model.view.StateView.DesiredTopic;
import io.kmirrord.statemachine.Position;
import io.kmirrord.statemachine.Recorded;
import io.kmirrord.statemachine.StateName;
import io.kmirrord.statemachine.Touch;
import io.kmirrord.statemachine.decision.Failure;
import java.util.Map;

/**
 * One direction of a topic's replication, as its destination has recorded it. Immutable.
 *
 * @param definition of the topic's mirror
 * @param sinceMs wall clock of the command that ended replication, or of the start if it has not ended
 * @param tracksStandby of that command; see {@link RecordValue.Operation}
 * @param cleaner at the topic's last stop on that cluster
 * @param states by partition, of those that have reached the current generation
 */
public record MirroredTopic(
        RecordValue.Mirror definition,
        DesiredTopic desired,
        Ending ending,
        long sinceMs,
        boolean tracksStandby,
        CleanerConfigs cleaner,
        Map<Integer, Recorded> states) {

    public MirroredTopic {
        states = Map.copyOf(states);
    }

    /** The command that ended replication. */
    public enum Ending {
        /** The topic is replicated, or paused. */
        NONE,
        DRILL,
        FAILOVER,
        PROMOTION,
        SWITCHOVER,
        /** A plain stop, or a command that the history no longer has. */
        STOP
    }

    /** Returns whether the topic is meant to follow its source, now or after a resume. */
    public boolean isFollowing() {
        return ending == Ending.NONE;
    }

    /** Returns whether every partition has recorded its stop, and so accepts writes. */
    boolean isOpen() {
        return !states.isEmpty() && states.values().stream().allMatch(state -> state.state() == StateName.STOPPED);
    }

    /** Returns whether a partition has started to replicate in this generation. */
    boolean hasReplicated() {
        return states.values().stream().anyMatch(MirroredTopic::hasReplicated);
    }

    private static boolean hasReplicated(Recorded state) {
        return state.memory().touch() == Touch.MIRRORED
                || switch (state.resume()) {
                    case MIRRORING, EPOCH_FENCING, ULE_RECOVERY, PAUSING, PAUSED -> true;
                    case UNKNOWN, PREPARING, STOPPING, STOPPED, FAILED -> false;
                };
    }

    /** Returns whether every partition that the opposite direction opened is replicated, and none has failed permanently. */
    boolean replicatesAllOf(MirroredTopic opposite) {
        return !states.isEmpty()
                && states.keySet().containsAll(opposite.states.keySet())
                && states.values().stream().allMatch(state -> {
                    Failure failure = state.failure();
                    return hasReplicated(state)
                            && (failure == null || failure.code().retryable());
                });
    }

    /**
     * Returns whether a plain stop ended this direction before it had replicated every partition that the opposite direction took over.
     * That cancels a failback. A failover in its place declares that the applications have moved.
     */
    public boolean isCancelledFailbackOf(MirroredTopic opposite) {
        return ending == Ending.STOP && isUnreplicatedSince(opposite);
    }

    private boolean isUnreplicatedSince(MirroredTopic opposite) {
        return states.entrySet().stream().anyMatch(own -> {
            Recorded other = opposite.states.get(own.getKey());
            return other != null && own.getValue().isUnreplicatedSince(other.mirroredBelowEpoch());
        });
    }

    /** The older of two opposite mirrors is the one that the operator set up, so its source is the applications' home. */
    boolean isOlderThan(MirroredTopic opposite) {
        return definition.sinceGeneration() < opposite.definition.sinceGeneration();
    }

    /** Returns whether the opposite direction is the one in force. Leader epochs decide, because the clocks can differ. */
    boolean isSucceededBy(MirroredTopic opposite) {
        if (isFollowing() && opposite.isFollowing()) {
            // In a loop, the mistaken start is that of the cluster which has been active.
            return !hasReplicated() && (opposite.hasReplicated() || opposite.isUnreplicatedSince(this));
        }
        if (isFollowing() || opposite.isFollowing()) {
            return !isFollowing();
        }
        if (isCancelledFailbackOf(opposite) || opposite.isCancelledFailbackOf(this)) {
            return isCancelledFailbackOf(opposite);
        }
        Recorded first = states.get(0);
        Recorded other = opposite.states.get(0);
        if (first == null || first.state() != StateName.STOPPED || other == null) {
            return false;
        }
        Position seen = other.position();
        return other.state() != StateName.STOPPED
                || (seen != null
                        && seen.isKnown()
                        && first.isReplicatedBy(seen.lme(), seen.lmo(), other.mirroredBelowEpoch()));
    }
}
