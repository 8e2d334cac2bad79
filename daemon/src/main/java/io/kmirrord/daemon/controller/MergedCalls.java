// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.controller;

import io.kmirrord.bridge.wire.BridgeException;
import io.kmirrord.bridge.wire.ErrorCode;
import io.kmirrord.protocol.net.Futures;
import io.kmirrord.statetopic.kafka.Problems;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/**
 * Merges calls for partitions that have the same key: one call is in flight, and those that arrive meanwhile are sent together in the next.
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
    private final Executor first;
    /** Calls that wait behind one in flight; a key without a call in flight has no entry. Guarded by this. */
    private final Map<K, Set<Part<R>>> waiting = new HashMap<>();

    private record Part<R>(int partition, int value, CompletableFuture<R> outcome) {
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
        this.first = first;
        this.calls = calls;
    }

    /** Requests a value for a partition; the highest of several values for the same partition wins. */
    CompletableFuture<R> add(K key, int partition, int value) {
        Part<R> part = new Part<>(partition, value, new CompletableFuture<>());
        boolean idle;
        synchronized (this) {
            idle = !waiting.containsKey(key);
            waiting.computeIfAbsent(key, _ -> new LinkedHashSet<>()).add(part);
        }
        Futures.onEnd(part.outcome(), () -> withdraw(key, part));
        if (idle) {
            first.execute(() -> next(key));
        }
        return part.outcome();
    }

    private synchronized void withdraw(K key, Part<R> part) {
        Set<Part<R>> behind = waiting.get(key);
        if (behind != null) {
            behind.remove(part);
        }
    }

    private void send(K key, List<Part<R>> parts) {
        call(key, parts, (answer, problem) -> {
            if (parts.size() > 1 && problem != null && isOfOnePartition(Problems.unwrap(problem))) {
                parts.forEach(part -> call(key, List.of(part), part::end));
            } else {
                parts.forEach(part -> part.end(answer, problem));
            }
            next(key);
        });
    }

    private static boolean isOfOnePartition(Throwable problem) {
        return problem instanceof BridgeException refusal && OF_ONE_PARTITION.contains(refusal.code());
    }

    private void call(K key, List<Part<R>> parts, BiConsumer<@Nullable R, @Nullable Throwable> then) {
        Map<Integer, Integer> values = new HashMap<>();
        parts.forEach(part -> values.merge(part.partition(), part.value(), Math::max));
        CompletableFuture<R> call = calls.apply(key, values);
        var _ = call.whenComplete(then);
        Futures.onEnd(
                CompletableFuture.allOf(parts.stream().map(Part::outcome).toArray(CompletableFuture<?>[]::new)),
                () -> call.cancel(false));
    }

    private void next(K key) {
        List<Part<R>> parts;
        synchronized (this) {
            Set<Part<R>> behind = Objects.requireNonNull(waiting.get(key));
            parts = behind.stream().limit(MOST).toList();
            if (parts.isEmpty()) {
                waiting.remove(key);
                return;
            }
            parts.forEach(behind::remove);
        }
        send(key, parts);
    }
}
