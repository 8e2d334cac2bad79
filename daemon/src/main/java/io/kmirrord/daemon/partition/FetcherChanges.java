// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.partition;

import io.kmirrord.statemachine.Effect;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/**
 * Paces the epoch raises that move partitions off Kafka's replica fetchers (decision 0020). A fetcher that is still in the old epoch
 * logs and removes each rejected partition before it fetches again, while the producers of other topics wait. Thread-safe; does not block.
 */
final class FetcherChanges {
    static final int AT_ONCE = 20;

    /** The latest raises, oldest first. A new one waits for the oldest. Guarded by this. */
    private final Queue<CompletableFuture<?>> latest =
            new ArrayDeque<>(Collections.nCopies(AT_ONCE, CompletableFuture.completedFuture(true)));

    private final Map<MirrorPartition, CompletableFuture<Void>> turns = new ConcurrentHashMap<>();

    /** Sends a raise by one in its turn, and any other immediately. A partition has one raise at a time. {@code send} must not block. */
    <T> CompletableFuture<T> pace(
            MirrorPartition partition, Effect.RaiseEpoch effect, Supplier<CompletableFuture<T>> send) {
        return effect.minEpoch() == effect.id().leaderEpoch() + 1 ? enqueue(partition, send) : send.get();
    }

    /** Sends a partition's queued raise, if any, immediately, because a stop waits for it. */
    void expedite(MirrorPartition partition) {
        Optional.ofNullable(turns.remove(partition)).ifPresent(turn -> turn.complete(null));
    }

    /** Cancels a partition's queued raise, if any. */
    void withdraw(MirrorPartition partition) {
        Optional.ofNullable(turns.remove(partition)).ifPresent(turn -> turn.cancel(false));
    }

    private synchronized <T> CompletableFuture<T> enqueue(
            MirrorPartition partition, Supplier<CompletableFuture<T>> send) {
        CompletableFuture<Void> turn = new CompletableFuture<>();
        turns.put(partition, turn);
        CompletableFuture<T> result = turn.thenCompose(due -> send.get());
        // The predecessor's failure goes to its own caller.
        CompletableFuture<Boolean> reached = latest.remove().handle((response, problem) -> {
            turns.remove(partition, turn);
            return turn.complete(null);
        });
        latest.add(CompletableFuture.allOf(reached, result));
        return result;
    }
}
