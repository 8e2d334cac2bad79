// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.statemachine;

import org.jspecify.annotations.Nullable;

/** Step 3 of STOPPING: determines the position up to which a log is the source's. */
final class StopPositions {

    private StopPositions() {}

    /**
     * Returns LME and LMO. A generation that never replicated has no new position: that of the previous stop remains valid, up to the
     * current log end.
     */
    static Position of(PartitionState.Stopping state, Event.HighWatermarkReached end) {
        long leo = end.leo();
        Memory memory = state.core().memory();
        String cluster = memory.sourceClusterId();
        if (memory.touch() == Touch.MIRRORED && cluster != null) {
            long contactMs = Math.abs(memory.contactMs());
            // A rewind may have removed the tombstones of a whole window (hazards.md#missed-tombstones).
            long backMs =
                    memory.cuts().rewind() == null ? 0 : state.core().settings().consistentWindowMs();
            return new Position(
                    cluster,
                    end.lastEpoch(),
                    leo,
                    state.stopEpoch(),
                    contactMs > backMs ? contactMs - backMs : contactMs,
                    end.lastBatch());
        }
        @Nullable Position before = memory.lastStop();
        return before == null
                ? new Position("", -1, -1, state.stopEpoch(), 0)
                : new Position(
                        before.sourceClusterId(),
                        before.lme(),
                        Math.min(before.lmo(), leo),
                        state.stopEpoch(),
                        before.contactMs(),
                        before.lastBatch());
    }
}
