// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.datapath.partition;

import io.kmirrord.daemon.threads.EventQueue;
import io.kmirrord.statemachine.Core;
import io.kmirrord.statemachine.LongPause;
import io.kmirrord.statemachine.Settings;
import io.kmirrord.statemachine.decision.Failure;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.LongSupplier;

/** Decides whether a lagging partition may append batches from which the source's cleaner has removed records. Confined to its queue. */
final class TombstoneGuard {
    /** The source's operator can lower the retention, or resume compaction, during a long catch-up. */
    private static final long REFRESH_MS = 15_000;

    /** A generation is the time of its start, by the clock of the host that ran the command. */
    private static final long CLOCKS_MS = 86_400_000;

    private final EventQueue queue;
    private final Function<TombstoneDeadline.Lag, CompletableFuture<TombstoneDeadline>> reader;
    private final LongSupplier nowMs;
    /** As last read since the partition was caught up; 0 if it was not. */
    private long deadlineMs;

    private long readMs;
    private long offset;
    private boolean overdue;

    TombstoneGuard(
            EventQueue queue,
            Function<TombstoneDeadline.Lag, CompletableFuture<TombstoneDeadline>> reader,
            LongSupplier nowMs) {
        this.queue = queue;
        this.reader = reader;
        this.nowMs = nowMs;
    }

    void reset() {
        deadlineMs = 0;
    }

    /** Returns whether tombstones may have expired. {@code levelMs} is when this daemon last saw the partition caught up, or -1. */
    boolean mayBeGone(Core core, long levelMs) {
        long now = nowMs.getAsLong();
        TombstoneDeadline.Lag lag = lag(core, levelMs);
        if (now - readMs > 2 * REFRESH_MS) {
            reset();
        } else if (deadlineMs != 0 && now - readMs > REFRESH_MS) {
            readMs = now;
            // After a failure, the next compacted batch waits for a read, which reports the problem.
            queue.then(
                    reader.apply(lag),
                    (read, problem) ->
                            deadlineMs = read == null || read.overdue() || deadlineMs == 0 ? 0 : read.atMs());
        }
        boolean passed = hasPassed(core, lag, now);
        if (overdue) {
            // The read covers only the response that was fetched before it.
            reset();
        }
        return passed;
    }

    private boolean hasPassed(Core core, TombstoneDeadline.Lag lag, long now) {
        // The allowance for a short lag does not apply after a stop, so that the partition agrees with the command's
        // plan.
        long contactMs = lag.recorded() && lag.contactMs() > 0
                ? lag.contactMs() - Settings.SHORTEST_TOMBSTONE_MS
                : Math.abs(lag.contactMs());
        return core.settings().tombstonesMayBeGone(contactMs, deadlineMs - contactMs, now);
    }

    /** Reads the deadline after records from an offset were found missing. Completes on the queue, with the failure if it has passed. */
    CompletableFuture<Optional<Failure>> check(Core core, long levelMs, long missingFrom) {
        offset = missingFrom;
        return reader.apply(lag(core, levelMs))
                .thenApplyAsync(
                        read -> {
                            deadlineMs = read.atMs();
                            readMs = nowMs.getAsLong();
                            overdue = read.overdue();
                            return hasPassed(core, lag(core, levelMs), readMs)
                                    ? Optional.of(
                                            LongPause.failure(core.memory(), missingFrom, read.lowestMs(), readMs))
                                    : Optional.empty();
                        },
                        queue::post);
    }

    private TombstoneDeadline.Lag lag(Core core, long levelMs) {
        long recorded = core.memory().contactMs();
        return new TombstoneDeadline.Lag(
                offset,
                levelMs > Math.abs(recorded) ? levelMs : recorded,
                levelMs < 0 && recorded < core.generation() + CLOCKS_MS);
    }
}
