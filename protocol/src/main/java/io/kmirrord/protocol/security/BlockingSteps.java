// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.protocol.security;

import io.kmirrord.protocol.ErrorCategory;
import io.kmirrord.protocol.WireException;
import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Runs steps that may block or compute for a long time, on a few threads of one source: a hostile or slow source delays only itself. The
 * threads end when they have nothing to do. Thread-safe.
 */
final class BlockingSteps implements AutoCloseable {

    private static final int THREADS = 4;
    private static final int IDLE_SECONDS = 10;
    private static final AtomicInteger NEXT = new AtomicInteger();

    private final ThreadPoolExecutor pool;
    private final Duration limit;

    /**
     * @param limit for each step
     */
    BlockingSteps(Duration limit) {
        this.limit = limit;
        this.pool = new ThreadPoolExecutor(
                THREADS, THREADS, IDLE_SECONDS, TimeUnit.SECONDS, new LinkedBlockingQueue<>(), task -> {
                    Thread thread = new Thread(task, "kmirrord-login-" + NEXT.getAndIncrement());
                    thread.setDaemon(true);
                    return thread;
                });
        pool.allowCoreThreadTimeOut(true);
    }

    /** The threads, for short computations. */
    Executor executor() {
        return pool;
    }

    /**
     * Runs a step.
     *
     * @param what the step's description, for the message when it takes too long
     * @return fails with the step's exception, or with WireException RETRY after the limit; then the thread is interrupted
     */
    <T> CompletableFuture<T> run(String what, Callable<T> step) {
        CompletableFuture<T> result = new CompletableFuture<>();
        Future<?> running;
        try {
            running = pool.submit(() -> {
                try {
                    result.complete(step.call());
                } catch (Exception | StackOverflowError | LinkageError e) {
                    result.completeExceptionally(e);
                }
            });
        } catch (RejectedExecutionException e) {
            return CompletableFuture.failedFuture(
                    new WireException(ErrorCategory.FATAL, "the security settings were closed", e));
        }
        CompletableFuture<T> limited = new CompletableFuture<>();
        var _ = result.orTimeout(limit.toMillis(), TimeUnit.MILLISECONDS).whenComplete((value, error) -> {
            if (error == null) {
                limited.complete(value);
                return;
            }
            running.cancel(true);
            limited.completeExceptionally(
                    error instanceof TimeoutException
                            ? new WireException(
                                    ErrorCategory.RETRY, what + " took longer than " + limit.toSeconds() + " s", error)
                            : error);
        });
        return limited;
    }

    /** Lets running steps finish, and accepts no new ones. */
    @Override
    public void close() {
        pool.shutdown();
    }
}
