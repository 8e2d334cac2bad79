// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.lab.bench;

import java.io.File;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.common.TopicPartition;

/** A source topic that is written at a steady rate. Replicated records are deleted, so that the disk holds little but the lag. Not thread-safe. */
final class SteadySource implements AutoCloseable {
    static final int RECORD_BYTES = 10_000;

    /** Brokers otherwise remove the segments of deleted records only every five minutes. */
    static final Map<String, String> BROKER_PROPERTIES = Map.of("log.retention.check.interval.ms", "2000");

    private static final Topic TOPIC = new Topic("steady", 4, 0, 0);
    private static final Duration KEPT = Duration.ofSeconds(5);
    private static final long RESERVE_BYTES = 2_000_000_000;

    private final Admin source;
    private final Admin destination;
    private final PacedProducer producer;
    private final int recordsPerSecond;
    private final File disk;

    /** Creates the topic and starts writing. */
    SteadySource(Testbed testbed, int recordsPerSecond, Path folder) {
        source = testbed.source().admin();
        destination = testbed.destination().admin();
        this.recordsPerSecond = recordsPerSecond;
        disk = folder.toFile();
        Map<Integer, List<Integer>> replicas = IntStream.range(0, TOPIC.partitions())
                .boxed()
                .collect(Collectors.toMap(partition -> partition, partition -> List.of(Testbed.LEADER)));
        NewTopic topic = new NewTopic(TOPIC.name(), replicas).configs(Map.of("segment.bytes", "33554432"));
        Topics.result(source.createTopics(List.of(topic)).all());
        Topics.await(
                "the topic is served", () -> testbed.sourceTopics().records(TOPIC.name(), TOPIC.partitions()) == 0);
        producer = new PacedProducer(
                testbed.source().client(), Map.of("linger.ms", 20, "batch.size", 500_000), TOPIC, RECORD_BYTES);
        producer.keepWriting(recordsPerSecond);
    }

    Topic topic() {
        return TOPIC;
    }

    /** @throws IllegalStateException if the disk cannot hold a backlog of this size */
    static void requireSpace(File disk, long backlogBytes) {
        long free = disk.getUsableSpace();
        if (free < backlogBytes + RESERVE_BYTES) {
            throw new IllegalStateException(
                    "%s has %d MB free, but %d MB are needed. Free some space, or lower --source-rate or --outage"
                            .formatted(disk, free / 1_000_000, (backlogBytes + RESERVE_BYTES) / 1_000_000));
        }
    }

    /**
     * Deletes the source's records except for those that the destination lacks and the few seconds before them; the mirror follows.
     *
     * @param mirrored false while the destination does not have the topic, in which case only the last seconds are kept
     * @throws IllegalStateException if the producer has failed or the disk is nearly full
     */
    void trim(boolean mirrored) {
        producer.acknowledged().take();
        requireSpace(disk, 0);
        Map<TopicPartition, OffsetSpec> latest = IntStream.range(0, TOPIC.partitions())
                .mapToObj(partition -> new TopicPartition(TOPIC.name(), partition))
                .collect(Collectors.toMap(partition -> partition, partition -> OffsetSpec.latest()));
        long kept = KEPT.toSeconds() * recordsPerSecond / TOPIC.partitions();
        Map<TopicPartition, RecordsToDelete> deletions = new HashMap<>();
        Topics.result((mirrored ? destination : source).listOffsets(latest).all())
                .forEach((partition, end) ->
                        deletions.put(partition, RecordsToDelete.beforeOffset(Math.max(0, end.offset() - kept))));
        Topics.result(source.deleteRecords(deletions).all());
    }

    @Override
    public void close() {
        producer.close();
        source.close();
        destination.close();
    }
}
