// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.protocol.client;

import io.kmirrord.protocol.net.Futures;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.protocol.Errors;

/**
 * Lets the lookups that arrive while a broker serves others share the next request, so that thousands of partitions cost few requests.
 * Each response is newer than its call. A partition's error affects only its callers, which retry separately. The waiting lookups share a
 * failure of the request in flight, instead of waiting for a second timeout. Thread-safe.
 */
final class SharedLookups<Q, A> implements LeaderLookup.Question<Q, A> {
    private final LeaderLookup.Question<Q, A> lookup;

    /** Has a key for each broker with a request in flight. Guarded by this. */
    private final Map<Integer, List<Request<Q, A>>> waiting = new HashMap<>();

    /** The response can have the partitions of other callers too. */
    private record Request<Q, A>(
            Map<TopicPartition, Q> partitions, CompletableFuture<Map<TopicPartition, A>> response) {
        Request(Map<TopicPartition, Q> partitions) {
            this(new HashMap<>(partitions), new CompletableFuture<>());
        }

        boolean hasAnyOf(Map<TopicPartition, Q> others) {
            return others.keySet().stream().anyMatch(partitions::containsKey);
        }
    }

    SharedLookups(LeaderLookup.Question<Q, A> lookup) {
        this.lookup = lookup;
    }

    @Override
    public CompletableFuture<Map<TopicPartition, A>> ask(int brokerId, Map<TopicPartition, Q> partitions) {
        synchronized (this) {
            List<Request<Q, A>> next = waiting.putIfAbsent(brokerId, new ArrayList<>());
            if (next != null) {
                return join(next, partitions).response();
            }
        }
        Request<Q, A> first = new Request<>(partitions);
        send(brokerId, List.of(first));
        return first.response();
    }

    /** A request can name a partition only once, and the lookups of a partition keep their order. */
    private Request<Q, A> join(List<Request<Q, A>> requests, Map<TopicPartition, Q> partitions) {
        int index = requests.size();
        while (index > 0 && !requests.get(index - 1).hasAnyOf(partitions)) {
            index--;
        }
        if (index == requests.size()) {
            requests.add(new Request<>(Map.of()));
        }
        requests.get(index).partitions().putAll(partitions);
        return requests.get(index);
    }

    private void send(int brokerId, List<Request<Q, A>> requests) {
        for (Request<Q, A> request : requests) {
            // Through a future, so that a lookup that throws fails its callers and releases the broker.
            Futures.pipe(
                    CompletableFuture.completedFuture(request.partitions())
                            .thenCompose(partitions -> lookup.ask(brokerId, partitions)),
                    request.response());
        }
        Futures.onDone(
                CompletableFuture.allOf(requests.stream().map(Request::response).toArray(CompletableFuture<?>[]::new)),
                done -> {
                    List<Request<Q, A>> next = next(brokerId, true);
                    if (!next.isEmpty()) {
                        send(brokerId, next);
                    }
                },
                error -> next(brokerId, false)
                        .forEach(request -> request.response().completeExceptionally(error)));
    }

    private synchronized List<Request<Q, A>> next(int brokerId, boolean continues) {
        List<Request<Q, A>> next = Objects.requireNonNull(waiting.remove(brokerId));
        if (continues && !next.isEmpty()) {
            waiting.put(brokerId, new ArrayList<>());
        }
        return next;
    }

    @Override
    public A error(Errors error) {
        return lookup.error(error);
    }

    @Override
    public Errors errorOf(A response) {
        return lookup.errorOf(response);
    }
}
