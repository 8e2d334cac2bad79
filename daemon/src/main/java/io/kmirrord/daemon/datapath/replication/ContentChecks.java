// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.datapath.replication;

import io.kmirrord.daemon.datapath.replication.check.BatchCheck;
import io.kmirrord.daemon.threads.EventQueue;
import io.kmirrord.protocol.FetchedPartition;
import io.kmirrord.statemachine.decision.FailureCode;
import io.kmirrord.statetopic.kafka.Problems;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Reads records before they are appended to a compacted topic, whose cleaner reads them too. Decompressing takes time: it happens on a
 * thread of the mirror, so that other partitions are not blocked. Confined to the shard's queue.
 */
final class ContentChecks {
    /** Other requests can wait for the memory of a response that is held. */
    private static final long HOLD_SECONDS = 10;

    private final EventQueue queue;
    private final CopySettings settings;

    ContentChecks(EventQueue queue, CopySettings settings) {
        this.queue = queue;
        this.settings = settings;
    }

    /** Passes a response to its partition, after the checks that it needs. */
    void deliver(CopyRunner runner, long attempt, FetchedPartition data) {
        Tombstones tombstones = runner.tombstones();
        Supplier<CopyEvent.Outcome> judged =
                () -> FetchedEvents.of(attempt, data, tombstones.mayBeGone().getAsBoolean());
        CopyEvent.Outcome event = judged.get();
        if (!(event instanceof CopyEvent.TombstonesMissed missed)) {
            deliver(runner, event, data);
            return;
        }
        // Keeping the data saves its second fetch. If this read fails, the partition repeats it and reports the
        // problem.
        var _ = tombstones
                .refresh()
                .apply(missed.offset())
                .orTimeout(HOLD_SECONDS, TimeUnit.SECONDS)
                .whenComplete((done, problem) -> {
                    if (!queue.post(() -> deliver(runner, judged.get(), data))) {
                        data.close();
                    }
                });
    }

    private void deliver(CopyRunner runner, CopyEvent.Outcome event, FetchedPartition data) {
        if (concern(runner.target().topic(), event)) {
            check(event, data, outcome -> runner.handle(outcome, data));
        } else {
            runner.handle(event, data);
        }
    }

    /** Returns whether a response must be checked. */
    boolean concern(String topic, CopyEvent event) {
        return settings.limits().unpackedBytes() > 0
                && event instanceof CopyEvent.Fetched fetched
                && fetched.batches() != null
                && settings.compacted().test(topic);
    }

    /**
     * Checks a response.
     *
     * @param data closed here if the outcome can no longer be delivered
     * @param outcome called on the queue: with the event itself, or with the problem of its data
     */
    void check(CopyEvent.Outcome event, FetchedPartition data, Consumer<CopyEvent> outcome) {
        Runnable checked = settings.rounds().expectAppends();
        try {
            var _ = CompletableFuture.supplyAsync(
                            () -> BatchCheck.content(
                                    data.records(), settings.limits().unpackedBytes()),
                            settings.checks())
                    .thenApply(problem -> problem.isEmpty()
                            ? event
                            : new CopyEvent.Unusable(event.attempt(), FailureCode.UNSAFE_BATCH, problem.get()))
                    .exceptionally(problem -> failed(event.attempt(), Problems.unwrap(problem)))
                    .thenAccept(next -> {
                        if (!queue.post(() -> outcome.accept(next))) {
                            data.close();
                        }
                        if (!queue.post(checked)) {
                            checked.run();
                        }
                    });
        } catch (RejectedExecutionException e) {
            // The mirror has ended.
            checked.run();
            data.close();
        }
    }

    private static CopyEvent.Unusable failed(long attempt, Throwable problem) {
        return problem instanceof IllegalStateException
                ? new CopyEvent.Unusable(attempt, FailureCode.UNEXPECTED, String.valueOf(problem.getMessage()))
                : new CopyEvent.Unusable(attempt, FailureCode.UNSAFE_BATCH, "its records cannot be read: " + problem);
    }
}
