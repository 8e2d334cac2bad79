// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.bridge.kafka;

import io.kmirrord.bridge.wire.Phase;
import org.apache.kafka.storage.internals.log.UnifiedLog;
import org.jspecify.annotations.Nullable;

/**
 * Says whether, and up to which offset, a partition holds mirrored data. Every hook gets this from {@link FenceView#mirrored}, because a
 * fence outlives its mirror and also covers the partitions that are added later (hazards.md#added-partitions). Immutable.
 *
 * @param leaderEpoch of the partition, in metadata that is at least as new as the fence
 */
record MirroredPart(FenceEntry fence, int partition, int leaderEpoch) {
    /**
     * Returns null for a partition that holds no mirrored data. A stop raises each partition to the stop epoch before it opens it, so an
     * open partition with a lower epoch was added afterwards.
     */
    static @Nullable MirroredPart of(FenceEntry fence, int partition, int leaderEpoch) {
        MirroredPart part = new MirroredPart(fence, partition, leaderEpoch);
        return part.isFenced() || part.isComplete() ? part : null;
    }

    Phase phase() {
        return fence.phaseOf(partition);
    }

    /** Returns whether the log still belongs to the mirror. */
    boolean isFenced() {
        return !fence.isOpen(partition);
    }

    /** Returns whether a stop has raised the leader epoch, after which the mirror neither appends nor truncates records. */
    boolean isComplete() {
        return isAfterStop(leaderEpoch);
    }

    /** Returns whether a leader epoch is the stop's or a later one. */
    boolean isAfterStop(int epoch) {
        return fence.stopEpoch() >= 0 && epoch >= fence.stopEpoch();
    }

    /**
     * Returns true if the log contains only the source's epochs, so that an entry for one of this cluster's epochs is dropped. It is false
     * while PREPARING: the log still holds local epochs, and a follower with a newer one than the leader's newest entry would repeat its
     * request indefinitely (hazards.md#empty-leader-epoch).
     */
    boolean hasSourceEpochsOnly() {
        return phase() == Phase.MIRRORING || phase() == Phase.STOPPING;
    }

    /** Returns the offset below which a replica's records are mirrored. It is the log start offset once all of those are deleted. */
    long endOffset(UnifiedLog log) {
        long logEnd = log.logEndOffset();
        long end = isComplete()
                ? log.leaderEpochCache()
                        .endOffsetFor(fence.stopEpoch() - 1, logEnd)
                        .getValue()
                : -1;
        return end < 0 ? logEnd : end;
    }
}
