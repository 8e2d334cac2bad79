// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.protocol.net;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Function;

/**
 * Keeps one request in flight. Callers that arrive meanwhile share the next one, so thousands of partitions cost few requests, and each
 * response is still newer than its call. They also share a failure of the request in flight, instead of waiting for a second timeout.
 * Thread-safe.
 *
 * @param <Q> what one caller needs
 * @param <R> the response for all callers
 */
@SuppressWarnings("UndefinedEquals") // Futures are distinguished by identity.
public final class SharedRequests<Q, R> {
    private final Function<List<Q>, CompletableFuture<R>> request;
    private final Function<Q, ?> keys;
    private final int maxCallers;
    private final Executor first;

    /** The callers of the next requests, oldest first. A key without a request in flight has no entry. Guarded by this. */
    private final Map<Object, Map<CompletableFuture<R>, Q>> waiting = new HashMap<>();

    /** @param request sends one request for the queries, which are in the order of their calls; does not block */
    public SharedRequests(Function<List<Q>, CompletableFuture<R>> request) {
        this(request, _ -> true, Integer.MAX_VALUE, Runnable::run);
    }

    /**
     * Keeps one request in flight for each key, such as a broker.
     *
     * @param maxCallers of one request
     * @param first starts a request when none is in flight; callers that arrive until then share it
     */
    public SharedRequests(
            Function<List<Q>, CompletableFuture<R>> request, Function<Q, ?> keys, int maxCallers, Executor first) {
        this.request = request;
        this.keys = keys;
        this.maxCallers = maxCallers;
        this.first = first;
    }

    /** Returns the response. Cancelling or completing it withdraws a query that has not been sent. */
    public CompletableFuture<R> send(Q query) {
        CompletableFuture<R> response = new CompletableFuture<>();
        Object key = keys.apply(query);
        boolean idle;
        synchronized (this) {
            idle = !waiting.containsKey(key);
            waiting.computeIfAbsent(key, _ -> new LinkedHashMap<>()).put(response, query);
        }
        Futures.onEnd(response, () -> withdraw(key, response));
        if (idle) {
            first.execute(() -> start(key));
        }
        return response;
    }

    private synchronized void withdraw(Object key, CompletableFuture<R> response) {
        Map<CompletableFuture<R>, Q> queue = waiting.get(key);
        if (queue != null) {
            queue.remove(response);
        }
    }

    private void start(Object key) {
        Map<CompletableFuture<R>, Q> callers = take(key);
        if (callers.isEmpty()) {
            return;
        }
        // Through a future, so that a request that throws fails its callers and does not stay in flight.
        var _ = CompletableFuture.completedFuture(List.copyOf(callers.values()))
                .thenCompose(request)
                .whenComplete((value, problem) -> {
                    if (problem == null) {
                        start(key);
                        callers.keySet().forEach(caller -> caller.complete(value));
                    } else {
                        callers.putAll(end(key));
                        callers.keySet().forEach(caller -> caller.completeExceptionally(problem));
                    }
                });
    }

    private synchronized Map<CompletableFuture<R>, Q> take(Object key) {
        Map<CompletableFuture<R>, Q> queue = Objects.requireNonNull(waiting.get(key));
        if (queue.isEmpty()) {
            return end(key);
        }
        Map<CompletableFuture<R>, Q> callers = new LinkedHashMap<>();
        queue.entrySet().stream().limit(maxCallers).forEach(caller -> callers.put(caller.getKey(), caller.getValue()));
        callers.keySet().forEach(queue::remove);
        return callers;
    }

    private synchronized Map<CompletableFuture<R>, Q> end(Object key) {
        return Objects.requireNonNull(waiting.remove(key));
    }
}
