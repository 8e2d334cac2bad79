// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.partition;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/**
 * Keeps one request per key in flight. Callers that arrive meanwhile share the next one, so thousands of partitions cost few requests,
 * and each response is still newer than its call. They also share a failure of the request in flight, instead of waiting for a second
 * timeout. Thread-safe.
 */
final class SharedRequests<K, V> {
    /** Has a key for each request in flight. Guarded by this. */
    private final Map<K, List<CompletableFuture<V>>> waiting = new HashMap<>();

    /** @param request does not block; equivalent for equal keys */
    CompletableFuture<V> send(K key, Supplier<CompletableFuture<V>> request) {
        CompletableFuture<V> response = new CompletableFuture<>();
        synchronized (this) {
            List<CompletableFuture<V>> others = waiting.putIfAbsent(key, new ArrayList<>());
            if (others != null) {
                others.add(response);
                return response;
            }
        }
        start(key, request, List.of(response));
        return response;
    }

    private void start(K key, Supplier<CompletableFuture<V>> request, List<CompletableFuture<V>> callers) {
        // Through a future, so that a request that throws fails its callers and releases the key.
        var _ = CompletableFuture.completedFuture(request)
                .thenCompose(Supplier::get)
                .whenComplete((value, problem) -> {
                    List<CompletableFuture<V>> next = next(key, problem == null);
                    if (problem != null) {
                        callers.forEach(caller -> caller.completeExceptionally(problem));
                        next.forEach(caller -> caller.completeExceptionally(problem));
                        return;
                    }
                    if (!next.isEmpty()) {
                        start(key, request, next);
                    }
                    callers.forEach(caller -> caller.complete(value));
                });
    }

    private synchronized List<CompletableFuture<V>> next(K key, boolean continues) {
        List<CompletableFuture<V>> next = Objects.requireNonNull(waiting.remove(key));
        if (continues && !next.isEmpty()) {
            waiting.put(key, new ArrayList<>());
        }
        return next;
    }
}
