// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.cluster;

import io.kmirrord.bridge.truncation.Obstacle;
import io.kmirrord.bridge.truncation.Truncation;
import io.kmirrord.cli.io.CliException;
import io.kmirrord.cli.io.ExitCode;
import io.kmirrord.statetopic.StateTopicConfig;
import io.kmirrord.statetopic.kafka.Problems;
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
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.apache.kafka.clients.admin.DescribeClusterOptions;
import org.apache.kafka.clients.admin.DescribeTopicsOptions;
import org.apache.kafka.clients.admin.ListConsumerGroupOffsetsOptions;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionInfo;
import org.apache.kafka.common.errors.AuthorizationException;
import org.apache.kafka.common.errors.GroupIdNotFoundException;
import org.apache.kafka.common.errors.UnsupportedVersionException;

/** {@link TopicLookup} over Kafka's Admin client. */
final class AdminTopics implements TopicLookup {
    private static final int REQUEST_TIMEOUT_MS = 10_000;

    /** Short, because explain must also work while group coordinators are down. */
    private static final int GROUP_TIMEOUT_MS = 5_000;

    private final Admin admin;
    private final Duration limit;
    private final Set<String> deniedConfigs = ConcurrentHashMap.newKeySet();

    /** @throws io.kmirrord.cli.io.CliException BAD_CLIENT_CONFIG; LOGIN_REFUSED or UNREACHABLE for a token endpoint or KDC */
    AdminTopics(StateTopicConfig config) {
        var properties = new HashMap<String, Object>(config.clientProperties());
        // A switchover recognizes the client by this id, and does not move it with the applications.
        properties.putIfAbsent(AdminClientConfig.CLIENT_ID_CONFIG, "kmirrord-mirrorctl");
        var timeoutMs = (int) config.timeout().toMillis();
        // Sets both, because Kafka rejects an API timeout below the request timeout, which the operator's file may set.
        properties.put(AdminClientConfig.DEFAULT_API_TIMEOUT_MS_CONFIG, timeoutMs);
        properties.put(AdminClientConfig.REQUEST_TIMEOUT_MS_CONFIG, Math.min(timeoutMs, REQUEST_TIMEOUT_MS));
        try {
            admin = RoutedClients.admin(properties);
        } catch (KafkaException e) {
            throw ClientErrors.of(e);
        }
        limit = config.timeout().plusSeconds(5);
    }

    Admin admin() {
        return admin;
    }

    @Override
    public Map<String, DestinationTopic> describe(Collection<String> topics) {
        var found = new TreeMap<String, DestinationTopic>();
        var described = CommandWaits.await(
                Topics.describeEach(admin, topics, new DescribeTopicsOptions()), limit, "describing topics");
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
        return CommandWaits.await(admin.describeCluster().nodes(), limit, "listing brokers").stream()
                .map(Node::id)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    @Override
    public Map<TopicPartition, Long> openTransactions(Collection<TopicPartition> partitions) {
        return UnstablePartitions.find(admin, partitions);
    }

    @Override
    public Optional<Set<TopicPartition>> committedPartitions(String group) {
        ListConsumerGroupOffsetsOptions options = new ListConsumerGroupOffsetsOptions().timeoutMs(GROUP_TIMEOUT_MS);
        try {
            return Optional.of(
                    admin
                            .listConsumerGroupOffsets(group, options)
                            .partitionsToOffsetAndMetadata()
                            .get()
                            .entrySet()
                            .stream()
                            .filter(entry -> entry.getValue() != null)
                            .map(Map.Entry::getKey)
                            .collect(Collectors.toSet()));
        } catch (ExecutionException e) {
            return e.getCause() instanceof GroupIdNotFoundException ? Optional.of(Set.of()) : Optional.empty();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new CliException(ExitCode.INTERNAL, "interrupted while reading the offsets of group " + group, e);
        }
    }

    @Override
    public Optional<Set<String>> liveGroups(Set<String> topics) {
        return LiveGroups.of(admin, topics);
    }

    @Override
    public boolean listsEveryGroup() {
        return LiveGroups.areAllListed(admin);
    }

    @Override
    public Map<TopicPartition, Long> ends(Collection<TopicPartition> partitions) {
        return UnstablePartitions.ends(admin, partitions);
    }

    @Override
    public Map<TopicPartition, Long> starts(Collection<TopicPartition> partitions) {
        return LogOffsets.list(admin, partitions, partition -> OffsetSpec.earliest());
    }

    @Override
    public Map<TopicPartition, Long> sizes(Map<TopicPartition, Integer> brokers) {
        return LogSizes.read(admin, brokers);
    }

    @Override
    public Map<TopicPartition, Long> uploadedEnds(Collection<TopicPartition> partitions) {
        Map<TopicPartition, Long> ends = LogOffsets.list(admin, partitions, partition -> OffsetSpec.latestTiered());
        ends.values().removeIf(last -> last < 0);
        ends.replaceAll((partition, last) -> last + 1);
        return ends;
    }

    @Override
    public Map<TopicPartition, LogOffsets> offsets(Map<TopicPartition, Long> sinceMs) {
        return LogOffsets.read(admin, sinceMs);
    }

    @Override
    public String clusterId() {
        return CommandWaits.await(admin.describeCluster().clusterId(), limit, "reading the cluster id");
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
        return TopicConfigs.read(admin, topics, deniedConfigs);
    }

    @Override
    public Map<String, Map<String, String>> ownConfigs(Collection<String> topics) {
        return TopicConfigs.own(admin, topics, deniedConfigs);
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
        admin.close(Duration.ofSeconds(1));
    }

    @Override
    public Map<Truncation, Obstacle> obstacles(List<Truncation> truncations) {
        return TruncationObstacles.read(admin, truncations);
    }

    @Override
    public Set<Integer> fencedBrokers() {
        CompletableFuture<Collection<Node>> all = admin.describeCluster(
                        new DescribeClusterOptions().includeFencedBrokers(true))
                .nodes()
                .toCompletionStage()
                .toCompletableFuture()
                .exceptionallyCompose(failure -> Problems.unwrap(failure) instanceof UnsupportedVersionException
                        ? CompletableFuture.completedFuture(List.of())
                        : CompletableFuture.failedFuture(failure));
        return CommandWaits.await(all, limit, "listing brokers").stream()
                .filter(Node::isFenced)
                .map(Node::id)
                .collect(Collectors.toSet());
    }
}
