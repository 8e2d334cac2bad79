// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.partition;

import io.kmirrord.statemachine.Effect;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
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

    /** Sends a raise by one in its turn, and any other immediately. {@code send} must not block. */
    <T> CompletableFuture<T> pace(Effect.RaiseEpoch effect, Supplier<CompletableFuture<T>> send) {
        return effect.minEpoch() == effect.id().leaderEpoch() + 1 ? enqueue(send) : send.get();
    }

    private synchronized <T> CompletableFuture<T> enqueue(Supplier<CompletableFuture<T>> send) {
        // The predecessor's failure goes to its own caller.
        CompletableFuture<T> result =
                latest.remove().handle((response, problem) -> send).thenCompose(Supplier::get);
        latest.add(result);
        return result;
    }
}
