// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.claims;

import static io.kmirrord.it.fixture.AdminAnswers.answer;
import static java.util.Objects.requireNonNull;

import io.kmirrord.it.fixture.Site;
import io.kmirrord.testkit.cluster.KafkaNode;
import io.kmirrord.testkit.process.Poll;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletionException;
import java.util.function.BooleanSupplier;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionInfo;
import org.apache.kafka.common.errors.RetriableException;

/** The replicas of one history's topics on one cluster, as Kafka's metadata and the brokers' disks show them. */
record Brokers(String name, Site site, String topicPrefix) {
    Admin admin() {
        return site.offsets().admin();
    }

    String bootstrapServers() {
        return site.cluster().bootstrapServers();
    }

    /** Waits until each partition has a leader, and no dead broker counts as in sync. */
    Map<TopicPartition, TopicPartitionInfo> partitions() {
        return Poll.some(
                        Patience.RECOVERY,
                        () -> describe().filter(all -> all.values().stream().allMatch(this::isServed)))
                .orElseThrow(() -> new AssertionError(name + " has partitions without a leader: " + describe()));
    }

    private boolean isServed(TopicPartitionInfo info) {
        return info.leader() != null
                && info.leader().id() >= 0
                && info.isr().stream().allMatch(node -> broker(node).isAlive());
    }

    /** Returns nothing if the responding broker does not know a new topic yet. */
    private Optional<Map<TopicPartition, TopicPartitionInfo>> describe() {
        Map<TopicPartition, TopicPartitionInfo> partitions =
                new TreeMap<>(Comparator.comparing(TopicPartition::toString));
        List<String> topics = answer(admin().listTopics().names()).stream()
                .filter(topic -> topic.startsWith(topicPrefix))
                .toList();
        try {
            admin().describeTopics(topics)
                    .allTopicNames()
                    .toCompletionStage()
                    .toCompletableFuture()
                    .join()
                    .forEach((topic, description) -> description
                            .partitions()
                            .forEach(info -> partitions.put(new TopicPartition(topic, info.partition()), info)));
            return Optional.of(partitions);
        } catch (CompletionException e) {
            if (e.getCause() instanceof RetriableException) {
                return Optional.empty();
            }
            throw e;
        }
    }

    KafkaNode broker(Node node) {
        return site.cluster().node(node.id());
    }

    static List<Integer> ids(List<Node> nodes) {
        return nodes.stream().map(Node::id).toList();
    }

    Map<TopicPartition, List<Integer>> assignment() {
        Map<TopicPartition, List<Integer>> assignment = new LinkedHashMap<>();
        partitions().forEach((partition, info) -> assignment.put(partition, ids(info.replicas())));
        return assignment;
    }

    Map<TopicPartition, ReplicaLog> leaderLogs() {
        Map<TopicPartition, ReplicaLog> logs = new LinkedHashMap<>();
        partitions().forEach((partition, info) -> logs.put(partition, ReplicaLog.of(broker(info.leader()), partition)));
        return logs;
    }

    record Replica(String cluster, int broker, TopicPartition partition, ReplicaLog log) {
        @Override
        public String toString() {
            return partition + " on broker " + broker + " of " + cluster;
        }
    }

    List<Replica> inSyncReplicas() {
        List<Replica> replicas = new ArrayList<>();
        partitions()
                .forEach((partition, info) -> info.isr()
                        .forEach(node -> replicas.add(
                                new Replica(name, node.id(), partition, ReplicaLog.of(broker(node), partition)))));
        return replicas;
    }

    /** Returns the highest offset below which the cleaner of an in-sync replica has compacted a partition. */
    long cleanedTo(TopicPartition partition) {
        String prefix = partition.topic() + " " + partition.partition() + " ";
        return requireNonNull(partitions().get(partition)).isr().stream()
                .flatMap(node -> broker(node).logDirs().stream())
                .flatMap(dir -> lines(dir.resolve("cleaner-offset-checkpoint")).stream())
                .filter(line -> line.startsWith(prefix))
                .mapToLong(line -> Long.parseLong(line.substring(prefix.length())))
                .max()
                .orElse(0);
    }

    private static List<String> lines(Path file) {
        try {
            return Files.readAllLines(file);
        } catch (IOException e) {
            throw new UncheckedIOException("Cannot read " + file, e);
        }
    }

    /** Waits for something that Kafka does on its own; the history cannot continue without it. */
    void await(String event, BooleanSupplier condition) {
        if (!Patience.until(Patience.RECOVERY, condition)) {
            throw new AssertionError("Timed out on " + name + " until " + event + ": " + describe());
        }
    }
}
