// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.lab.bench;

import com.sun.management.UnixOperatingSystemMXBean;
import io.kmirrord.testkit.cluster.KafkaCluster;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/** Many topics with one replica, by default named {@code wide-N}, whose partitions all get the same number of records. Immutable. */
record WideTopics(List<String> topics, List<TopicPartition> partitions) {
    private static final int TOPICS_PER_REQUEST = 50;
    /** Files and memory maps of a broker apart from those of the measured partitions. */
    private static final int RESERVE = 3_000;

    /** @throws IllegalStateException if a broker on this machine cannot open that many partitions */
    static WideTopics of(int count, int partitionsPerTopic) throws IOException {
        return of("wide", count, partitionsPerTopic);
    }

    /** As {@link #of(int, int)}, with the names {@code PREFIX-N}. */
    static WideTopics of(String prefix, int count, int partitionsPerTopic) throws IOException {
        requireLimits(count * partitionsPerTopic);
        List<String> topics = IntStream.range(0, count)
                .mapToObj(topic -> prefix + "-" + topic)
                .toList();
        return new WideTopics(
                topics,
                topics.stream()
                        .flatMap(topic -> IntStream.range(0, partitionsPerTopic)
                                .mapToObj(index -> new TopicPartition(topic, index)))
                        .toList());
    }

    /** A broker keeps each partition's segment open, and maps its two indexes. It inherits the limits of this process. */
    private static void requireLimits(int partitions) throws IOException {
        long files =
                ((UnixOperatingSystemMXBean) ManagementFactory.getOperatingSystemMXBean()).getMaxFileDescriptorCount();
        if (files < partitions + RESERVE) {
            throw new IllegalStateException(partitions + " partitions need " + (partitions + RESERVE)
                    + " open files, but the limit is " + files + ". Raise it with `ulimit -n`, then retry.");
        }
        long maps = Long.parseLong(
                Files.readAllLines(Path.of("/proc/sys/vm/max_map_count")).get(0));
        long needed = 2L * partitions + RESERVE;
        if (maps < needed) {
            throw new IllegalStateException(
                    partitions + " partitions need " + needed + " memory maps, but the limit is " + maps
                            + ". Run `sysctl vm.max_map_count=" + needed + "`, then retry.");
        }
    }

    void create(Admin admin) {
        for (int from = 0; from < topics.size(); from += TOPICS_PER_REQUEST) {
            List<NewTopic> some = topics.subList(from, Math.min(topics.size(), from + TOPICS_PER_REQUEST)).stream()
                    .map(topic -> new NewTopic(topic, partitions.size() / topics.size(), (short) 1))
                    .toList();
            Topics.result(admin.createTopics(some).all());
        }
        awaitEnds(admin, 0);
    }

    static String value(String kind, TopicPartition partition, int index) {
        return "<" + kind + " " + index + " of " + partition + ">";
    }

    void write(KafkaCluster cluster, String kind, int records) {
        Map<String, Object> settings = Map.of(
                "bootstrap.servers", cluster.bootstrapServers(),
                "batch.size", 512,
                "linger.ms", 1_000,
                "request.timeout.ms", 120_000,
                "delivery.timeout.ms", 600_000);
        try (KafkaProducer<String, String> producer =
                new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer())) {
            Writes.all(
                    producer,
                    partitions.stream()
                            .flatMap(partition -> IntStream.range(0, records)
                                    .mapToObj(index -> new ProducerRecord<String, String>(
                                            partition.topic(),
                                            partition.partition(),
                                            null,
                                            value(kind, partition, index)))));
        }
    }

    /** Returns the end offset of the first partition. */
    long end(Admin admin) {
        TopicPartition first = partitions.get(0);
        return Topics.result(
                        admin.listOffsets(Map.of(first, OffsetSpec.latest())).partitionResult(first))
                .offset();
    }

    /** Throws unless a consumer finds the first record of a {@link #write} at an offset of every partition. */
    void requireRecord(KafkaCluster cluster, long offset, String kind) {
        Set<TopicPartition> unread = new HashSet<>(partitions);
        try (KafkaConsumer<String, String> consumer = new KafkaConsumer<>(
                Map.of("bootstrap.servers", cluster.bootstrapServers(), "max.poll.records", partitions.size()),
                new StringDeserializer(),
                new StringDeserializer())) {
            consumer.assign(partitions);
            partitions.forEach(partition -> consumer.seek(partition, offset));
            Topics.await("every partition has a record at offset " + offset, () -> {
                for (ConsumerRecord<String, String> record : consumer.poll(Duration.ofSeconds(1))) {
                    TopicPartition partition = new TopicPartition(record.topic(), record.partition());
                    if (unread.remove(partition)
                            && (record.offset() != offset || !record.value().equals(value(kind, partition, 0)))) {
                        throw new IllegalStateException(
                                partition + " holds " + record.value() + " at offset " + record.offset()
                                        + " instead of " + value(kind, partition, 0) + " at offset " + offset);
                    }
                }
                return unread.isEmpty();
            });
        }
    }

    void awaitEnds(Admin admin, long end) {
        Map<TopicPartition, OffsetSpec> latest =
                partitions.stream().collect(Collectors.toMap(partition -> partition, partition -> OffsetSpec.latest()));
        // Each poll costs the brokers CPU time in proportion to the partitions.
        Topics.await(
                "every partition ends at offset " + end,
                Duration.ofMillis(50 + partitions.size() / 10),
                () -> admin.listOffsets(latest)
                        .all()
                        .toCompletionStage()
                        .handle((offsets, unavailable) -> unavailable == null
                                && offsets.values().stream().allMatch(offset -> offset.offset() == end))
                        .toCompletableFuture()
                        .join());
    }
}
