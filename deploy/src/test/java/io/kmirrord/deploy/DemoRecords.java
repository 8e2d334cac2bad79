// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.deploy;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.kmirrord.testkit.process.Poll;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.common.serialization.StringDeserializer;

/** Reads the records of the topic that the Compose demo and the sidecar's test write, from each place that can have them. */
final class DemoRecords {
    private static final ObjectMapper JSON = new ObjectMapper();
    static final int PARTITIONS = 6;

    /** A record and its position. The demo's values are unique. */
    record Entry(int partition, long offset, String value) {}

    private DemoRecords() {}

    /** Returns the events of one name in the output of a verifiable client, without a line that is still being written. */
    static Set<Entry> logged(String output, String event) throws IOException {
        Set<Entry> entries = new HashSet<>();
        for (String line : output.lines().toList()) {
            if (line.contains('"' + event + '"') && line.endsWith("}")) {
                JsonNode logged = JSON.readTree(line);
                entries.add(new Entry(
                        logged.required("partition").asInt(),
                        logged.required("offset").asLong(),
                        logged.required("value").asText()));
            }
        }
        return entries;
    }

    static Set<Entry> inCluster(String bootstrapServers) {
        return inCluster(bootstrapServers, "orders");
    }

    static Set<Entry> inCluster(String bootstrapServers, String topic) {
        List<TopicPartition> partitions = IntStream.range(0, PARTITIONS)
                .mapToObj(partition -> new TopicPartition(topic, partition))
                .toList();
        Set<Entry> entries = new HashSet<>();
        try (KafkaConsumer<String, String> consumer = new KafkaConsumer<>(
                Map.<String, Object>of("bootstrap.servers", bootstrapServers),
                new StringDeserializer(),
                new StringDeserializer())) {
            consumer.assign(partitions);
            consumer.seekToBeginning(partitions);
            Map<TopicPartition, Long> ends = consumer.endOffsets(partitions);
            boolean complete = Poll.until(Duration.ofMinutes(2), () -> {
                consumer.poll(Duration.ofMillis(200))
                        .forEach(read -> entries.add(new Entry(read.partition(), read.offset(), read.value())));
                return ends.entrySet().stream().allMatch(end -> consumer.position(end.getKey()) >= end.getValue());
            });
            assertThat(complete)
                    .as("%s is read up to %s", bootstrapServers, ends)
                    .isTrue();
        }
        return entries;
    }

    /** @param copies contains copies of the daemons' data directories */
    static Set<Entry> salvaged(Path copies) throws IOException {
        Set<Entry> entries = new HashSet<>();
        try (Stream<Path> files = Files.walk(copies)) {
            for (Path file : files.filter(path -> path.toString().matches(".*/orders-\\d/[^/]*\\.log"))
                    .toList()) {
                int partition =
                        Integer.parseInt(String.valueOf(file.getParent()).replaceFirst(".*-", ""));
                for (RecordBatch batch : MemoryRecords.readableRecords(ByteBuffer.wrap(Files.readAllBytes(file)))
                        .batches()) {
                    if (!batch.isControlBatch()) {
                        batch.forEach(saved -> entries.add(new Entry(
                                partition,
                                saved.offset(),
                                StandardCharsets.UTF_8.decode(saved.value()).toString())));
                    }
                }
            }
        }
        return entries;
    }
}
