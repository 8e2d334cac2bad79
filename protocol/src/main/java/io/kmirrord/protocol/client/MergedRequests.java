// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.protocol.client;

import io.kmirrord.protocol.WireException;
import io.kmirrord.protocol.net.Futures;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.protocol.Errors;

/**
 * Merges the lookups that wait for the same broker, so that thousands of partitions cost few round trips. A lookup never joins a
 * request that was already sent, so its response is newer than its call. Lookups that wait share the failure of a request in flight,
 * as they would share its connection. Thread-safe.
 */
final class MergedRequests<Q, A> implements LeaderLookup.Question<Q, A> {
    /** Per broker. With fewer concurrent lookups, none waits. */
    static final int MOST_IN_FLIGHT = 4;

    /** A request takes no further lookups once it has so many partitions. */
    static final int MOST_PARTITIONS = 1_000;

    private final LeaderLookup.Question<Q, A> question;

    /** Guarded by this, as are its values. */
    private final Map<Integer, Broker> brokers = new HashMap<>();

    private final class Lookup {
        private final Map<TopicPartition, Q> partitions;
        private final CompletableFuture<Map<TopicPartition, A>> response = new CompletableFuture<>();

        private Lookup(Map<TopicPartition, Q> partitions) {
            this.partitions = partitions;
        }
    }

    private final class Broker {
        private final Deque<Lookup> waiting = new ArrayDeque<>();
        private int inFlight;
    }

    MergedRequests(LeaderLookup.Question<Q, A> question) {
        this.question = question;
    }

    /** The response can contain the partitions of other lookups too. */
    @Override
    public CompletableFuture<Map<TopicPartition, A>> ask(int brokerId, Map<TopicPartition, Q> partitions) {
        Lookup lookup = new Lookup(partitions);
        Broker broker;
        synchronized (this) {
            broker = brokers.computeIfAbsent(brokerId, id -> new Broker());
            if (broker.inFlight == MOST_IN_FLIGHT) {
                broker.waiting.add(lookup);
                return lookup.response;
            }
            broker.inFlight++;
        }
        send(brokerId, broker, List.of(lookup));
        return lookup.response;
    }

    private void send(int brokerId, Broker broker, List<Lookup> lookups) {
        Map<TopicPartition, Q> merged = new HashMap<>();
        lookups.forEach(lookup -> merged.putAll(lookup.partitions));
        Futures.onDone(
                // Through a future, so that a request that throws fails its lookups and frees its place.
                CompletableFuture.completedFuture(merged).thenCompose(all -> question.ask(brokerId, all)),
                response -> {
                    List<Lookup> next = next(broker);
                    if (!next.isEmpty()) {
                        send(brokerId, broker, next);
                    }
                    lookups.forEach(lookup -> lookup.response.complete(response));
                },
                error -> {
                    List<Lookup> waiting = abandon(broker);
                    fail(lookups, error);
                    fail(waiting, error);
                });
    }

    /** Takes the lookups of the next request, oldest first. Kafka rejects a partition that a request names twice. */
    private synchronized List<Lookup> next(Broker broker) {
        List<Lookup> next = new ArrayList<>();
        Set<TopicPartition> named = new HashSet<>();
        Iterator<Lookup> waiting = broker.waiting.iterator();
        while (waiting.hasNext() && named.size() < MOST_PARTITIONS) {
            Lookup lookup = waiting.next();
            if (lookup.partitions.keySet().stream().noneMatch(named::contains)) {
                named.addAll(lookup.partitions.keySet());
                next.add(lookup);
                waiting.remove();
            }
        }
        if (next.isEmpty()) {
            broker.inFlight--;
        }
        return next;
    }

    private synchronized List<Lookup> abandon(Broker broker) {
        List<Lookup> waiting = List.copyOf(broker.waiting);
        broker.waiting.clear();
        broker.inFlight--;
        return waiting;
    }

    private void fail(List<Lookup> lookups, WireException error) {
        lookups.forEach(lookup -> lookup.response.completeExceptionally(error));
    }

    @Override
    public A error(Errors error) {
        return question.error(error);
    }

    @Override
    public Errors errorOf(A answer) {
        return question.errorOf(answer);
    }
}
