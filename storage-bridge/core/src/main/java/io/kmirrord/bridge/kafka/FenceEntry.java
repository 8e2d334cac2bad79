// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.bridge.kafka;

import io.kmirrord.bridge.wire.Fence;
import io.kmirrord.bridge.wire.Phase;
import org.jspecify.annotations.Nullable;

/**
 * A fence as the view holds it. Immutable.
 *
 * @param text as stored in the metadata log
 * @param fence the parsed text; null if it cannot be read, which counts as fenced
 */
record FenceEntry(String text, @Nullable Fence fence) {

    /** Returns the phase of a partition. For an unreadable fence, it is the phase that admits no writes. */
    Phase phaseOf(int partition) {
        return fence == null ? Phase.MIRRORING : fence.phaseOf(partition);
    }

    boolean isAnyOpen() {
        return fence != null
                && (fence.phase() == Phase.STOPPED || fence.exceptions().containsValue(Phase.STOPPED));
    }

    boolean isOpen(int partition) {
        return phaseOf(partition) == Phase.STOPPED;
    }

    /** Returns the first epoch of the block to which the stop raised the leader epochs, or -1 if there was no stop. */
    int stopEpoch() {
        return fence == null ? -1 : fence.stopEpoch();
    }

    long generation() {
        return fence == null ? -1 : fence.generation();
    }

    /** Returns the name of the mirror for messages. */
    String mirror() {
        return fence == null ? "(unreadable fence '" + text + "')" : fence.mirror();
    }
}
