// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.replication;

import io.kmirrord.daemon.replication.check.BatchCheck;
import io.kmirrord.daemon.shard.EventQueue;
import io.kmirrord.protocol.FetchedPartition;
import io.kmirrord.statemachine.decision.FailureCode;
import io.kmirrord.statetopic.kafka.Problems;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Consumer;

/**
 * Reads records before they are appended to a compacted topic, whose cleaner reads them too. Decompressing takes time: it
 * happens on a thread of the mirror, so that the others go on. Confined to the shard's queue.
 */
final class ContentChecks {
    private final EventQueue queue;
    private final CopySettings settings;

    ContentChecks(EventQueue queue, CopySettings settings) {
        this.queue = queue;
        this.settings = settings;
    }

    /** Returns whether an answer is to be checked. */
    boolean concern(String topic, CopyEvent event) {
        return settings.limits().unpackedBytes() > 0
                && event instanceof CopyEvent.Fetched fetched
                && fetched.batches() != null
                && settings.compacted().test(topic);
    }

    /**
     * Checks an answer.
     *
     * @param data closed here if nothing takes the outcome any more
     * @param outcome called on the queue: with the event itself, or with the problem of its data
     */
    void check(CopyEvent.Outcome event, FetchedPartition data, Consumer<CopyEvent> outcome) {
        Runnable checked = settings.rounds().expectAppends();
        try {
            CompletableFuture<Void> unused = CompletableFuture.supplyAsync(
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
