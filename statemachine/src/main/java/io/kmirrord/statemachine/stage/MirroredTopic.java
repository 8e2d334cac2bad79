// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.statemachine.stage;

import io.kmirrord.statemachine.Position;
import io.kmirrord.statemachine.Recorded;
import io.kmirrord.statemachine.StateName;
import io.kmirrord.statemachine.view.RecordValue;
import io.kmirrord.statemachine.view.StateView.DesiredTopic;
import org.jspecify.annotations.Nullable;

/**
 * One direction of a topic's replication, as its destination has recorded it. Immutable.
 *
 * @param definition of the topic's mirror
 * @param sinceMs wall clock of the command that ended replication, or of the start if it has not ended
 * @param tracksStandby of that command; see {@link RecordValue.Operation}
 * @param first the state of partition 0 in the current generation, which stands for the topic; null if there is none
 */
public record MirroredTopic(
        RecordValue.Mirror definition,
        DesiredTopic desired,
        Ending ending,
        long sinceMs,
        boolean tracksStandby,
        @Nullable Recorded first) {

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

    /** The older of two opposite mirrors is the one that the operator set up, so its source is the applications' home. */
    boolean isOlderThan(MirroredTopic opposite) {
        return definition.sinceGeneration() < opposite.definition.sinceGeneration();
    }

    /** Returns whether the opposite direction was started after this stop. Leader epochs decide, because the clocks can differ. */
    boolean isSucceededBy(MirroredTopic opposite) {
        if (isFollowing() || opposite.isFollowing()) {
            return !isFollowing();
        }
        Recorded other = opposite.first;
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
