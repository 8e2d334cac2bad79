// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.lab.bench;

import io.kmirrord.testkit.cluster.KafkaCluster;
import io.kmirrord.testkit.cluster.KafkaNode;
import io.kmirrord.testkit.process.Poll;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.common.ElectionType;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;

/** The topics of a cluster. Thread-safe. */
final class Topics implements AutoCloseable {
    private static final Duration SOON = Duration.ofMinutes(5);

    private final Admin admin;
    private final List<Integer> allBrokers;

    Topics(KafkaCluster cluster) {
        admin = cluster.admin();
        allBrokers = cluster.brokers().stream().map(KafkaNode::id).toList();
    }

    /** Creates a topic whose partitions all have one replica, on the same broker. */
    Topic create(String name, int partitions, int broker) {
        return create(name, partitions, List.of(broker));
    }

    /** Creates a topic whose partitions all have their replicas on the same brokers. */
    Topic create(String name, int partitions, List<Integer> brokers) {
        return create(name, partitions, partition -> brokers);
    }

    private Topic create(String name, int partitions, Function<Integer, List<Integer>> brokers) {
        Map<Integer, List<Integer>> replicas =
                IntStream.range(0, partitions).boxed().collect(Collectors.toMap(partition -> partition, brokers));
        result(admin.createTopics(List.of(new NewTopic(name, replicas))).all());
        await(name + " is served", () -> records(name, partitions) == 0);
        return new Topic(name, partitions, 0, 0);
    }

    /** Creates a topic whose partitions are led by all brokers in turn. */
    Topic spread(String name, int partitions, int replicas) {
        return create(
                name, partitions, partition -> Run.inTurn(allBrokers, partition).subList(0, replicas));
    }

    /** Waits until every replica of a topic is in sync. */
    void awaitInSync(String name) {
        await(
                "all replicas of " + name + " are in sync",
                () -> result(admin.describeTopics(List.of(name)).allTopicNames()).values().stream()
                        .flatMap(topic -> topic.partitions().stream())
                        .allMatch(partition ->
                                partition.isr().size() == partition.replicas().size()));
    }

    /** Deletes topics by name, and waits until the deletion is complete. */
    void delete(Predicate<String> names) {
        try {
            result(admin.deleteTopics(matching(names)).all());
        } catch (CompletionException e) {
            // A retried request finds the topic deleted.
            if (!(e.getCause() instanceof UnknownTopicOrPartitionException)) {
                throw e;
            }
        }
        await("topics are removed", () -> matching(names).isEmpty());
    }

    /** Lets the first of the given replicas lead all partitions of a topic. */
    void lead(Topic topic, List<Integer> brokers) {
        move(topic, brokers);
        await("broker " + brokers.getFirst() + " leads " + topic.name(), Duration.ofSeconds(1), () -> {
            result(admin.electLeaders(ElectionType.PREFERRED, null).partitions());
            return result(admin.describeTopics(List.of(topic.name())).allTopicNames()).values().stream()
                    .flatMap(described -> described.partitions().stream())
                    .allMatch(partition ->
                            partition.leader() != null && partition.leader().id() == brokers.getFirst());
        });
    }

    private List<String> matching(Predicate<String> names) {
        return result(admin.listTopics().names()).stream().filter(names).toList();
    }

    /** Returns the number of records in a topic, or -1 while one of its partitions does not exist. */
    long records(String name, int partitions) {
        Map<TopicPartition, OffsetSpec> ends = IntStream.range(0, partitions)
                .mapToObj(partition -> new TopicPartition(name, partition))
                .collect(Collectors.toMap(partition -> partition, partition -> OffsetSpec.latest()));
        return admin.listOffsets(ends)
                .all()
                .toCompletionStage()
                .handle((offsets, error) -> error != null
                        ? -1L
                        : offsets.values().stream()
                                .mapToLong(offset -> offset.offset())
                                .sum())
                .toCompletableFuture()
                .join();
    }

    /** Returns the size of the logs of a topic on these brokers together. */
    long bytes(String name, List<Integer> brokers) {
        return logBytes(name, brokers).sum();
    }

    /** Returns the size of each log of a topic on these brokers. */
    LongStream logBytes(String name, List<Integer> brokers) {
        return result(admin.describeLogDirs(brokers).allDescriptions()).values().stream()
                .flatMap(folders -> folders.values().stream())
                .flatMap(folder -> folder.replicaInfos().entrySet().stream())
                .filter(replica -> replica.getKey().topic().equals(name))
                .mapToLong(replica -> replica.getValue().size());
    }

    /**
     * Reassigns all partitions of a topic once no reassignment of them is in progress. Otherwise Kafka would not remove the data replicated
     * so far.
     */
    void move(Topic topic, List<Integer> brokers) {
        Map<TopicPartition, Optional<NewPartitionReassignment>> moves = new HashMap<>();
        for (var partition = 0; partition < topic.partitions(); partition++) {
            moves.put(new TopicPartition(topic.name(), partition), Optional.of(new NewPartitionReassignment(brokers)));
        }
        await(
                "replicas are complete",
                () -> result(admin.listPartitionReassignments(moves.keySet()).reassignments())
                        .isEmpty());
        result(admin.alterPartitionReassignments(moves).all());
    }

    static void await(String what, BooleanSupplier condition) {
        await(what, Duration.ofMillis(50), condition);
    }

    static void await(String what, Duration pause, BooleanSupplier condition) {
        if (!Poll.until(SOON, pause, condition)) {
            throw new IllegalStateException("not within " + SOON.toSeconds() + " s: " + what);
        }
    }

    static <T> T result(KafkaFuture<T> answer) {
        return answer.toCompletionStage().toCompletableFuture().join();
    }

    @Override
    public void close() {
        admin.close(Duration.ofSeconds(5));
    }
}
