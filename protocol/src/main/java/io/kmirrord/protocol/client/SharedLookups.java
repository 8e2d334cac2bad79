// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.protocol.client;

import io.kmirrord.protocol.net.Futures;
import io.kmirrord.protocol.net.SharedRequests;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.protocol.Errors;

/**
 * Merges the lookups for each broker into {@link SharedRequests}. A partition's error affects only its callers, which retry separately. A
 * response can have the partitions of other callers too. Thread-safe.
 */
final class SharedLookups<Q, A> implements LeaderLookup.Question<Q, A> {
    private final LeaderLookup.Question<Q, A> lookup;
    private final SharedRequests<Caller<Q>, List<Map<TopicPartition, A>>> shared =
            new SharedRequests<>(this::send, caller -> caller.brokerId, Integer.MAX_VALUE, Runnable::run);

    private static final class Caller<Q> {
        private final int brokerId;
        private final Map<TopicPartition, Q> partitions;
        /** Which of the requests that were sent together has the partitions. */
        private volatile int request;

        Caller(int brokerId, Map<TopicPartition, Q> partitions) {
            this.brokerId = brokerId;
            this.partitions = Map.copyOf(partitions);
        }
    }

    SharedLookups(LeaderLookup.Question<Q, A> lookup) {
        this.lookup = lookup;
    }

    @Override
    public CompletableFuture<Map<TopicPartition, A>> ask(int brokerId, Map<TopicPartition, Q> partitions) {
        Caller<Q> caller = new Caller<>(brokerId, partitions);
        return Futures.map(shared.send(caller), responses -> responses.get(caller.request));
    }

    private CompletableFuture<List<Map<TopicPartition, A>>> send(List<Caller<Q>> callers) {
        int brokerId = callers.getFirst().brokerId;
        List<Map<TopicPartition, Q>> requests = new ArrayList<>();
        for (Caller<Q> caller : callers) {
            caller.request = join(requests, caller.partitions);
        }
        List<CompletableFuture<Map<TopicPartition, A>>> responses =
                requests.stream().map(request -> lookup.ask(brokerId, request)).toList();
        return CompletableFuture.allOf(responses.toArray(CompletableFuture<?>[]::new))
                .thenApply(
                        all -> responses.stream().map(CompletableFuture::join).toList());
    }

    /** A request can name a partition only once, and the lookups of a partition keep their order. */
    private int join(List<Map<TopicPartition, Q>> requests, Map<TopicPartition, Q> partitions) {
        int index = requests.size();
        while (index > 0 && partitions.keySet().stream().noneMatch(requests.get(index - 1)::containsKey)) {
            index--;
        }
        if (index == requests.size()) {
            requests.add(new HashMap<>());
        }
        requests.get(index).putAll(partitions);
        return index;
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
