// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.source;

import io.kmirrord.protocol.ClusterMetadata;
import io.kmirrord.protocol.Endpoint;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.kafka.common.TopicPartition;

/**
 * Decides which polls of a large, stable mirror request only the brokers, and whether each topic still lacks its next partition. That
 * suffices because a fetch fails when its leader, epoch or topic id changes, and a leader that falls silent leaves the list of brokers.
 * Not thread-safe.
 */
final class ShortPolls {
    /** Every so many polls, one is full. So are as many after a doubt, because a broker may respond with stale metadata. */
    static final int CYCLE = 10;

    /** The metadata of fewer partitions is too small to matter. */
    static final int LEAST_PARTITIONS = 200;

    private long polls;
    private Map<Integer, Endpoint> brokers = Map.of();

    /** Makes the next polls full. */
    void doubt() {
        polls = 0;
    }

    /** Records the response to a full poll. */
    void take(ClusterMetadata response) {
        if (!hasSameBrokers(response)) {
            doubt();
        }
        brokers = response.brokers();
    }

    boolean hasSameBrokers(ClusterMetadata response) {
        return brokers.equals(response.brokers());
    }

    /** Counts a poll. Returns the next partition of each topic; none if the poll must be full. */
    Set<TopicPartition> next(SourceView view) {
        long poll = polls++;
        return poll < CYCLE || poll % CYCLE == 0 || !qualifies(view)
                ? Set.of()
                : view.topics().values().stream()
                        .map(topic -> new TopicPartition(
                                topic.name(), topic.partitions().size()))
                        .collect(Collectors.toSet());
    }

    private static boolean qualifies(SourceView view) {
        int partitions = 0;
        for (SourceTopic topic : view.topics().values()) {
            if (!topic.kafkaId() || topic.partitions().values().stream().anyMatch(one -> one.leaderId() < 0)) {
                return false;
            }
            partitions += topic.partitions().size();
        }
        return partitions >= LEAST_PARTITIONS
                && view.unavailable().isEmpty()
                && view.denied().isEmpty()
                && view.outdated().isEmpty();
    }
}
