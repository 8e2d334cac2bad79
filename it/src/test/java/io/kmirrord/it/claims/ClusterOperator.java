// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.claims;

import static io.kmirrord.it.fixture.AdminAnswers.answer;
import static java.util.Objects.requireNonNull;

import io.kmirrord.it.claims.OutageScenario.Outage;
import io.kmirrord.it.claims.OutageScenario.Topic;
import io.kmirrord.it.claims.OutageScenario.Trouble;
import io.kmirrord.it.fixture.Clients;
import io.kmirrord.testkit.cluster.KafkaNode;
import io.kmirrord.testkit.cluster.NewTopics;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntPredicate;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.ListOffsetsResult;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.ElectionType;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionInfo;
import org.apache.kafka.common.TopicPartitionReplica;
import org.apache.kafka.common.config.ConfigResource;
import org.jspecify.annotations.Nullable;

/** Starts and repairs the outage of one cluster. Two brokers stay intact, so Kafka keeps accepting writes. Not thread-safe. */
final class ClusterOperator {
    /** The free space above the floor on a full disk. */
    static final long HEADROOM_BYTES = 2 << 20;

    private final OutageScenario scenario;
    private final Outage outage;
    private final Brokers cluster;
    private final History history;
    private Map<TopicPartition, List<Integer>> assignment = Map.of();
    private @Nullable KafkaNode affected;
    private boolean ongoing;

    ClusterOperator(OutageScenario scenario, Outage outage, Brokers cluster, History history) {
        this.scenario = scenario;
        this.outage = outage;
        this.cluster = cluster;
        this.history = history;
    }

    Brokers cluster() {
        return cluster;
    }

    boolean startsBefore(int move) {
        return outage.onset() == move;
    }

    boolean has(Trouble trouble) {
        return ongoing && outage.trouble() == trouble;
    }

    KafkaNode broker() {
        return requireNonNull(affected, "the outage has not started");
    }

    /** Returns the log directory that fills or fails. The other one has the metadata log, without which a broker exits. */
    Path disk() {
        return broker().logDirs().get(1);
    }

    /** Returns once Kafka has reacted to the outage. */
    void start(Traffic traffic, boolean active) {
        cluster.await("all replicas are in sync", () -> outOfSync().isEmpty());
        assignment = cluster.assignment();
        TopicPartitionInfo state = requireNonNull(cluster.partitions().get(scenario.first(Topic.STATE)));
        affected = cluster.broker(state.replicas().stream()
                .filter(node -> (node.id() == state.leader().id()) == outage.onLeader())
                .findFirst()
                .orElseThrow());
        ongoing = true;
        history.add("%s on broker %d of %s, with replicas %s"
                .formatted(outage.trouble(), broker().id(), cluster.name(), assignment));
        switch (outage.trouble()) {
            case BROKER_KILLED -> {
                if (active) {
                    history.add(
                            "only the dead broker has " + traffic.killAheadOfFollowers(cluster, broker()) + " records");
                } else {
                    broker().kill();
                }
            }
            case BROKER_STOPPED -> broker().stop();
            case DAEMON_KILLED -> cluster.site().daemons().beside(broker().id()).kill();
            case REASSIGNMENT -> startReassignment();
            case FULL_DISK -> {
                moveToDisk(scenario.first(Topic.EVENTS));
                Volume.fill(disk(), HEADROOM_BYTES);
            }
            case FAILED_LOG_DIR -> failDisk();
        }
        history.add("out of sync on " + cluster.name() + ": " + outOfSync());
    }

    /** Ends the outage, if it is still active; does not wait for a process to start or for its replicas. */
    void repair() {
        if (!ongoing) {
            return;
        }
        history.add("repairing %s on %s; out of sync: %s".formatted(outage.trouble(), cluster.name(), outOfSync()));
        ongoing = false;
        switch (outage.trouble()) {
            case BROKER_KILLED, BROKER_STOPPED -> broker().launch();
            case DAEMON_KILLED -> cluster.site().daemons().start();
            case REASSIGNMENT -> throttle(AlterConfigOp.OpType.DELETE);
            case FULL_DISK -> Volume.free(disk());
            case FAILED_LOG_DIR -> {
                broker().stop();
                cluster.await("the log directory is repaired", obstacle().toFile()::delete);
                broker().launch();
            }
        }
    }

    /** Returns the partitions with a replica that is not in sync. */
    List<TopicPartition> outOfSync() {
        return cluster.partitions().entrySet().stream()
                .filter(entry -> entry.getValue().isr().size()
                        < entry.getValue().replicas().size())
                .map(Map.Entry::getKey)
                .toList();
    }

    /** Returns the replicas of the partitions that had others, or another order, before the outage. */
    Map<TopicPartition, List<Integer>> reordered() {
        Map<TopicPartition, List<Integer>> changed = cluster.assignment();
        changed.entrySet()
                .removeIf(entry -> entry.getValue().equals(assignment.getOrDefault(entry.getKey(), entry.getValue())));
        return changed;
    }

    /** Does what Kafka does every five minutes, so that the repaired broker leads again. */
    void electPreferredLeaders() {
        cluster.await("the preferred replicas lead", () -> {
            answer(cluster.admin()
                    .electLeaders(ElectionType.PREFERRED, cluster.partitions().keySet())
                    .partitions());
            return cluster.partitions().values().stream()
                    .allMatch(
                            info -> info.leader().id() == info.replicas().get(0).id());
        });
    }

    private void startReassignment() {
        reassign(id -> id != broker().id());
        cluster.await(
                "the replicas are removed",
                () -> cluster.assignment().values().stream().allMatch(ids -> ids.size() == 2));
        // Kafka throttles only after the quota is exceeded, and the first fetch would complete these small partitions.
        NewTopics.create(
                cluster.admin(),
                Patience.RECOVERY,
                new NewTopic(ballast(), Map.of(0, List.of(broker().id() % 3 + 1, broker().id()))));
        try (Producer<String, String> producer = Clients.plain(cluster.bootstrapServers(), "all")) {
            answer(producer.send(new ProducerRecord<>(ballast(), "a follower without lag is not throttled")));
            throttle(AlterConfigOp.OpType.SET);
            answer(producer.send(new ProducerRecord<>(ballast(), " ".repeat(Traffic.LARGE_BYTES))));
        }
        reassign(id -> true);
    }

    private String ballast() {
        return "ballast-" + scenario.mirror();
    }

    private void reassign(IntPredicate kept) {
        Map<TopicPartition, Optional<NewPartitionReassignment>> targets = new HashMap<>();
        assignment.forEach((partition, ids) -> targets.put(
                partition,
                Optional.of(new NewPartitionReassignment(
                        ids.stream().filter(kept::test).toList()))));
        answer(cluster.admin().alterPartitionReassignments(targets).all());
        Testbed.awaitMetadata(cluster.site());
    }

    private void throttle(AlterConfigOp.OpType operation) {
        Map<ConfigResource, Collection<AlterConfigOp>> changes = new HashMap<>();
        changes.put(
                new ConfigResource(ConfigResource.Type.BROKER, Integer.toString(broker().id())),
                List.of(new AlterConfigOp(new ConfigEntry("follower.replication.throttled.rate", "1"), operation)));
        Stream.concat(Stream.of(ballast()), assignment.keySet().stream().map(TopicPartition::topic))
                .forEach(topic -> changes.put(
                        new ConfigResource(ConfigResource.Type.TOPIC, topic),
                        List.of(new AlterConfigOp(
                                new ConfigEntry("follower.replication.throttled.replicas", "*"), operation))));
        answer(cluster.admin().incrementalAlterConfigs(changes).all());
        Testbed.awaitMetadata(cluster.site());
    }

    private void moveToDisk(TopicPartition partition) {
        TopicPartitionReplica replica =
                new TopicPartitionReplica(partition.topic(), partition.partition(), broker().id());
        answer(cluster.admin()
                .alterReplicaLogDirs(Map.of(replica, disk().toString()))
                .all());
        cluster.await(replica + " is in " + disk(), () -> isOnDisk(partition));
    }

    boolean isOnDisk(TopicPartition partition) {
        return Files.isDirectory(disk().resolve(partition.toString()));
    }

    private void failDisk() {
        TopicPartition followed = new TopicPartition(ballast(), 0);
        int id = broker().id();
        NewTopics.create(
                cluster.admin(),
                Patience.RECOVERY,
                new NewTopic(ballast(), Map.of(0, List.of(id % 3 + 1, (id + 1) % 3 + 1, id))));
        Testbed.awaitMetadata(cluster.site());
        moveToDisk(followed);
        moveToDisk(scenario.first(Topic.STATE));
        cluster.await("the log directory is damaged", obstacle().toFile()::mkdir);
        List<TopicPartition> offline =
                assignment.keySet().stream().filter(this::isOnDisk).toList();
        cluster.await(offline + " are offline in " + disk(), () -> outOfSync().containsAll(offline));
        history.add("the log directory is offline");
        awaitCommit(followed);
    }

    /**
     * A leader expects a running broker's replica back in the ISR for {@code replica.lag.time.max.ms}, and holds the high watermark for
     * it. Until then Kafka acknowledges no {@code acks=all} write, so I23 does not apply. Only a further write ends that wait.
     */
    private void awaitCommit(TopicPartition empty) {
        try (Producer<String, String> producer = Clients.plain(cluster.bootstrapServers(), "1")) {
            cluster.await("Kafka commits records in " + empty, () -> {
                answer(producer.send(new ProducerRecord<>(empty.topic(), "probe")));
                ListOffsetsResult ends = cluster.admin().listOffsets(Map.of(empty, OffsetSpec.latest()));
                return answer(ends.partitionResult(empty)).offset() > 0;
            });
        }
    }

    /** A directory of this name fails the next checkpoint of the high watermarks, and Kafka takes the log directory offline. */
    private Path obstacle() {
        return disk().resolve("replication-offset-checkpoint.tmp");
    }
}
