// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.protocol.net;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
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

    /** The callers of the next request, oldest first. Guarded by this. */
    private Map<CompletableFuture<R>, Q> waiting = new LinkedHashMap<>();

    /** Guarded by this. */
    private boolean inFlight;

    /** @param request sends one request for the queries, which are in the order of their calls; does not block */
    public SharedRequests(Function<List<Q>, CompletableFuture<R>> request) {
        this.request = request;
    }

    /** Returns the response. Cancelling it withdraws a query that has not been sent. */
    public CompletableFuture<R> send(Q query) {
        CompletableFuture<R> response = new CompletableFuture<>();
        synchronized (this) {
            if (inFlight) {
                waiting.put(response, query);
                Futures.onEnd(response, () -> withdraw(response));
                return response;
            }
            inFlight = true;
        }
        start(Map.of(response, query));
        return response;
    }

    private synchronized void withdraw(CompletableFuture<R> response) {
        waiting.remove(response);
    }

    private void start(Map<CompletableFuture<R>, Q> callers) {
        // Through a future, so that a request that throws fails its callers and does not stay in flight.
        var _ = CompletableFuture.completedFuture(List.copyOf(callers.values()))
                .thenCompose(request)
                .whenComplete((value, problem) -> {
                    Map<CompletableFuture<R>, Q> next = next(problem == null);
                    if (problem != null) {
                        callers.keySet().forEach(caller -> caller.completeExceptionally(problem));
                        next.keySet().forEach(caller -> caller.completeExceptionally(problem));
                        return;
                    }
                    if (!next.isEmpty()) {
                        start(next);
                    }
                    callers.keySet().forEach(caller -> caller.complete(value));
                });
    }

    private synchronized Map<CompletableFuture<R>, Q> next(boolean continues) {
        Map<CompletableFuture<R>, Q> next = waiting;
        waiting = new LinkedHashMap<>();
        inFlight = continues && !next.isEmpty();
        return next;
    }
}
