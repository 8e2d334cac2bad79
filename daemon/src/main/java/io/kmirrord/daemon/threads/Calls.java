// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.threads;

import io.kmirrord.statetopic.cluster.Parallel;
import io.kmirrord.statetopic.kafka.Problems;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/** Calls that wait for their response, for code on a {@link TaskThread}. */
public final class Calls {
    private Calls() {}

    /**
     * Makes a call and waits for the response.
     *
     * @throws NoAnswerException if the call fails, with the message of the failure
     * @throws LeaseEnded if the lease has ended; no call is made then
     */
    public static <T> T await(Supplier<? extends Future<? extends T>> call) {
        requireLease();
        try {
            return call.get().get();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new LeaseEnded();
        } catch (ExecutionException | CancellationException e) {
            throw failure("waiting for a response", Problems.unwrap(e));
        }
    }

    /** As {@link #await(Supplier)}; the message of a failure begins with {@code problem}. */
    public static <T> T await(String problem, Supplier<? extends Future<? extends T>> call) {
        return explained(problem, () -> await(call));
    }

    /** Runs blocking code; the message of a failed call begins with {@code problem}. */
    public static <T> T explained(String problem, Supplier<T> calls) {
        try {
            return calls.get();
        } catch (NoAnswerException e) {
            throw new NoAnswerException(problem + ": " + e.getMessage(), e.reason());
        }
    }

    /**
     * Starts blocking code, as {@link Parallel#start} does.
     *
     * @return fails with the {@linkplain NoAnswerException#reason reason} of a failed call
     */
    public static <T> CompletableFuture<T> start(Supplier<T> calls) {
        return Parallel.start("kmirrord-call", () -> {
            try {
                return calls.get();
            } catch (NoAnswerException e) {
                throw new CompletionException(e.reason());
            }
        });
    }

    /** Runs blocking code that ignores an interrupt, such as Kafka's network client. The wait for it still ends with the lease. */
    public static <T> T detached(Supplier<T> calls) {
        return await(() -> start(calls));
    }

    /** Runs blocking code for a limited time. After that, or when the lease ends, it is interrupted, and sends no further request. */
    public static <T> T within(Duration limit, Supplier<T> calls) {
        requireLease();
        CompletableFuture<T> result = start(calls).orTimeout(limit.toNanos(), TimeUnit.NANOSECONDS);
        try {
            return await(() -> result);
        } finally {
            result.cancel(true);
        }
    }

    /** Waits for a time, unless the lease ends. */
    public static void pause(Duration time) {
        await(() -> Parallel.endsWithin(time, new CompletableFuture<>()));
    }

    private static void requireLease() {
        if (Thread.currentThread().isInterrupted()) {
            throw new LeaseEnded();
        }
    }

    /** Runs blocking code, and retries it as long as it fails with the given transient cause. */
    public static <T> T again(Class<? extends Throwable> reason, Supplier<T> attempt) {
        while (true) {
            try {
                return attempt.get();
            } catch (NoAnswerException e) {
                if (!reason.isInstance(e.reason())) {
                    throw e;
                }
            }
        }
    }

    /** Runs blocking tasks concurrently, as {@link Parallel#all} does. They also end when the lease ends. */
    public static <T> List<T> all(List<Supplier<T>> tasks) {
        requireLease();
        return Parallel.all("waiting for concurrent calls", Calls::failure, tasks);
    }

    /**
     * The daemon's {@link io.kmirrord.statetopic.cluster.Cluster.ErrorMapping}. The message is that of the cause, because callers name the
     * operation in an operator's terms.
     *
     * @throws LeaseEnded after an interrupt
     */
    public static NoAnswerException failure(String what, Throwable cause) {
        if (cause instanceof InterruptedException) {
            throw new LeaseEnded();
        }
        return new NoAnswerException(
                String.valueOf(cause.getMessage()),
                cause instanceof NoAnswerException nested ? nested.reason() : cause);
    }
}
