// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.consistent.journal;

import static io.kmirrord.daemon.threads.Calls.await;

import io.kmirrord.protocol.ListedOffset;
import io.kmirrord.protocol.OffsetSpec;
import io.kmirrord.protocol.WireClient;
import io.kmirrord.statetopic.cluster.Parallel;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.protocol.Errors;

/**
 * Looks up offsets at each leader separately, so that a leader which does not respond delays the partitions of the others only once.
 * Confined to one thread.
 */
public final class LeaderOffsets {
    private final WireClient client;
    private final OffsetSpec spec;

    /** The requests that got no response in time. They are not repeated while they are in flight. */
    private final Map<Set<TopicPartition>, CompletableFuture<?>> overdue = new HashMap<>();

    public LeaderOffsets(WireClient client, OffsetSpec spec) {
        this.client = client;
        this.spec = spec;
    }

    /** Sends the requests for the partitions whose leader the client knows. Does not block. */
    public Lookup request(Collection<TopicPartition> partitions) {
        overdue.values().removeIf(CompletableFuture::isDone);
        Map<Integer, Map<TopicPartition, OffsetSpec>> byLeader = new HashMap<>();
        for (TopicPartition partition : partitions) {
            client.leader(partition)
                    .ifPresent(leader -> byLeader.computeIfAbsent(leader.brokerId(), id -> new HashMap<>())
                            .put(partition, spec));
        }
        Lookup lookup = new Lookup();
        byLeader.values().stream()
                .filter(specs -> !overdue.containsKey(specs.keySet()))
                .forEach(specs -> lookup.responses.put(Set.copyOf(specs.keySet()), client.listOffsets(specs)));
        return lookup;
    }

    /** Requests in flight. */
    public final class Lookup {
        private final Map<Set<TopicPartition>, CompletableFuture<Map<TopicPartition, ListedOffset>>> responses =
                new HashMap<>();

        /** Waits up to the given time, and returns the offsets that the leaders have reported by then. */
        public Map<TopicPartition, Long> within(Duration time) {
            await(() -> Parallel.endsWithin(
                    time, CompletableFuture.allOf(responses.values().toArray(CompletableFuture<?>[]::new))));
            Map<TopicPartition, Long> offsets = new HashMap<>();
            responses.forEach((partitions, response) -> {
                if (!response.isDone()) {
                    overdue.put(partitions, response);
                } else if (!response.isCompletedExceptionally()) {
                    response.join().forEach((partition, listed) -> {
                        if (listed.error() == Errors.NONE && listed.offset() >= 0) {
                            offsets.put(partition, listed.offset());
                        }
                    });
                }
            });
            return offsets;
        }
    }
}
