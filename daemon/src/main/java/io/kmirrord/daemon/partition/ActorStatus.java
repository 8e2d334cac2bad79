// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.partition;

import io.kmirrord.daemon.replication.CopyPhase;
import io.kmirrord.daemon.replication.Progress;
import io.kmirrord.statemachine.PartitionId;
import io.kmirrord.statemachine.PartitionState;
import io.kmirrord.statemachine.StateName;
import java.util.Collection;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A partition as its daemon sees it. Immutable.
 *
 * @param progress as last known, null before the partition was copied here
 * @param phase of its copy, null without one
 * @param reason why the copy stands where it stands, or what is under way without one; for an operator
 * @param appendedBytes by the copy under way
 * @param sourceAwaySinceMs wall clock of the source's last answer; -1 while it answers, and where the copy is final
 * @param lagMs age of the copy, see {@link io.kmirrord.daemon.replication.CopyAge}; -1 if not known, and where the copy is final
 */
public record ActorStatus(
        MirrorPartition partition,
        PartitionState state,
        @Nullable Progress progress,
        @Nullable CopyPhase phase,
        String reason,
        long appendedBytes,
        long sourceAwaySinceMs,
        long lagMs) {

    /** The partitions of many. */
    public static Set<PartitionId> ids(Collection<ActorStatus> statuses) {
        return statuses.stream().map(status -> status.partition().id()).collect(Collectors.toSet());
    }

    /** Returns phase and reason of the copy, as operators read them. */
    public String doing() {
        return phase == null ? reason : phase + ": " + reason;
    }

    /** Offsets that the source was ahead when it last answered, -1 if not known, or if the copy is final. */
    public long lag() {
        Progress present = progress;
        return present == null || present.sourceHighWatermark() < 0 || state.name() == StateName.STOPPED
                ? -1
                : Math.max(0, present.sourceHighWatermark() - present.log().highWatermark());
    }
}
