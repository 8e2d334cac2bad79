// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.shard;

import io.kmirrord.statetopic.kafka.Problems;
import io.kmirrord.statetopic.kafka.Threads;
import java.util.ArrayList;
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

    /**
     * Runs blocking tasks concurrently, each on its own thread, and waits for all of them. They also end when the lease ends.
     *
     * @return their results, in order
     * @throws NoAnswerException if one of them fails
     */
    public static <T> List<T> all(String threadName, List<Supplier<T>> tasks) {
        List<Thread> threads = new ArrayList<>();
        List<CompletableFuture<T>> answers = new ArrayList<>();
        for (Supplier<T> task : tasks) {
            answers.add(CompletableFuture.supplyAsync(task, run -> threads.add(Threads.start(threadName, run))));
        }
        try {
            return answers.stream().map(answer -> await(() -> answer)).toList();
        } catch (LeaseEnded e) {
            threads.forEach(Thread::interrupt);
            throw e;
        }
    }
}
