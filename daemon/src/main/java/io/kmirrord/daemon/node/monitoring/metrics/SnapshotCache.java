// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.node.monitoring.metrics;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Caches the engine's last snapshot, and refreshes it when it is older than a second. At most one request to the engine is in flight,
 * regardless of the number of callers, so that stalled queues do not fill up. Thread-safe.
 */
public final class SnapshotCache {
    private static final Logger LOG = LoggerFactory.getLogger(SnapshotCache.class);
    private static final long FRESH_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final MetricsSource source;
    private final LongSupplier nanoClock;
    private final Duration timeout;
    private @Nullable CompletableFuture<DaemonSnapshot> pending;
    private DaemonSnapshot last = DaemonSnapshot.NONE;
    private boolean taken;
    private long takenAt;

    /**
     * Creates a cache without querying the engine.
     *
     * @param nanoClock monotonic, in nanoseconds
     * @param timeout how long {@link #current} waits for a response at most
     */
    public SnapshotCache(MetricsSource source, LongSupplier nanoClock, Duration timeout) {
        this.source = source;
        this.nanoClock = nanoClock;
        this.timeout = timeout;
        takenAt = nanoClock.getAsLong();
    }

    /**
     * The engine's current state, or the last one if it does not respond in time.
     *
     * @param age since the snapshot was taken; since the cache was created if the engine has never responded
     */
    public record Reading(DaemonSnapshot snapshot, Duration age) {}

    /** Blocks for the timeout at most. */
    public Reading current() {
        CompletableFuture<DaemonSnapshot> question = ask();
        if (question != null) {
            await(question);
        }
        return reading();
    }

    private synchronized @Nullable CompletableFuture<DaemonSnapshot> ask() {
        if (taken && nanoClock.getAsLong() - takenAt < FRESH_NANOS) {
            return null;
        }
        if (pending == null) {
            CompletableFuture<DaemonSnapshot> requested;
            try {
                requested = source.snapshot().toCompletableFuture();
            } catch (RuntimeException e) {
                requested = CompletableFuture.failedFuture(e);
            }
            pending = requested.whenComplete(this::answered);
            if (pending.isDone()) {
                // The request completed before it could be stored.
                pending = null;
            }
        }
        return pending;
    }

    private synchronized void answered(@Nullable DaemonSnapshot snapshot, @Nullable Throwable problem) {
        pending = null;
        if (snapshot != null) {
            last = snapshot;
            taken = true;
            takenAt = nanoClock.getAsLong();
        } else {
            LOG.warn("the daemon failed to report its state; metrics and health checks show stale data", problem);
        }
    }

    private synchronized Reading reading() {
        return new Reading(last, Duration.ofNanos(nanoClock.getAsLong() - takenAt));
    }

    private void await(CompletableFuture<DaemonSnapshot> question) {
        try {
            question.get(timeout.toNanos(), TimeUnit.NANOSECONDS);
        } catch (TimeoutException | ExecutionException e) {
            // The age of the reading shows this. A failure was already logged when it arrived.
            LOG.debug("no new snapshot", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
