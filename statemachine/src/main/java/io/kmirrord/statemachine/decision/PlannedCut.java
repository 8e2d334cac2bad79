// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.statemachine.decision;

/**
 * A truncation that was persisted before it ran. A successor that finds it repeats it, even with nothing left to remove on its own log,
 * because a replica that was offline may still have the truncated records (hazards.md#replica-that-missed-a-cut). Immutable.
 *
 * @param offset first offset to remove; of a restart: offset at which the empty log starts
 * @param restart RESTART_AT instead of TRUNCATE (hazards.md#cut-without-an-epoch)
 * @param highestEpoch largest epoch of the truncated records, over all attempts; -1 if there are none
 * @param nextEpoch lowest epoch of the batches that can follow
 */
public record PlannedCut(long offset, boolean restart, int highestEpoch, int nextEpoch) {
    /** Returns whether the barrier must count every assigned replica: Kafka's own check would not repair one (hazards.md#epoch-blocks). */
    public boolean needsAllReplicas() {
        return highestEpoch >= nextEpoch;
    }
}
