// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.shard;

import io.kmirrord.statetopic.cluster.Parallel;
import io.kmirrord.statetopic.kafka.Problems;
import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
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
    public static <T> T await(Supplier<? extends CompletableFuture<? extends T>> call) {
        return await("", call);
    }

    /** As {@link #await(Supplier)}; the message of a failure begins with {@code problem}. */
    public static <T> T await(String problem, Supplier<? extends CompletableFuture<? extends T>> call) {
        if (Thread.currentThread().isInterrupted()) {
            throw new LeaseEnded();
        }
        try {
            return call.get().get();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new LeaseEnded();
        } catch (ExecutionException | CancellationException e) {
            Throwable cause = Problems.unwrap(e);
            Throwable reason = cause instanceof NoAnswerException nested ? nested.reason() : cause;
            throw new NoAnswerException((problem.isEmpty() ? "" : problem + ": ") + cause.getMessage(), reason);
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
        return Parallel.all("waiting for concurrent calls", Calls::failure, tasks);
    }

    /**
     * The daemon's {@link io.kmirrord.statetopic.cluster.Cluster.ErrorMapping}.
     *
     * @throws LeaseEnded after an interrupt
     */
    public static NoAnswerException failure(String what, Throwable cause) {
        if (cause instanceof InterruptedException) {
            throw new LeaseEnded();
        }
        return new NoAnswerException(what + " failed: " + Problems.text(cause), cause);
    }
}
