// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.base.cluster;

import io.kmirrord.bridge.truncation.Obstacle;
import io.kmirrord.bridge.truncation.Truncation;
import io.kmirrord.bridge.wire.MarkerQuery;
import io.kmirrord.bridge.wire.TransactionQuery;
import io.kmirrord.cli.base.io.CliException;
import io.kmirrord.statetopic.StateTopicConfig;
import io.kmirrord.statetopic.cluster.Cluster;
import io.kmirrord.statetopic.cluster.Parallel;
import io.kmirrord.statetopic.cluster.Results;
import io.kmirrord.statetopic.kafka.LeaderQuery;
import io.kmirrord.statetopic.kafka.RoutedClients;
import io.kmirrord.statetopic.kafka.Topics;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.apache.kafka.clients.admin.ListConsumerGroupOffsetsOptions;
import org.apache.kafka.clients.admin.ListOffsetsResult.ListOffsetsResultInfo;
import org.apache.kafka.clients.admin.LogDirDescription;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionInfo;
import org.apache.kafka.common.errors.AuthorizationException;
import org.apache.kafka.common.errors.GroupIdNotFoundException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** {@link TopicLookup} over Kafka's Admin client. */
final class AdminTopics implements TopicLookup {
    private static final int REQUEST_TIMEOUT_MS = 10_000;

    /** For reads that are optional, or needed while brokers or group coordinators are down. */
    private static final Duration SHORT = Duration.ofSeconds(5);

    /** A failover waits for this query. */
    private static final Duration QUERY = Duration.ofSeconds(3);

    private static final Logger LOG = LoggerFactory.getLogger(AdminTopics.class);
    private static final Duration LOG_DIRS = Duration.ofSeconds(10);
    private static final Duration OFFSETS = Duration.ofSeconds(15);

    private final Cluster cluster;
    private final Map<String, Object> client;
    private final Set<String> deniedConfigs = ConcurrentHashMap.newKeySet();

    /** @throws io.kmirrord.cli.base.io.CliException BAD_CLIENT_CONFIG; LOGIN_REFUSED or UNREACHABLE for a token endpoint or KDC */
    AdminTopics(StateTopicConfig config) {
        var properties = new HashMap<String, Object>(config.clientProperties());
        // A switchover recognizes the client by this id, and does not move it with the applications.
        properties.putIfAbsent(AdminClientConfig.CLIENT_ID_CONFIG, "kmirrord-mirrorctl");
        var timeoutMs = (int) config.timeout().toMillis();
        // Sets both, because Kafka rejects an API timeout below the request timeout, which the operator's file may set.
        properties.put(AdminClientConfig.DEFAULT_API_TIMEOUT_MS_CONFIG, timeoutMs);
        properties.put(AdminClientConfig.REQUEST_TIMEOUT_MS_CONFIG, Math.min(timeoutMs, REQUEST_TIMEOUT_MS));
        client = properties;
        try {
            cluster = new Cluster(RoutedClients.admin(properties), config.timeout(), ClientErrors::of);
        } catch (KafkaException e) {
            throw ClientErrors.of(e);
        }
    }

    Cluster cluster() {
        return cluster;
    }

    @Override
    public Map<String, DestinationTopic> describe(Collection<String> topics) {
        var found = new TreeMap<String, DestinationTopic>();
        Results<String, TopicDescription> described = cluster.topics(topics);
        described.found().forEach((name, topic) -> found.put(name, facts(topic)));
        described.failed().forEach((name, problem) -> {
            if (!(problem instanceof AuthorizationException)) {
                throw ClientErrors.of(problem);
            }
            found.put(name, DestinationTopic.HIDDEN);
        });
        return found;
    }

    @Override
    public Set<Integer> brokers() {
        return cluster.brokers().stream().map(Node::id).collect(Collectors.toCollection(TreeSet::new));
    }

    @Override
    public Map<TopicPartition, Long> openTransactions(Collection<TopicPartition> partitions) {
        List<Map<TopicPartition, Long>> read = Parallel.all(
                "reading offsets",
                cluster.errors(),
                List.of(() -> ends(partitions, IsolationLevel.READ_COMMITTED), () -> ends(partitions)));
        Map<TopicPartition, Long> ends = read.getLast();
        Map<TopicPartition, Long> open = new HashMap<>();
        read.getFirst().forEach((partition, stable) -> {
            Long end = ends.get(partition);
            if (end != null) {
                open.put(partition, stable < end ? stable : -1);
            }
        });
        return open;
    }

    @Override
    public Map<TopicPartition, Boolean> transactional(Set<TopicPartition> partitions) {
        try {
            return new LeaderQuery(client, TransactionQuery.RESOURCE)
                    .send(cluster.within(QUERY).brokers(), partitions, QUERY);
        } catch (CliException | KafkaException e) {
            LOG.warn(
                    "only the state topic shows which topics have transactions, because the brokers cannot be queried: {}",
                    e.getMessage());
            return Map.of();
        }
    }

    @Override
    public Optional<Set<TopicPartition>> committedPartitions(String group) {
        Cluster impatient = cluster.within(SHORT);
        Results<String, Map<TopicPartition, OffsetAndMetadata>> read = impatient.each(
                "reading the offsets of group " + group,
                Map.of(
                        group,
                        cluster.admin()
                                .listConsumerGroupOffsets(group, impatient.timed(new ListConsumerGroupOffsetsOptions()))
                                .partitionsToOffsetAndMetadata()));
        if (read.failed().get(group) instanceof GroupIdNotFoundException) {
            return Optional.of(Set.of());
        }
        return Optional.ofNullable(read.found().get(group))
                .map(offsets -> offsets.entrySet().stream()
                        .filter(entry -> entry.getValue() != null)
                        .map(Map.Entry::getKey)
                        .collect(Collectors.toSet()));
    }

    @Override
    public Optional<Set<String>> liveGroups(Set<String> topics) {
        return LiveGroups.of(cluster.within(SHORT), topics);
    }

    @Override
    public boolean listsEveryGroup() {
        return LiveGroups.areAllListed(cluster.within(SHORT));
    }

    @Override
    public Map<TopicPartition, Long> ends(Collection<TopicPartition> partitions) {
        return ends(partitions, IsolationLevel.READ_UNCOMMITTED);
    }

    private Map<TopicPartition, Long> ends(Collection<TopicPartition> partitions, IsolationLevel isolation) {
        Map<TopicPartition, Long> ends = cluster.within(SHORT).offsets(partitions, _ -> OffsetSpec.latest(), isolation);
        ends.values().removeIf(end -> end < 0);
        return ends;
    }

    @Override
    public Map<TopicPartition, Long> starts(Collection<TopicPartition> partitions) {
        return lookUp(partitions, _ -> OffsetSpec.earliest());
    }

    @Override
    public Map<TopicPartition, Long> sizes(Map<TopicPartition, Integer> brokers) {
        List<Integer> ids =
                brokers.values().stream().filter(id -> id >= 0).distinct().toList();
        Map<TopicPartition, Long> sizes = new HashMap<>();
        cluster.within(LOG_DIRS).logDirs(ids).found().forEach((broker, dirs) -> {
            for (LogDirDescription dir : dirs.values()) {
                dir.replicaInfos().forEach((partition, replica) -> {
                    if (!replica.isFuture() && broker.equals(brokers.get(partition))) {
                        sizes.put(partition, replica.size());
                    }
                });
            }
        });
        return sizes;
    }

    @Override
    public Map<TopicPartition, Long> uploadedEnds(Collection<TopicPartition> partitions) {
        Map<TopicPartition, Long> ends = lookUp(partitions, _ -> OffsetSpec.latestTiered());
        ends.values().removeIf(last -> last < 0);
        ends.replaceAll((partition, last) -> last + 1);
        return ends;
    }

    @Override
    public Map<TopicPartition, LogOffsets> offsets(Map<TopicPartition, Long> sinceMs) {
        // The end is read first, so that the search by time covers every record below it.
        Map<TopicPartition, ListOffsetsResultInfo> ends = cluster.within(OFFSETS)
                .listOffsets(sinceMs.keySet(), _ -> OffsetSpec.latest(), IsolationLevel.READ_UNCOMMITTED)
                .found();
        Map<TopicPartition, Long> starts = starts(sinceMs.keySet());
        Map<TopicPartition, LogOffsets> found = new HashMap<>();
        lookUp(sinceMs.keySet(), partition -> OffsetSpec.forTimestamp(sinceMs.getOrDefault(partition, 0L)))
                .forEach((partition, first) -> {
                    Long start = starts.get(partition);
                    ListOffsetsResultInfo end = ends.get(partition);
                    if (start != null && end != null) {
                        found.put(
                                partition,
                                new LogOffsets(
                                        start,
                                        end.offset(),
                                        first,
                                        end.leaderEpoch().orElse(-1)));
                    }
                });
        return TimeoutMarkers.without(found, this::onlyMarkers);
    }

    private Map<TopicPartition, Boolean> onlyMarkers(Set<TopicPartition> partitions, List<String> keys) {
        try {
            return new LeaderQuery(client, MarkerQuery.RESOURCE)
                    .send(cluster.within(SHORT).brokers(), partitions, keys, SHORT);
        } catch (CliException | KafkaException e) {
            LOG.warn("transaction markers count as writes, because the brokers cannot be queried: {}", e.getMessage());
            return Map.of();
        }
    }

    private Map<TopicPartition, Long> lookUp(
            Collection<TopicPartition> partitions, Function<TopicPartition, OffsetSpec> spec) {
        return cluster.within(OFFSETS).offsets(partitions, spec, IsolationLevel.READ_UNCOMMITTED);
    }

    @Override
    public String clusterId() {
        return cluster.id();
    }

    @Override
    public Map<String, Integer> minInSync(Collection<String> topics) {
        return MinInSync.of(configs(topics));
    }

    @Override
    public Set<String> deniedConfigs() {
        return Set.copyOf(deniedConfigs);
    }

    @Override
    public Map<String, Map<String, String>> configs(Collection<String> topics) {
        return TopicConfigs.read(cluster.within(SHORT), topics, deniedConfigs);
    }

    private static DestinationTopic facts(TopicDescription topic) {
        var leaders = topic.partitions().stream().map(AdminTopics::leader).toList();
        return new DestinationTopic(
                Topics.id(topic.topicId()),
                leaders,
                topic.partitions().stream()
                        .map(one -> new DestinationTopic.Replicas(
                                one.isr().size(), one.replicas().size()))
                        .toList());
    }

    private static int leader(TopicPartitionInfo partition) {
        var leader = partition.leader();
        return leader == null || leader.isEmpty() ? DestinationTopic.NO_LEADER : leader.id();
    }

    @Override
    public void close() {
        cluster.close(Duration.ofSeconds(1));
    }

    @Override
    public Map<Truncation, Obstacle> obstacles(List<Truncation> truncations) {
        return TruncationObstacles.read(cluster, truncations);
    }

    @Override
    public Set<Integer> fencedBrokers() {
        return cluster.fencedBrokers().stream().map(Node::id).collect(Collectors.toSet());
    }
}
