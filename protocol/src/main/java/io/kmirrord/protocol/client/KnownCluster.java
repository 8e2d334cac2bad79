// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.protocol.client;

import io.kmirrord.protocol.ClusterMetadata;
import io.kmirrord.protocol.Endpoint;
import io.kmirrord.protocol.LeaderHint;
import io.kmirrord.protocol.PartitionLeader;
import io.kmirrord.protocol.Peer;
import io.kmirrord.protocol.TopicSelection;
import io.kmirrord.protocol.WireException;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/**
 * Brokers and leaders of the cluster, the higher leader epoch winning (a lagging broker returns stale metadata). An election without a
 * leader yet leaves the old one in place. Thread-safe.
 */
final class KnownCluster {

    /** A broker that has just started does not know all topics yet. */
    static final Duration FORGET_AFTER = Duration.ofSeconds(15);

    /** All guarded by this. */
    private final Map<Integer, Endpoint> brokers = new HashMap<>();

    private final Map<TopicPartition, PartitionLeader> leaders = new HashMap<>();
    private final Map<String, Uuid> topicIds = new HashMap<>();
    /** Partitions whose known leader has failed a request. */
    private final Set<TopicPartition> doubted = new HashSet<>();

    /** When a response last had each topic. */
    private final Map<String, Long> listedNs = new HashMap<>();

    private @Nullable String clusterId;

    /** @param clusterId the required cluster id; null if the first response determines it */
    KnownCluster(@Nullable String clusterId) {
        this.clusterId = clusterId;
    }

    /**
     * Checks the cluster id of a response.
     *
     * @param id that the peer sent; null where it has none
     * @throws WireException FATAL if it is another cluster
     */
    synchronized void require(@Nullable String id, Peer peer) {
        require(id, peer + " reports");
    }

    /**
     * Applies a response.
     *
     * @throws WireException FATAL if it comes from another cluster; nothing is applied then
     */
    synchronized void update(ClusterMetadata metadata) {
        require(metadata.clusterId(), "the source reports");
        brokers.putAll(metadata.brokers());
        metadata.topics().forEach(this::update);
    }

    /** Forgets the requested topics that the response lacks, unless a recent response had them. */
    synchronized void forgetDeleted(TopicSelection requested, ClusterMetadata response, long nowNs) {
        for (ClusterMetadata.Topic topic : response.topics()) {
            if (topic.name() != null && topic.error() != Errors.UNKNOWN_TOPIC_OR_PARTITION) {
                listedNs.put(topic.name(), nowNs);
            }
        }
        Set<String> covered = requested instanceof TopicSelection.Names some
                ? some.names()
                : requested.equals(TopicSelection.all()) ? listedNs.keySet() : Set.of();
        Set<String> deleted = covered.stream()
                .filter(name -> nowNs - listedNs.getOrDefault(name, nowNs) >= FORGET_AFTER.toNanos())
                .collect(Collectors.toSet());
        if (!deleted.isEmpty()) {
            listedNs.keySet().removeAll(deleted);
            topicIds.keySet().removeAll(deleted);
            leaders.keySet().removeIf(partition -> deleted.contains(partition.topic()));
            doubted.retainAll(leaders.keySet());
        }
    }

    private void require(@Nullable String id, String who) {
        String known = clusterId;
        if (known != null && id != null && !known.equals(id)) {
            throw WireException.found(
                    Errors.INCONSISTENT_CLUSTER_ID,
                    who + " cluster id " + id + "; expected: " + known
                            + ", as before. Check the bootstrap servers and the address map");
        }
        clusterId = id == null ? known : id;
    }

    private void update(ClusterMetadata.Topic topic) {
        String name = topic.name();
        if (name == null) {
            return;
        }
        Uuid before = topicIds.get(name);
        boolean identified = !topic.id().equals(Uuid.ZERO_UUID);
        boolean comparable = identified && topic.id().equals(before);
        if (identified) {
            topicIds.put(name, topic.id());
        }
        for (ClusterMetadata.Partition p : topic.partitions()) {
            if (p.leaderId() >= 0) {
                put(new TopicPartition(name, p.partition()), p.leaderId(), p.leaderEpoch(), comparable);
            }
        }
    }

    /** Without a topic id the topic may be another one of that name (hazards.md#source-without-topic-ids): then the last response wins. */
    private void put(TopicPartition partition, int leaderId, int leaderEpoch, boolean comparable) {
        PartitionLeader known = leaders.get(partition);
        if (doubted.remove(partition) || known == null || !comparable || leaderEpoch >= known.leaderEpoch()) {
            leaders.put(partition, new PartitionLeader(leaderId, leaderEpoch));
        }
    }

    /** Lets the next response win for these partitions, regardless of its epoch: a restored cluster has lower epochs. */
    synchronized void doubt(Set<TopicPartition> partitions) {
        partitions.stream().filter(leaders::containsKey).forEach(doubted::add);
    }

    /** Applies the leaders of a fetch response. */
    synchronized void update(TopicPartition partition, LeaderHint hint) {
        Endpoint endpoint = hint.endpoint();
        if (endpoint != null) {
            brokers.put(hint.brokerId(), endpoint);
        }
        put(partition, hint.brokerId(), hint.leaderEpoch(), true);
    }

    synchronized Optional<PartitionLeader> leader(TopicPartition partition) {
        return Optional.ofNullable(leaders.get(partition));
    }

    synchronized Optional<String> clusterId() {
        return Optional.ofNullable(clusterId);
    }

    synchronized @Nullable Endpoint broker(int brokerId) {
        return brokers.get(brokerId);
    }

    synchronized Map<Integer, Endpoint> brokers() {
        return Map.copyOf(brokers);
    }
}
