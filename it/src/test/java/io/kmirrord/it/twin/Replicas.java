// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.twin;

import static io.kmirrord.it.fixture.AdminAnswers.answer;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.testkit.cluster.KafkaCluster;
import io.kmirrord.testkit.cluster.KafkaNode;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.ElectionType;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionInfo;
import org.apache.kafka.common.TopicPartitionReplica;
import org.apache.kafka.common.config.ConfigResource;

/** Administers the twins' partitions. All have the same replicas and leader, so that each operation affects them alike. Not thread-safe. */
final class Replicas implements AutoCloseable {
    private final KafkaCluster cluster;
    private final List<String> topics;
    private final List<Integer> order = new ArrayList<>(List.of(1, 2, 3));
    private int partitionCount = Moves.PARTITIONS;
    private Admin admin;

    Replicas(KafkaCluster cluster, List<String> topics) {
        this.cluster = cluster;
        this.topics = topics;
        this.admin = cluster.admin();
    }

    Admin admin() {
        return admin;
    }

    List<TopicPartition> partitions() {
        return topics.stream()
                .flatMap(
                        topic -> IntStream.range(0, partitionCount).mapToObj(index -> new TopicPartition(topic, index)))
                .toList();
    }

    List<TopicPartition> partitions(boolean compacted) {
        return partitions().stream()
                .filter(partition -> Kind.isCompacted(partition.topic()) == compacted)
                .toList();
    }

    KafkaNode leader() {
        return cluster.node(order.get(0));
    }

    void addPartition() {
        NewPartitions added = NewPartitions.increaseTo(++partitionCount, List.of(List.copyOf(order)));
        answer(admin.createPartitions(topics.stream().collect(Collectors.toMap(topic -> topic, topic -> added)))
                .all());
        settle();
    }

    void electNext() {
        elect(cluster.node(order.get(1)));
    }

    void elect(KafkaNode broker) {
        Collections.rotate(order, -order.indexOf(broker.id()));
        reassign();
        settle();
    }

    /** Ends a broker's process, and waits until the others serve its partitions. */
    void stop(KafkaNode broker, boolean kill) {
        end(broker, kill);
        Waits.await(broker + " is fenced")
                .until(() -> !ids(answer(admin.describeCluster().nodes())).contains(broker.id()));
        elect(leader().isAlive() ? leader() : cluster.node(order.get(1)));
    }

    void end(KafkaNode broker, boolean kill) {
        if (kill) {
            broker.kill();
        } else {
            broker.stop();
        }
        // An Admin client caches leaders, and waits for one that has left the cluster.
        admin.close(Duration.ZERO);
        admin = cluster.admin();
    }

    void remove(KafkaNode broker) {
        order.removeIf(id -> id == broker.id());
        reassign();
        settle();
        Waits.await(broker + " has deleted its replicas")
                .until(() -> partitions().stream()
                        .allMatch(partition ->
                                ReplicaFiles.logDir(broker, partition).isEmpty()));
    }

    /** Starts the reassignment, and does not wait. */
    void add(KafkaNode broker) {
        order.add(broker.id());
        reassign();
    }

    private void reassign() {
        answer(admin.alterPartitionReassignments(
                        Twins.each(partitions(), partition -> Optional.of(new NewPartitionReassignment(order))))
                .all());
    }

    void moveToOtherLogDir(KafkaNode broker) {
        Map<TopicPartition, Path> targets = Twins.each(
                partitions(),
                partition -> broker.logDirs()
                        .get(1
                                - broker.logDirs()
                                        .indexOf(ReplicaFiles.logDir(broker, partition)
                                                .orElseThrow())));
        Map<TopicPartitionReplica, String> request = new HashMap<>();
        targets.forEach((partition, dir) -> request.put(
                new TopicPartitionReplica(partition.topic(), partition.partition(), broker.id()), dir.toString()));
        answer(admin.alterReplicaLogDirs(request).all());
        Waits.await("the replicas of " + broker + " have moved")
                .untilAsserted(
                        () -> targets.forEach((partition, dir) -> assertThat(ReplicaFiles.logDir(broker, partition))
                                .as("%s", partition)
                                .contains(dir)));
    }

    /** Sets or deletes a config of the compacted topics, or of the others. */
    void configure(boolean compacted, AlterConfigOp.OpType type, String key, String value) {
        configure(
                topics.stream()
                        .filter(topic -> Kind.isCompacted(topic) == compacted)
                        .map(topic -> new ConfigResource(ConfigResource.Type.TOPIC, topic))
                        .toList(),
                type,
                key,
                value);
    }

    private void configure(List<ConfigResource> resources, AlterConfigOp.OpType type, String key, String value) {
        Map<ConfigResource, Collection<AlterConfigOp>> changes = new HashMap<>();
        resources.forEach(resource ->
                changes.put(resource, List.of(new AlterConfigOp(new ConfigEntry(key, value), type))));
        answer(admin.incrementalAlterConfigs(changes).all());
    }

    /** Limits a broker's new replicas of the uncompacted topics to one fetch per quota window, or ends the limit. */
    void throttle(KafkaNode broker, AlterConfigOp.OpType type) {
        String rate = "follower.replication.throttled.rate";
        ConfigResource resource = new ConfigResource(ConfigResource.Type.BROKER, Integer.toString(broker.id()));
        configure(false, type, "follower.replication.throttled.replicas", "*");
        configure(List.of(resource), type, rate, "1");
        Waits.await(broker + " knows its throttle").until(() -> {
            ConfigEntry entry = requireNonNull(
                            answer(admin.describeConfigs(List.of(resource)).all())
                                    .get(resource))
                    .get(rate);
            return (entry != null && entry.source() == ConfigEntry.ConfigSource.DYNAMIC_BROKER_CONFIG)
                    == (type == AlterConfigOp.OpType.SET);
        });
    }

    /** Waits until the preferred replica leads, and exactly the running replicas are in sync. */
    void settle() {
        Set<Integer> running =
                order.stream().filter(id -> cluster.node(id).isAlive()).collect(Collectors.toSet());
        Placement expected = new Placement(order.get(0), order, running);
        Waits.await("all partitions have " + expected).untilAsserted(() -> {
            Map<TopicPartition, Placement> others = placements();
            assertThat(others).containsOnlyKeys(partitions());
            others.values().removeIf(expected::equals);
            if (others.values().stream().anyMatch(placement -> placement.leader() != expected.leader())) {
                answer(admin.electLeaders(ElectionType.PREFERRED, Set.copyOf(others.keySet()))
                        .partitions());
            }
            assertThat(others).isEmpty();
        });
    }

    private record Placement(int leader, List<Integer> replicas, Set<Integer> isr) {}

    private Map<TopicPartition, Placement> placements() {
        Map<TopicPartition, Placement> placements = new TreeMap<>(Comparator.comparing(TopicPartition::toString));
        for (TopicDescription topic :
                answer(admin.describeTopics(topics).allTopicNames()).values()) {
            for (TopicPartitionInfo info : topic.partitions()) {
                placements.put(
                        new TopicPartition(topic.name(), info.partition()),
                        new Placement(
                                info.leader() == null ? -1 : info.leader().id(),
                                ids(info.replicas()),
                                Set.copyOf(ids(info.isr()))));
            }
        }
        return placements;
    }

    private static List<Integer> ids(Collection<Node> nodes) {
        return nodes.stream().map(Node::id).toList();
    }

    @Override
    public void close() {
        admin.close(Duration.ZERO);
    }
}
