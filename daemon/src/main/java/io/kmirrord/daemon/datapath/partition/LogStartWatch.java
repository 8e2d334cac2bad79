// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.datapath.partition;

import io.kmirrord.daemon.datapath.replication.Progress;
import io.kmirrord.statemachine.Memory;
import io.kmirrord.statemachine.Settings;
import io.kmirrord.statemachine.decision.EpochBlocks;
import io.kmirrord.statemachine.decision.FollowedStart;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Decides when the log start offset of a mirror partition follows that of its source. Used by one thread. */
final class LogStartWatch {
    private static final Logger LOG = LoggerFactory.getLogger(LogStartWatch.class);

    /** Measures logs by their records instead of their offsets. */
    interface Counter {
        CompletableFuture<FollowedStart.Logs> count(FollowedStart.Logs logs, int lastEpoch);
    }

    private final Counter counter;
    private @Nullable CompletableFuture<FollowedStart.Logs> counting;

    /** Whether a decision has used the result of {@link #counting}. */
    private boolean judged;

    private FollowedStart followed = FollowedStart.LEVEL;
    private @Nullable DelayedLogStart delayed;

    LogStartWatch(Counter counter) {
        this.counter = counter;
    }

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
        counting = null;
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
            int lastEpoch = progress.log().lastEpoch();
            // The offsets that are not replicated yet may be an offset gap.
            long keptEnd = EpochBlocks.hasStopBetween(lastEpoch, memory.highestSourceEpoch())
                    ? Math.min(end, progress.log().end())
                    : end;
            FollowedStart.Logs offsets =
                    new FollowedStart.Logs(start, progress.log().end(), there, keptEnd, memory.offsetGaps()::without);
            FollowedStart.Logs logs = settings.shrinkDelayMs() == 0 ? offsets : counted(offsets, lastEpoch);
            if (logs == null) {
                return FollowedStart.recorded(memory.heldSinceMs(), memory.heldStart());
            }
            followed = followed.next(logs, settingSinceMs.getAsLong(), settings.shrinkDelayMs(), nowMs);
        } else if (there > progress.mayStartAt()) {
            followed = followed.to(there);
        }
        return followed;
    }

    /**
     * Returns null until the records are counted. The result has the source's log start offset of when the count started, so that continuous
     * deletions cannot keep it from ever being used.
     */
    private FollowedStart.@Nullable Logs counted(FollowedStart.Logs now, int lastEpoch) {
        judged &= counting != null;
        CompletableFuture<FollowedStart.Logs> count = counting == null ? counter.count(now, lastEpoch) : counting;
        counting = count.isDone() ? null : count;
        if (counting != null) {
            return null;
        }
        FollowedStart.Logs then;
        try {
            then = count.join();
        } catch (CompletionException e) {
            LOG.info(
                    "the records before offset {} could not be counted; retrying: {}", now.sourceStart(), e.toString());
            return null;
        }
        boolean current = then.sourceStart() == now.sourceStart();
        if (!current && (judged || then.sourceStart() <= now.copyStart() || then.sourceStart() > now.sourceStart())) {
            return counted(now, lastEpoch);
        }
        counting = count;
        judged = true;
        return new FollowedStart.Logs(now.copyStart(), now.copyEnd(), then.sourceStart(), now.sourceEnd(), then.used());
    }
}
