// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.base.cluster;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Function;

/** Serves all reads that arrive during a request with the next one, so no response is older than its read. Thread-safe; blocks. */
final class MergedReads<Q, A> {
    private final Function<List<Q>, A> request;
    private final Object turn = new Object();
    private List<Q> waiting = new ArrayList<>();
    private CompletableFuture<A> next = new CompletableFuture<>();

    MergedReads(Function<List<Q>, A> request) {
        this.request = request;
    }

    /** Returns a response that can also cover other queries, or throws what the request threw. */
    A read(Q query) {
        CompletableFuture<A> response;
        boolean first;
        synchronized (this) {
            first = waiting.isEmpty();
            waiting.add(query);
            response = next;
        }
        if (first) {
            synchronized (turn) {
                try {
                    response.complete(request.apply(take()));
                } catch (RuntimeException | Error e) {
                    response.completeExceptionally(e);
                }
            }
        }
        try {
            return response.join();
        } catch (CompletionException e) {
            throw e.getCause() instanceof RuntimeException cause ? cause : e;
        }
    }

    private synchronized List<Q> take() {
        List<Q> queries = waiting;
        waiting = new ArrayList<>();
        next = new CompletableFuture<>();
        return queries;
    }
}
