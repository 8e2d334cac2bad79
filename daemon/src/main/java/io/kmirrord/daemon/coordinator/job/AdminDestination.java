// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.job;

import io.kmirrord.bridge.wire.MarkerQuery;
import io.kmirrord.daemon.controller.DrainReport;
import io.kmirrord.daemon.controller.ProducerIdDrain;
import io.kmirrord.daemon.coordinator.sync.configs.ReplicaViews;
import io.kmirrord.daemon.threads.Calls;
import io.kmirrord.protocol.Endpoint;
import io.kmirrord.statetopic.cluster.AdminBrokers;
import io.kmirrord.statetopic.cluster.Cluster;
import io.kmirrord.statetopic.cluster.ClusterBrokers;
import io.kmirrord.statetopic.cluster.Results;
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
import java.util.concurrent.Future;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.ListOffsetsResult.ListOffsetsResultInfo;
import org.apache.kafka.clients.admin.LogDirDescription;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.QuorumInfo;
import org.apache.kafka.clients.admin.ReplicaInfo;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicCollection;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionInfo;
import org.apache.kafka.common.Uuid;

/**
 * Implements {@link DestinationAccess} with a client and a producer id drain, which the caller owns.
 *
 * @param client the settings of {@code cluster}, for requests to a chosen broker
 * @param plainTopic see {@link io.kmirrord.daemon.coordinator.sync.configs.DestinationConfigs}
 */
public record AdminDestination(Cluster cluster, ProducerIdDrain drain, Map<String, Object> client, String plainTopic)
        implements DestinationAccess {
    /** The longest wait for a partition without a leader. */
    private static final Duration OFFSETS = Duration.ofSeconds(10);

    /** A running voter fetches at least twice a second. */
    private static final long SILENT_MS = 10_000;

    @Override
    public Nodes nodes() {
        Future<QuorumInfo> requested = cluster.admin().describeMetadataQuorum().quorumInfo();
        Collection<Node> nodes = cluster.registeredBrokers();
        QuorumInfo quorum = cluster.await("describing the metadata quorum", requested);
        return new Nodes(
                nodes.stream().collect(Collectors.toMap(Node::id, node -> new Endpoint(node.host(), node.port()))),
                quorum.voters().stream().map(QuorumInfo.ReplicaState::replicaId).collect(Collectors.toSet()),
                Map.of(),
                nodes.stream().filter(Node::isFenced).map(Node::id).collect(Collectors.toSet()),
                silent(quorum));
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
    public DrainReport drainProducerIds(Nodes nodes, long least, Duration within) {
        return Calls.await(() -> drain.drain(nodes.addresses(), least, within));
    }

    @Override
    public Map<UUID, String> topicNames() {
        return cluster.topicsById();
    }

    @Override
    public Described describe(Set<String> names) {
        Results<String, TopicDescription> described = cluster.topics(names);
        Map<String, String> unreadable = new HashMap<>();
        described.failed().forEach((name, problem) -> unreadable.put(name, Problems.text(problem)));
        return new Described(described.map(AdminDestination::topic), unreadable);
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
    public Map<TopicPartition, Long> ends(Set<TopicPartition> partitions) {
        return offsets(partitions, OffsetSpec.latest()).map(ListOffsetsResultInfo::offset);
    }

    @Override
    public Map<TopicPartition, LogFigures> figures(Map<TopicPartition, Integer> leaders) {
        var sizes =
                cluster.admin().describeLogDirs(Set.copyOf(leaders.values())).descriptions();
        List<Results<TopicPartition, ListOffsetsResultInfo>> offsets = Calls.all(List.of(
                () -> offsets(leaders.keySet(), OffsetSpec.earliest()),
                () -> offsets(leaders.keySet(), OffsetSpec.maxTimestamp())));
        // Sizes are only shown to operators, so a broker that does not respond leaves its own unknown.
        Map<Integer, Map<String, LogDirDescription>> dirs =
                cluster.each("describing log directories", sizes).found();
        Map<TopicPartition, LogFigures> figures = new HashMap<>();
        offsets.getFirst().found().forEach((partition, start) -> {
            ListOffsetsResultInfo time = offsets.getLast().found().get(partition);
            figures.put(
                    partition,
                    new LogFigures(
                            start.offset(),
                            time == null ? -1 : time.timestamp(),
                            time == null ? -1 : time.offset(),
                            size(dirs.getOrDefault(leaders.get(partition), Map.of()), partition)));
        });
        return figures;
    }

    @Override
    public Map<TopicPartition, Long> uploadedEnds(Set<TopicPartition> partitions) {
        Map<TopicPartition, Long> ends =
                offsets(partitions, OffsetSpec.latestTiered()).map(last -> last.offset() + 1);
        ends.values().removeIf(end -> end <= 0);
        return ends;
    }

    private static long size(Map<String, LogDirDescription> dirs, TopicPartition partition) {
        return dirs.values().stream()
                .map(dir -> dir.replicaInfos().get(partition))
                .filter(replica -> replica != null && !replica.isFuture())
                .mapToLong(ReplicaInfo::size)
                .findFirst()
                .orElse(-1);
    }

    private Results<TopicPartition, ListOffsetsResultInfo> offsets(Set<TopicPartition> partitions, OffsetSpec spec) {
        return cluster.within(OFFSETS).listOffsets(partitions, _ -> spec, IsolationLevel.READ_UNCOMMITTED);
    }

    @Override
    public int defaultReplicationFactor(int broker) {
        return Integer.parseInt(cluster.brokerConfig(broker, "default.replication.factor"));
    }

    @Override
    public Map<String, ReplicaViews> replicaConfigs(Set<String> names) {
        Described described = describe(names);
        Collection<Node> running = cluster.brokers();
        ReplicaConfigs replicas = new ReplicaConfigs(client, plainTopic);
        Map<String, ReplicaViews> all =
                Calls.detached(() -> replicas.read(described.topics().values(), running));
        described.unreadable().keySet().forEach(name -> all.put(name, ReplicaViews.UNREAD));
        return all;
    }

    @Override
    public ClusterBrokers brokers() {
        return new AdminBrokers(() -> cluster);
    }

    @Override
    public Map<TopicPartition, Boolean> transactional(Set<TopicPartition> partitions, Duration timeout) {
        return new LeaderTransactions(cluster, client).find(partitions, timeout);
    }

    @Override
    public Map<TopicPartition, Boolean> onlyMarkers(Map<TopicPartition, MarkerQuery.Range> ranges) {
        return new LeaderTransactions(cluster, client).onlyMarkers(ranges);
    }

    @Override
    public Map<String, Throwable> createPartitions(Map<String, Integer> totals) {
        // One request for each topic, because the controller limits the metadata records of a request.
        return cluster.each(
                        "adding partitions",
                        totals.keySet(),
                        topic -> cluster.admin()
                                .createPartitions(Map.of(
                                        topic, NewPartitions.increaseTo(Objects.requireNonNull(totals.get(topic)))))
                                .all())
                .failed();
    }

    @Override
    public Future<Void> deleteTopic(UUID id) {
        Uuid topicId = new Uuid(id.getMostSignificantBits(), id.getLeastSignificantBits());
        return cluster.admin()
                .deleteTopics(TopicCollection.ofTopicIds(List.of(topicId)))
                .all();
    }

    @Override
    public void prefer(Map<TopicPartition, List<Integer>> replicas) {
        new Reordering(cluster).prefer(replicas);
    }
}
