// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.bridge.server;

import io.kmirrord.bridge.wire.TopicIdPartition;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Runs the jobs of one partition sequentially in the order of {@link #submit}, and those of different partitions concurrently. Each job
 * names its executor, so a blocking job delays its own partition but occupies none of the other jobs' threads. Thread-safe.
 */
final class PartitionQueues {
    /** A job. {@code run} never throws. */
    record Job(Executor executor, Runnable run, Consumer<Throwable> onNotStarted) {
        /** Returns a job with a last step, which runs even if the job is not started. */
        Job followedBy(Runnable last) {
            Runnable both = () -> {
                run.run();
                last.run();
            };
            return new Job(executor, both, onNotStarted.andThen(problem -> last.run()));
        }
    }

    /** The jobs queued behind the running one; a partition without a running job has no entry. Guarded by this. */
    private final Map<TopicIdPartition, Deque<Job>> waiting = new HashMap<>();

    /**
     * Submits a job.
     *
     * @param partition null if the job is unordered
     */
    void submit(@Nullable TopicIdPartition partition, Job job) {
        if (partition == null) {
            start(null, job);
            return;
        }
        synchronized (this) {
            Deque<Job> behind = waiting.get(partition);
            if (behind != null) {
                behind.add(job);
                return;
            }
            waiting.put(partition, new ArrayDeque<>());
        }
        start(partition, job);
    }

    private void start(@Nullable TopicIdPartition partition, Job first) {
        Job job = first;
        while (job != null) {
            Job starting = job;
            try {
                starting.executor.execute(() -> {
                    starting.run.run();
                    Job next = next(partition);
                    if (next != null) {
                        start(partition, next);
                    }
                });
                return;
            } catch (Throwable e) {
                // No thread could be created, or the bridge is closing. The partition must not stay blocked behind a
                // job that never runs.
                starting.onNotStarted.accept(e);
                job = next(partition);
            }
        }
    }

    private synchronized @Nullable Job next(@Nullable TopicIdPartition partition) {
        if (partition == null) {
            return null;
        }
        Deque<Job> behind = waiting.get(partition);
        Job next = behind == null ? null : behind.poll();
        if (next == null) {
            waiting.remove(partition);
        }
        return next;
    }
}
