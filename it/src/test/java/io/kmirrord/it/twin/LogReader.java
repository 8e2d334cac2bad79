// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.twin;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.testkit.cluster.KafkaCluster;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.jspecify.annotations.Nullable;

/** A consumer that reads whole partitions. Not thread-safe. */
final class LogReader implements AutoCloseable {
    /** A record without its offset, because marks, gaps and repeated transaction markers make offsets differ between twins. */
    record Entry(String key, @Nullable String value) {
        @Override
        public String toString() {
            return key.equals(value) ? key : key + "=" + String.valueOf(value).strip();
        }
    }

    private final KafkaConsumer<String, String> consumer;

    LogReader(KafkaCluster cluster, String isolationLevel) {
        Map<String, Object> config = new HashMap<>(cluster.client());
        config.put("isolation.level", isolationLevel);
        config.put("auto.offset.reset", "none");
        config.put("fetch.max.wait.ms", 50);
        config.put("max.poll.records", Integer.MAX_VALUE);
        consumer = new KafkaConsumer<>(config, new StringDeserializer(), new StringDeserializer());
    }

    /** Reads from the log start, and fails unless the last record of each partition has the given offset. */
    Map<TopicPartition, List<Entry>> read(Map<TopicPartition, Long> lastOffsets) {
        Map<TopicPartition, List<Entry>> logs = new HashMap<>();
        Map<TopicPartition, Long> reached = new HashMap<>();
        consumer.assign(lastOffsets.keySet());
        consumer.seekToBeginning(lastOffsets.keySet());
        Waits.await("the acknowledged records are readable")
                .pollInterval(Duration.ofMillis(1))
                .untilAsserted(() -> {
                    for (ConsumerRecord<String, String> record : consumer.poll(Duration.ofSeconds(1))) {
                        TopicPartition partition = new TopicPartition(record.topic(), record.partition());
                        logs.computeIfAbsent(partition, _ -> new ArrayList<>())
                                .add(new Entry(record.key(), record.value()));
                        reached.put(partition, record.offset());
                    }
                    assertThat(reached).containsAllEntriesOf(lastOffsets);
                });
        return logs;
    }

    /** Returns the records that remain after a complete compaction, in order and with tombstones. */
    static List<Entry> compacted(List<Entry> log) {
        Map<String, Entry> latest = new LinkedHashMap<>();
        for (Entry entry : log) {
            latest.remove(entry.key());
            latest.put(entry.key(), entry);
        }
        return List.copyOf(latest.values());
    }

    @Override
    public void close() {
        consumer.close();
    }
}
