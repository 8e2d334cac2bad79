// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.job;

import io.kmirrord.daemon.controller.DrainReport;
import io.kmirrord.daemon.controller.ProducerIdDrain;
import io.kmirrord.daemon.sync.configs.ReplicaViews;
import io.kmirrord.protocol.Endpoint;
import io.kmirrord.statetopic.kafka.AdminBrokers;
import io.kmirrord.statetopic.kafka.Answers;
import io.kmirrord.statetopic.kafka.ClusterBrokers;
import io.kmirrord.statetopic.kafka.Problems;
import io.kmirrord.statetopic.kafka.Topics;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.DescribeClusterOptions;
import org.apache.kafka.clients.admin.DescribeTopicsOptions;
import org.apache.kafka.clients.admin.ListOffsetsOptions;
import org.apache.kafka.clients.admin.ListOffsetsResult;
import org.apache.kafka.clients.admin.ListOffsetsResult.ListOffsetsResultInfo;
import org.apache.kafka.clients.admin.LogDirDescription;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.QuorumInfo;
import org.apache.kafka.clients.admin.ReplicaInfo;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicCollection;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionInfo;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.config.ConfigResource;

/**
 * Implements {@link DestinationAccess} with an Admin client and a producer id drain, which the caller owns. Thread-safe; futures complete
 * on their threads.
 */
public record AdminDestination(
        Admin admin, ProducerIdDrain drain, LeaderTransactions transactions, ReplicaConfigs replicas)
        implements DestinationAccess {
    /** The longest wait for a partition without a leader. */
    private static final int OFFSETS_MS = 10_000;

    /** A running voter fetches at least twice a second. */
    private static final long SILENT_MS = 10_000;

    @Override
    public CompletableFuture<Nodes> nodes() {
        CompletableFuture<Collection<Node>> brokers =
                Answers.future(admin.describeCluster(new DescribeClusterOptions().includeFencedBrokers(true))
                        .nodes());
        return brokers.thenCombine(
                Answers.future(admin.describeMetadataQuorum().quorumInfo()),
                (nodes, quorum) -> new Nodes(
                        nodes.stream()
                                .collect(Collectors.toMap(Node::id, node -> new Endpoint(node.host(), node.port()))),
                        quorum.voters().stream()
                                .map(QuorumInfo.ReplicaState::replicaId)
                                .collect(Collectors.toSet()),
                        Map.of(),
                        nodes.stream().filter(Node::isFenced).map(Node::id).collect(Collectors.toSet()),
                        silent(quorum)));
    }

    /** The leader reports the current time as its own last fetch, so all timestamps come from one clock. */
    private static Set<Integer> silent(QuorumInfo quorum) {
        long nowMs = quorum.voters().stream()
                .mapToLong(voter -> voter.lastFetchTimestamp().orElse(0))
                .max()
                .orElse(0);
        return quorum.voters().stream()
                .filter(voter -> nowMs - voter.lastFetchTimestamp().orElse(0) > SILENT_MS)
                .map(QuorumInfo.ReplicaState::replicaId)
                .collect(Collectors.toSet());
    }

    @Override
    public CompletableFuture<DrainReport> drainProducerIds(Nodes nodes, long least, Duration within) {
        return drain.drain(nodes.addresses(), least, within);
    }

    @Override
    public CompletableFuture<Map<UUID, String>> topicNames() {
        return Answers.future(admin.listTopics().listings()).thenApply(listings -> {
            Map<UUID, String> names = new HashMap<>();
            listings.forEach(listing -> names.put(Topics.id(listing.topicId()), listing.name()));
            return names;
        });
    }

    @Override
    public CompletableFuture<Described> describe(Set<String> names) {
        if (names.isEmpty()) {
            return CompletableFuture.completedFuture(new Described(Map.of(), Map.of()));
        }
        return Topics.describeEach(admin, names, new DescribeTopicsOptions()).thenApply(answer -> {
            Map<String, Topic> topics = new HashMap<>();
            answer.found().forEach((name, reported) -> topics.put(name, topic(reported)));
            Map<String, String> unreadable = new HashMap<>();
            answer.failed().forEach((name, problem) -> unreadable.put(name, Problems.text(problem)));
            return new Described(topics, unreadable);
        });
    }

    private static Topic topic(TopicDescription reported) {
        List<Partition> partitions =
                reported.partitions().stream().map(AdminDestination::partition).toList();
        return new Topic(reported.name(), Topics.id(reported.topicId()), partitions);
    }

    private static Partition partition(TopicPartitionInfo reported) {
        Node leader = reported.leader();
        return new Partition(
                reported.partition(),
                leader == null ? -1 : leader.id(),
                reported.replicas().stream().map(Node::id).toList(),
                reported.isr().stream().map(Node::id).toList());
    }

    @Override
    public CompletableFuture<Map<TopicPartition, Long>> ends(Set<TopicPartition> partitions) {
        return offsets(partitions, OffsetSpec.latest()).thenApply(found -> {
            Map<TopicPartition, Long> ends = new HashMap<>();
            found.forEach((partition, answer) -> ends.put(partition, answer.offset()));
            return ends;
        });
    }

    @Override
    public CompletableFuture<Map<TopicPartition, LogFigures>> figures(Map<TopicPartition, Integer> leaders) {
        Map<Integer, Map<String, LogDirDescription>> dirs = new ConcurrentHashMap<>();
        // Sizes are only shown to operators, so a broker that does not respond leaves its own unknown.
        CompletableFuture<Void> sizes = CompletableFuture.allOf(
                admin.describeLogDirs(Set.copyOf(leaders.values())).descriptions().entrySet().stream()
                        .map(broker -> Answers.future(broker.getValue())
                                .handle((found, _) -> found == null ? null : dirs.put(broker.getKey(), found)))
                        .toArray(CompletableFuture[]::new));
        CompletableFuture<Map<TopicPartition, ListOffsetsResultInfo>> newest =
                offsets(leaders.keySet(), OffsetSpec.maxTimestamp());
        CompletableFuture<Map<TopicPartition, ListOffsetsResultInfo>> starts =
                offsets(leaders.keySet(), OffsetSpec.earliest());
        return CompletableFuture.allOf(starts, newest, sizes).thenApply(all -> {
            Map<TopicPartition, LogFigures> figures = new HashMap<>();
            starts.join().forEach((partition, start) -> {
                ListOffsetsResultInfo time = newest.join().get(partition);
                figures.put(
                        partition,
                        new LogFigures(
                                start.offset(),
                                time == null ? -1 : time.timestamp(),
                                time == null ? -1 : time.offset(),
                                size(dirs.getOrDefault(leaders.get(partition), Map.of()), partition)));
            });
            return figures;
        });
    }

    @Override
    public CompletableFuture<Map<TopicPartition, Long>> uploadedEnds(Set<TopicPartition> partitions) {
        return offsets(partitions, OffsetSpec.latestTiered())
                .thenApply(found -> found.entrySet().stream()
                        .filter(last -> last.getValue().offset() >= 0)
                        .collect(Collectors.toMap(
                                Map.Entry::getKey, last -> last.getValue().offset() + 1)));
    }

    private static long size(Map<String, LogDirDescription> dirs, TopicPartition partition) {
        return dirs.values().stream()
                .map(dir -> dir.replicaInfos().get(partition))
                .filter(replica -> replica != null && !replica.isFuture())
                .mapToLong(ReplicaInfo::size)
                .findFirst()
                .orElse(-1);
    }

    private CompletableFuture<Map<TopicPartition, ListOffsetsResultInfo>> offsets(
            Set<TopicPartition> partitions, OffsetSpec spec) {
        Map<TopicPartition, OffsetSpec> requested = new HashMap<>();
        partitions.forEach(partition -> requested.put(partition, spec));
        ListOffsetsResult answers = admin.listOffsets(requested, new ListOffsetsOptions().timeoutMs(OFFSETS_MS));
        Map<TopicPartition, ListOffsetsResultInfo> found = new ConcurrentHashMap<>();
        return CompletableFuture.allOf(partitions.stream()
                        .map(partition -> Answers.future(answers.partitionResult(partition))
                                .handle((answer, problem) -> answer == null ? null : found.put(partition, answer)))
                        .toArray(CompletableFuture[]::new))
                .thenApply(all -> found);
    }

    @Override
    public CompletableFuture<Integer> defaultReplicationFactor(int broker) {
        ConfigResource resource = new ConfigResource(ConfigResource.Type.BROKER, Integer.toString(broker));
        return Answers.future(admin.describeConfigs(List.of(resource)).all())
                .thenApply(configs -> Integer.valueOf(Objects.requireNonNull(configs.get(resource))
                        .get("default.replication.factor")
                        .value()));
    }

    @Override
    public CompletableFuture<Map<String, ReplicaViews>> replicaConfigs(Set<String> names) {
        return describe(names)
                .thenCompose(described -> replicas.read(described.topics().values())
                        .thenApply(read -> {
                            Map<String, ReplicaViews> all = new HashMap<>(read);
                            described.unreadable().keySet().forEach(name -> all.put(name, ReplicaViews.UNREAD));
                            return all;
                        }));
    }

    @Override
    public ClusterBrokers brokers() {
        return new AdminBrokers(() -> CompletableFuture.completedFuture(admin));
    }

    @Override
    public CompletableFuture<Map<TopicPartition, Boolean>> transactional(
            Set<TopicPartition> partitions, Duration timeout) {
        return transactions.find(partitions, timeout);
    }

    @Override
    public CompletableFuture<Void> createPartitions(String topic, int total) {
        return Answers.future(admin.createPartitions(Map.of(topic, NewPartitions.increaseTo(total)))
                .all());
    }

    @Override
    public CompletableFuture<Void> deleteTopic(UUID id) {
        Uuid topicId = new Uuid(id.getMostSignificantBits(), id.getLeastSignificantBits());
        return Answers.future(
                admin.deleteTopics(TopicCollection.ofTopicIds(List.of(topicId))).all());
    }

    @Override
    public CompletableFuture<Void> prefer(Map<TopicPartition, List<Integer>> replicas) {
        return new Reordering(admin).prefer(replicas);
    }
}
