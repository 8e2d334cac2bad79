// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.datapath.partition;

import io.kmirrord.protocol.net.Futures;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Limits the requests in flight that make work for Kafka's own replica fetchers (decision 0020). A fetcher handles all partitions of a
 * response before it fetches again, while the producers of other topics wait. Thread-safe; does not block.
 */
final class Turns {
    private final Duration longest;
    private final Map<MirrorPartition, CompletableFuture<Void>> turns = new ConcurrentHashMap<>();
    /** Completed to end the turn of a request in flight. */
    private final Map<MirrorPartition, CompletableFuture<?>> inFlight = new ConcurrentHashMap<>();

    /** Oldest first. Guarded by this. */
    private final SequencedSet<Queued> queue = new LinkedHashSet<>();
    /** How many more requests may be in flight. Guarded by this. */
    private int free;

    private record Queued(MirrorPartition partition, CompletableFuture<Void> turn, CompletableFuture<?> result) {}

    /** @param longest after this time in flight, a request no longer counts */
    Turns(int atOnce, Duration longest) {
        free = atOnce;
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

    /** Ends the turn of a partition's request in flight, if any, although the request continues. */
    void pass(MirrorPartition partition) {
        Optional.ofNullable(inFlight.get(partition)).ifPresent(counted -> counted.complete(null));
    }

    /** Sends a request in its turn. A partition has one at a time. {@code send} must not block. */
    <T> CompletableFuture<T> send(MirrorPartition partition, Supplier<CompletableFuture<T>> send) {
        CompletableFuture<Void> turn = new CompletableFuture<>();
        CompletableFuture<T> result = turn.thenCompose(due -> send.get());
        turns.put(partition, turn);
        Queued queued = new Queued(partition, turn, result);
        synchronized (this) {
            queue.add(queued);
        }
        Futures.onEnd(result, () -> remove(queued));
        sendQueued();
        return result;
    }

    private synchronized void remove(Queued ended) {
        queue.remove(ended);
    }

    private void sendQueued() {
        for (Queued next = takeTurn(); next != null; next = takeTurn()) {
            turns.remove(next.partition(), next.turn());
            MirrorPartition partition = next.partition();
            CompletableFuture<?> counted = next.result().copy();
            inFlight.put(partition, counted);
            Futures.onEnd(counted, () -> inFlight.remove(partition, counted));
            next.turn().complete(null);
            if (counted.isDone()) {
                // A callback would recurse once for each of thousands of requests that fail immediately.
                endTurn();
            } else {
                // A failure goes to the request's own caller.
                var _ = counted.orTimeout(longest.toMillis(), TimeUnit.MILLISECONDS)
                        .whenComplete((response, problem) -> {
                            endTurn();
                            sendQueued();
                        });
            }
        }
    }

    private synchronized @Nullable Queued takeTurn() {
        if (free == 0 || queue.isEmpty()) {
            return null;
        }
        free--;
        return queue.removeFirst();
    }

    private synchronized void endTurn() {
        free++;
    }
}
