// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.claims;

import static io.kmirrord.it.fixture.AdminAnswers.answer;

import io.kmirrord.it.claims.Ledger.GroupPartition;
import io.kmirrord.testkit.process.Poll;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;

/** The topics, groups and producers of one mirror, on the cluster that is active. Not thread-safe. */
final class Applications implements AutoCloseable {
    private static final Map<String, String> COMPACTION =
            Map.of("cleanup.policy", "compact", "segment.ms", "1000", "min.cleanable.dirty.ratio", "0.01");

    private final String prefix;
    private final Map<String, String> topicConfigs;
    private final Ledger ledger;
    private final List<TopicPartition> partitions = new ArrayList<>();
    private final List<String> autoCreated = new ArrayList<>();
    private Observer cluster;
    private Writers writers;
    private int topicsCreated;

    /** The names of all topics and groups start with the prefix. */
    Applications(Observer cluster, String prefix, Map<String, String> topicConfigs, Ledger ledger) {
        this.cluster = cluster;
        this.prefix = prefix;
        this.topicConfigs = topicConfigs;
        this.ledger = ledger;
        this.writers = new Writers(cluster, prefix, ledger);
    }

    Writers writers() {
        return writers;
    }

    List<TopicPartition> partitions() {
        return List.copyOf(partitions);
    }

    /** Returns a partition that is never deleted or compacted. */
    TopicPartition first() {
        return partitions.get(0);
    }

    List<String> topics() {
        return Observer.topics(partitions);
    }

    List<String> autoCreated() {
        return List.copyOf(autoCreated);
    }

    /** Returns whether a topic cannot be mirrored, because the destination has another one of that name. */
    boolean hasConflicts() {
        return autoCreated.stream().anyMatch(topic -> !ledger.isDeleted(topic));
    }

    /** Creates a topic without records. */
    List<TopicPartition> emptyTopic(int count, boolean compacted) {
        String topic = prefix + topicsCreated++ + (compacted ? Writers.COMPACTED : "");
        Map<String, String> configs = new HashMap<>(topicConfigs);
        if (compacted) {
            configs.putAll(COMPACTION);
        }
        NewTopic definition = new NewTopic(cluster.local(topic), Optional.of(count), Optional.empty());
        answer(cluster.admin()
                .createTopics(List.of(definition.configs(configs)))
                .all());
        List<TopicPartition> created = new ArrayList<>();
        for (int index = 0; index < count; index++) {
            created.add(new TopicPartition(topic, index));
        }
        // A producer that requests metadata from a broker that does not know the topic yet would have it auto-created.
        if (!Poll.until(Patience.RECOVERY, () -> cluster.partitions().containsAll(created))) {
            throw new AssertionError(cluster.name() + " does not list " + created);
        }
        partitions.addAll(created);
        return created;
    }

    /** Creates a topic and writes to it; returns its first partition. */
    TopicPartition newTopic(int count) {
        List<TopicPartition> created = emptyTopic(count, false);
        created.forEach(partition -> writers.burst(partition, 10));
        return created.get(0);
    }

    /** Has a consumer auto-create the next topic on the destination before the source creates it. */
    void autoCreatedTopic(Observer destination) {
        String topic = prefix + topicsCreated;
        try (KafkaConsumer<String, String> consumer = new KafkaConsumer<>(
                Map.of("bootstrap.servers", destination.bootstrapServers()),
                new StringDeserializer(),
                new StringDeserializer())) {
            if (!Poll.until(
                    Patience.RECOVERY,
                    () -> !consumer.partitionsFor(destination.local(topic)).isEmpty())) {
                throw new AssertionError("The destination did not auto-create " + topic);
            }
        }
        autoCreated.add(topic);
        newTopic(1);
    }

    void newPartition(String topic) {
        int count = (int)
                partitions.stream().filter(known -> known.topic().equals(topic)).count();
        answer(cluster.admin()
                .createPartitions(Map.of(cluster.local(topic), NewPartitions.increaseTo(count + 1)))
                .all());
        TopicPartition added = new TopicPartition(topic, count);
        partitions.add(added);
        writers.burst(added, 10);
    }

    /** Deletes the newest topic, unless it is the only one. */
    void deleteTopic() {
        List<String> topics = topics();
        if (topics.size() == 1) {
            return;
        }
        String topic = topics.get(topics.size() - 1);
        // A producer that knows the topic would auto-create it again.
        restartProducers();
        long size = cluster.highWatermarks().entrySet().stream()
                .filter(end -> end.getKey().topic().equals(topic))
                .mapToLong(Map.Entry::getValue)
                .sum();
        ledger.topicDeleted(topic, size);
        partitions.removeIf(partition -> partition.topic().equals(topic));
        answer(cluster.admin().deleteTopics(List.of(cluster.local(topic))).all());
    }

    /** Commits the offset after the last acknowledged record of a partition. */
    void commitOffset(int group, TopicPartition partition) {
        long next = 1
                + ledger.records().keySet().stream()
                        .filter(position -> position.partition().equals(partition))
                        .mapToLong(Ledger.Position::offset)
                        .max()
                        .orElseThrow();
        answer(cluster.admin()
                .alterConsumerGroupOffsets(group(group), Map.of(cluster.local(partition), new OffsetAndMetadata(next)))
                .all());
        ledger.committed(new GroupPartition(group(group), partition), next);
    }

    void deleteGroup(int group) {
        answer(cluster.admin().deleteConsumerGroups(List.of(group(group))).all());
        ledger.groupDeleted(group(group));
    }

    private String group(int number) {
        return prefix + "group-" + number;
    }

    /** Completes the work in progress, and continues with producers that know nothing of the cluster. */
    void restartProducers() {
        writers.finish();
        writers.close();
        writers = new Writers(cluster, prefix, ledger);
    }

    /** Continues on the other cluster, with the partitions that were mirrored to it. */
    void moveTo(Observer other) {
        writers.stopSlowProducer();
        writers.close();
        cluster = other;
        writers = new Writers(cluster, prefix, ledger);
        partitions.retainAll(other.partitions());
        partitions.removeIf(partition -> autoCreated.contains(partition.topic()));
    }

    @Override
    public void close() {
        writers.close();
    }
}
