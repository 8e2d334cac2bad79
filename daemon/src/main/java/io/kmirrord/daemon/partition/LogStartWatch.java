// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.partition;

import io.kmirrord.daemon.replication.Progress;
import io.kmirrord.statemachine.Memory;
import io.kmirrord.statemachine.Settings;
import io.kmirrord.statemachine.decision.FollowedStart;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** Decides when the log start offset of a mirror partition follows that of its source. Used by one thread. */
final class LogStartWatch {
    private FollowedStart followed = FollowedStart.LEVEL;
    private @Nullable DelayedLogStart delayed;

    /**
     * Returns the source's log start offset that the mirror partition may follow, -1 if there is none yet.
     *
     * @param responseMs wall-clock time of the source's latest response, -1 if there was none
     * @param windowMs of a consistent failover, 0 if the mirror does not enable it
     */
    long sourceStart(Progress progress, long responseMs, long windowMs) {
        if (windowMs == 0) {
            delayed = null;
            return progress.sourceLogStart();
        }
        if (delayed == null) {
            delayed = new DelayedLogStart();
        }
        return delayed.next(progress.sourceLogStart(), responseMs, windowMs);
    }

    /** Forgets what the source has reported, because its offsets may be reused. */
    void reset() {
        delayed = null;
    }

    /**
     * Returns the offset at which the mirror partition may now start, or the time since which its log start has been held back. That time
     * is to be recorded if it differs from the remembered one.
     *
     * @param there see {@link #sourceStart}. Records that are kept for the window do not count as a held log start
     * @param settingSinceMs when the newest pending source config that shortens retention was first seen; 0 for none
     */
    FollowedStart check(
            Progress progress, long there, Memory memory, LongSupplier settingSinceMs, Settings settings, long nowMs) {
        long end = progress.sourceHighWatermark();
        if (there < 0 || end < 0) {
            // During a slow first fetch, only the end offset is known.
            return FollowedStart.recorded(memory.heldSinceMs(), memory.heldStart());
        }
        if (followed.heldSinceMs() != memory.heldSinceMs()) {
            followed = FollowedStart.recorded(memory.heldSinceMs(), memory.heldStart());
        }
        long start = Math.max(memory.copyStart(progress.log().start()), progress.mayStartAt());
        long kept = Math.max(
                memory.chosenStart(), settings.history() == Settings.History.FOLLOWED ? 0 : memory.reversedStart());
        if (there <= Math.max(progress.log().start(), kept)) {
            followed = FollowedStart.LEVEL;
        } else if (there > start) {
            FollowedStart.Logs logs =
                    new FollowedStart.Logs(start, progress.log().end(), there, end, memory.offsetGaps()::without);
            followed = followed.next(logs, settingSinceMs.getAsLong(), settings.shrinkDelayMs(), nowMs);
        } else if (there > progress.mayStartAt()) {
            followed = followed.to(there);
        }
        return followed;
    }
}
