// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.threads;

import io.kmirrord.statetopic.kafka.Problems;
import io.kmirrord.statetopic.kafka.Threads;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One thread that runs events in the order in which they were posted, and timers when they are due. State that only its events touch needs
 * no lock. Posting is thread-safe and never blocks; events must not block either. An event that throws is logged and does not end the
 * queue.
 */
public final class EventQueue implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(EventQueue.class);
    private static final long CLOSE_SECONDS = 2;

    private final ScheduledThreadPoolExecutor executor;
    private volatile Thread thread = Thread.currentThread();

    /** Starts the thread with the first event. */
    public EventQueue(String threadName) {
        executor = new ScheduledThreadPoolExecutor(1, task -> {
            Thread made = Threads.daemon(threadName, task);
            thread = made;
            return made;
        });
        executor.setExecuteExistingDelayedTasksAfterShutdownPolicy(false);
        executor.setRemoveOnCancelPolicy(true);
    }

    /**
     * Adds an event.
     *
     * @return false when the queue is closed: the event will not run, and the caller still owns its resources
     */
    public boolean post(Runnable event) {
        try {
            executor.execute(guarded(event));
            return true;
        } catch (RejectedExecutionException e) {
            return false;
        }
    }

    /**
     * Posts the outcome of a future as an event, which is dropped if the queue is closed by then. A failure is reported without the
     * future's wrapper exceptions.
     */
    public <T> void then(CompletableFuture<T> future, Outcome<T> outcome) {
        var _ = future.whenComplete(
                (value, problem) -> post(() -> outcome.take(value, problem == null ? null : Problems.unwrap(problem))));
    }

    /** Receives the outcome of a future: exactly one of the two arguments is non-null, unless the future is of Void. */
    @FunctionalInterface
    public interface Outcome<T> {
        void take(@Nullable T value, @Nullable Throwable problem);
    }

    /** Adds an event that is due later; it never runs when the queue is closed before. */
    public void schedule(Runnable event, Duration delay) {
        try {
            // Never cancelled: an obsolete event detects that itself.
            var _ = executor.schedule(guarded(event), delay.toNanos(), TimeUnit.NANOSECONDS);
        } catch (RejectedExecutionException e) {
            LOG.debug("timer dropped: the queue is closed");
        }
    }

    /** Runs an event periodically. The delay is between the end of one run and the start of the next, and {@link CpuShare} extends it. */
    public void repeat(Runnable event, Duration delay) {
        repeat(event, delay, new CpuShare());
    }

    private void repeat(Runnable event, Duration delay, CpuShare share) {
        schedule(
                () -> {
                    try {
                        share.run(event);
                    } finally {
                        repeat(event, delay, share);
                    }
                },
                share.pause(delay));
    }

    /** For assertions of confinement. */
    public boolean inQueue() {
        return Thread.currentThread() == thread;
    }

    private static Runnable guarded(Runnable event) {
        return () -> {
            try {
                event.run();
            } catch (RuntimeException | AssertionError e) {
                LOG.error("an event failed; this is a bug in kmirrord, please report it", e);
            }
        };
    }

    /** Runs the events already posted and drops timers; waits at most 2 s. Idempotent. */
    @Override
    public void close() {
        executor.shutdown();
        if (inQueue()) {
            return;
        }
        try {
            if (!executor.awaitTermination(CLOSE_SECONDS, TimeUnit.SECONDS)) {
                executor.shutdownNow();
            }
        } catch (InterruptedException e) {
            executor.shutdownNow();
            Thread.currentThread().interrupt();
        }
    }
}
