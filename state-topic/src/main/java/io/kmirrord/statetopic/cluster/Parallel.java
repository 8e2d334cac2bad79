// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.statetopic.cluster;

import io.kmirrord.statetopic.kafka.Problems;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/** Overlaps blocking calls. Not for CPU-bound work, because virtual threads are not preempted. Stateless. */
public final class Parallel {
    private Parallel() {}

    /** Starts blocking code on a virtual thread, for a caller that must not block. Cancelling the result, or a timeout on it, interrupts the thread. */
    public static <T> CompletableFuture<T> start(String name, Supplier<T> task) {
        CompletableFuture<T> result = new CompletableFuture<>();
        Thread thread = Thread.ofVirtual().name(name).start(() -> {
            try {
                result.complete(task.get());
            } catch (RuntimeException | Error e) {
                result.completeExceptionally(Problems.unwrap(e));
            }
        });
        var _ = result.whenComplete((_, problem) -> {
            if (problem != null && Thread.currentThread() != thread) {
                thread.interrupt();
            }
        });
        return result;
    }

    /** Returns whether work ends within a time, in any way. The work continues after that time. */
    public static CompletableFuture<Boolean> endsWithin(Duration time, CompletableFuture<?> work) {
        return work.handle((_, _) -> true).completeOnTimeout(false, time.toNanos(), TimeUnit.NANOSECONDS);
    }

    /**
     * Runs each task on a virtual thread, and returns their results in order. Throws the exception of the first task in that order that
     * fails. Tasks that are still running after a failure or an interrupt are interrupted.
     *
     * @param what a phrase such as {@code reading offsets}, for the error after an interrupt
     */
    public static <T> List<T> all(String what, Cluster.ErrorMapping errors, List<Supplier<T>> tasks) {
        List<FutureTask<T>> running =
                tasks.stream().map(task -> new FutureTask<T>(task::get)).toList();
        Thread.Builder threads = Thread.ofVirtual().name(Thread.currentThread().getName() + "-", 0);
        running.forEach(threads::start);
        try {
            List<T> results = new ArrayList<>();
            for (FutureTask<T> task : running) {
                results.add(task.get());
            }
            return results;
        } catch (ExecutionException e) {
            switch (Problems.unwrap(e)) {
                case RuntimeException thrown -> throw thrown;
                case Error thrown -> throw thrown;
                case Throwable checked -> throw errors.of(what, checked);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw errors.of(what, e);
        } finally {
            running.forEach(task -> task.cancel(true));
        }
    }
}
