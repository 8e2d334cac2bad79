// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.datapath.partition;

import io.kmirrord.bridge.wire.Fence;
import io.kmirrord.bridge.wire.Phase;
import io.kmirrord.bridge.wire.Response;
import io.kmirrord.statemachine.EffectId;
import io.kmirrord.statemachine.Event;
import java.util.List;
import java.util.Optional;

/**
 * Finds LME and LMO in a log whose stop has progressed further than the state topic shows, as after {@link FenceStop}
 * or a rollback. Every batch after the mirrored data has at least the stop epoch, so the leader epoch cache gives the
 * values that a regular stop records. Pure.
 */
final class StopBoundary {
    private StopBoundary() {}

    /** Returns whether the partition is open in the effect's generation. */
    static boolean isOpen(Fence fence, MirrorPartition partition, EffectId id) {
        return fence.ref().equals(partition.ref(id))
                && fence.phaseOf(partition.id().partition()) == Phase.STOPPED;
    }

    /**
     * Returns the end of the mirrored data. Empty for a fenced partition whose log ends with that data, or is not fully
     * replicated yet.
     */
    static Optional<Event> passed(
            Fence fence, MirrorPartition partition, EffectId id, Response.PartitionDescription log) {
        if (!fence.ref().equals(partition.ref(id)) || fence.stopEpoch() < 0) {
            return Optional.empty();
        }
        List<Response.EpochEntry> epochs = log.epochs();
        int mirrored = (int) epochs.stream()
                .filter(entry -> entry.epoch() < fence.stopEpoch())
                .count();
        int lastEpoch = mirrored == 0 ? -1 : epochs.get(mirrored - 1).epoch();
        boolean open = isOpen(fence, partition, id);
        if (mirrored == epochs.size()) {
            return open
                    ? Optional.of(new Event.HighWatermarkReached(id, log.logEndOffset(), lastEpoch))
                    : Optional.empty();
        }
        long end = epochs.get(mirrored).startOffset();
        if (!open && log.highWatermark() < log.logEndOffset()) {
            return Optional.empty();
        }
        // Retention moves the start of the first epoch, so the boundary can be anywhere below it.
        boolean expired = open && mirrored == 0 && end > 0;
        return Optional.of(new Event.HighWatermarkReached(id, expired ? -1 : end, lastEpoch));
    }
}
