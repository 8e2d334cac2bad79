// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.controller;

import io.kmirrord.bridge.wire.BridgeException;
import io.kmirrord.bridge.wire.ErrorCode;
import io.kmirrord.protocol.net.Futures;
import io.kmirrord.protocol.net.SharedRequests;
import io.kmirrord.statetopic.kafka.Problems;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/**
 * Merges the calls for partitions that have the same key into {@link SharedRequests}.
 * If the controller rejects several partitions together, each is requested separately, so that one bad partition does not block the others.
 * A cancelled partition leaves the queue, and a call is cancelled with the last of its partitions. Thread-safe.
 *
 * @param <K> the key that merged calls share, such as the topic
 * @param <R> the response
 */
final class MergedCalls<K, R> {
    /** The maximum number of partitions that the bridge writes to the metadata log in one operation. */
    private static final int MOST = 500;
    /** Rejections that may concern only one of several partitions. */
    private static final Set<ErrorCode> OF_ONE_PARTITION = EnumSet.of(
            ErrorCode.UNKNOWN_PARTITION, ErrorCode.NOT_FENCED, ErrorCode.FENCE_MISMATCH, ErrorCode.INVALID_REQUEST);

    private final BiFunction<K, Map<Integer, Integer>, CompletableFuture<R>> calls;
    private final SharedRequests<Part<K, R>, Boolean> shared;

    private record Part<K, R>(K key, int partition, int value, CompletableFuture<R> outcome) {
        void end(@Nullable R answer, @Nullable Throwable problem) {
            if (problem == null) {
                outcome.complete(answer);
            } else {
                outcome.completeExceptionally(Problems.unwrap(problem));
            }
        }
    }

    /**
     * @param calls makes a call with the highest value requested, by partition
     * @param first starts the first call of a key; calls that arrive until then are merged into it
     */
    MergedCalls(BiFunction<K, Map<Integer, Integer>, CompletableFuture<R>> calls, Executor first) {
        this.calls = calls;
        this.shared = new SharedRequests<>(this::send, Part::key, MOST, first);
    }

    /** Requests a value for a partition; the highest of several values for the same partition wins. */
    CompletableFuture<R> add(K key, int partition, int value) {
        Part<K, R> part = new Part<>(key, partition, value, new CompletableFuture<>());
        CompletableFuture<Boolean> sent = shared.send(part);
        var _ = sent.exceptionally(thrown -> part.outcome().completeExceptionally(Problems.unwrap(thrown)));
        // Withdraws the part. A cancellation would cost a stack trace for each partition of a failover.
        Futures.onEnd(part.outcome(), () -> sent.complete(false));
        return part.outcome();
    }

    /** The result succeeds even if the call fails, because the calls that wait behind it may still succeed. */
    private CompletableFuture<Boolean> send(List<Part<K, R>> parts) {
        CompletableFuture<Boolean> ended = new CompletableFuture<>();
        call(parts, (answer, problem) -> {
            if (parts.size() > 1 && problem != null && isOfOnePartition(Problems.unwrap(problem))) {
                parts.forEach(part -> call(List.of(part), part::end));
            } else {
                parts.forEach(part -> part.end(answer, problem));
            }
            ended.complete(true);
        });
        return ended;
    }

    private static boolean isOfOnePartition(Throwable problem) {
        return problem instanceof BridgeException refusal && OF_ONE_PARTITION.contains(refusal.code());
    }

    private void call(List<Part<K, R>> parts, BiConsumer<@Nullable R, @Nullable Throwable> then) {
        Map<Integer, Integer> values = new HashMap<>();
        parts.forEach(part -> values.merge(part.partition(), part.value(), Math::max));
        CompletableFuture<R> call = calls.apply(parts.getFirst().key(), values);
        var _ = call.whenComplete(then);
        Futures.onEnd(
                CompletableFuture.allOf(parts.stream().map(Part::outcome).toArray(CompletableFuture<?>[]::new)),
                () -> call.cancel(false));
    }
}
