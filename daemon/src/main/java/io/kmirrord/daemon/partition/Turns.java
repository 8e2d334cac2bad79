// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.partition;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * Limits the requests in flight that make work for Kafka's own replica fetchers (decision 0020). A fetcher handles all partitions of a
 * response before it fetches again, while the producers of other topics wait. Thread-safe; does not block.
 */
final class Turns {
    /** The latest requests, oldest first. A new one waits for the oldest. Guarded by this. */
    private final Queue<CompletableFuture<?>> latest;

    private final Duration longest;
    private final Map<MirrorPartition, CompletableFuture<Void>> turns = new ConcurrentHashMap<>();

    /** @param longest after this time in flight, a request no longer delays the next */
    Turns(int atOnce, Duration longest) {
        latest = new ArrayDeque<>(Collections.nCopies(atOnce, CompletableFuture.completedFuture(true)));
        this.longest = longest;
    }

    /** Sends a partition's queued request, if any, immediately. */
    void expedite(MirrorPartition partition) {
        Optional.ofNullable(turns.remove(partition)).ifPresent(turn -> turn.complete(null));
    }

    /** Cancels a partition's queued request, if any. */
    void withdraw(MirrorPartition partition) {
        Optional.ofNullable(turns.remove(partition)).ifPresent(turn -> turn.cancel(false));
    }

    /** Sends a request in its turn. A partition has one at a time. {@code send} must not block. */
    synchronized <T> CompletableFuture<T> send(MirrorPartition partition, Supplier<CompletableFuture<T>> send) {
        CompletableFuture<Void> turn = new CompletableFuture<>();
        turns.put(partition, turn);
        CompletableFuture<T> result = turn.thenCompose(due -> send.get());
        // The predecessor's failure goes to its own caller.
        latest.add(latest.remove()
                .handle((response, problem) -> {
                    turns.remove(partition, turn);
                    return turn.complete(null);
                })
                .thenCompose(reached -> result.copy().orTimeout(longest.toMillis(), TimeUnit.MILLISECONDS)));
        return result;
    }
}
