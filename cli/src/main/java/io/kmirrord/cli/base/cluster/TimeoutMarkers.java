// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.base.cluster;

import io.kmirrord.statetopic.kafka.RoutedClients;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A cluster that returns aborts its timed-out transactions, and a search by time finds those markers like records. Blocks for some seconds. */
final class TimeoutMarkers {
    private static final Logger LOG = LoggerFactory.getLogger(TimeoutMarkers.class);

    /** One marker for each open transaction. */
    private static final long MOST_MARKERS = 10_000;

    private static final Duration PATIENCE = Duration.ofSeconds(5);

    private TimeoutMarkers() {}

    /** Returns the offsets without a {@code firstSince} that only markers follow. Those of a log that the caller may not read stay. */
    static Map<TopicPartition, LogOffsets> without(Map<String, Object> client, Map<TopicPartition, LogOffsets> logs) {
        Map<TopicPartition, LogOffsets> unread = new HashMap<>(logs);
        unread.values().removeIf(log -> log.firstSince() < 0 || log.end() - log.firstSince() > MOST_MARKERS);
        if (unread.isEmpty()) {
            return logs;
        }
        Map<String, Object> settings = new HashMap<>(client);
        settings.remove(ConsumerConfig.GROUP_ID_CONFIG);
        settings.putAll(Map.of(
                ConsumerConfig.KEY_DESERIALIZER_CLASS_CONFIG,
                ByteArrayDeserializer.class,
                ConsumerConfig.VALUE_DESERIALIZER_CLASS_CONFIG,
                ByteArrayDeserializer.class,
                ConsumerConfig.ISOLATION_LEVEL_CONFIG,
                "read_uncommitted",
                ConsumerConfig.AUTO_OFFSET_RESET_CONFIG,
                "none",
                ConsumerConfig.ENABLE_AUTO_COMMIT_CONFIG,
                false,
                ConsumerConfig.ALLOW_AUTO_CREATE_TOPICS_CONFIG,
                false));
        Map<TopicPartition, LogOffsets> found = new HashMap<>(logs);
        long endNs = System.nanoTime() + PATIENCE.toNanos();
        try (Consumer<byte[], byte[]> consumer = RoutedClients.consumer(settings)) {
            consumer.assign(Set.copyOf(unread.keySet()));
            unread.forEach((partition, log) -> consumer.seek(partition, log.firstSince()));
            while (!unread.isEmpty() && System.nanoTime() - endNs < 0) {
                Set<TopicPartition> written =
                        consumer.poll(Duration.ofMillis(100)).partitions();
                consumer.pause(written);
                unread.keySet().removeAll(written);
                Map.copyOf(unread).forEach((partition, log) -> {
                    if (consumer.position(partition, PATIENCE) >= log.end()) {
                        found.put(partition, new LogOffsets(log.start(), log.end(), -1));
                        unread.remove(partition);
                    }
                });
            }
        } catch (KafkaException e) {
            LOG.warn("transaction markers count as writes, because the logs cannot be read: {}", e.getMessage());
        }
        return found;
    }
}
