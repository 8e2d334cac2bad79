// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.statetopic.reader;

import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.OffsetOutOfRangeException;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.InterruptException;
import org.apache.kafka.common.errors.WakeupException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reads all partitions. Confined to the view's thread, except for {@link #wakeup} and {@link #read}. */
final class LogReader implements AutoCloseable {

    /**
     * Records and state of one poll.
     *
     * @param vanished why the position is permanently unreadable
     * @param failure any other error, which may be transient
     */
    record Turn(
            Iterable<ConsumerRecord<byte[], byte[]>> records,
            Optional<String> vanished,
            Optional<KafkaException> failure) {
        static Turn nothing() {
            return new Turn(List.of(), Optional.empty(), Optional.empty());
        }
    }

    private static final Logger LOG = LoggerFactory.getLogger(LogReader.class);
    private static final Duration CLOSE = Duration.ofMillis(500);

    private final Consumer<byte[], byte[]> consumer;
    private final Map<Integer, Long> read = new ConcurrentHashMap<>();

    LogReader(Consumer<byte[], byte[]> consumer) {
        this.consumer = consumer;
    }

    void begin(String topic, Map<Integer, Long> starts) {
        Map<TopicPartition, Long> positions = new TreeMap<>(Comparator.comparingInt(TopicPartition::partition));
        starts.forEach((partition, offset) -> positions.put(new TopicPartition(topic, partition), offset));
        consumer.assign(positions.keySet());
        positions.forEach(consumer::seek);
        read.putAll(starts);
    }

    /** Next offset to read, by partition: aborted records and markers before it were skipped. A live view. */
    Map<Integer, Long> read() {
        return read;
    }

    /** Returns false if no partition had a leader at the start. Kafka's consumer cannot be polled then. */
    boolean hasPartitions() {
        return !read.isEmpty();
    }

    /** Ends the current poll, or the next one. */
    void wakeup() {
        consumer.wakeup();
    }

    /** Polls, waiting up to the given time if there are no records. */
    Turn turn(Duration time) {
        try {
            return new Turn(consumer.poll(time), Optional.empty(), Optional.empty());
        } catch (WakeupException e) {
            return Turn.nothing();
        } catch (OffsetOutOfRangeException e) {
            // Includes the subclass LogTruncationException: the log no longer has records that were read
            // (hazards.md#state-topic-rollback).
            return new Turn(List.of(), Optional.of(vanished(e)), Optional.empty());
        } catch (InterruptException e) {
            return Turn.nothing();
        } catch (KafkaException e) {
            return new Turn(List.of(), Optional.empty(), Optional.of(e));
        }
    }

    private static String vanished(OffsetOutOfRangeException e) {
        StringBuilder text = new StringBuilder("records vanished:");
        e.offsetOutOfRangePartitions()
                .forEach((partition, offset) -> text.append(" partition ")
                        .append(partition)
                        .append(" was read up to offset ")
                        .append(offset)
                        .append(", which is no longer in its log;"));
        return text.substring(0, text.length() - 1);
    }

    /** Records the consumer's positions. Call it after the records of a poll have been applied. */
    void advance() {
        for (TopicPartition partition : consumer.assignment()) {
            try {
                read.put(partition.partition(), consumer.position(partition, Duration.ZERO));
            } catch (KafkaException e) {
                // Its position is being validated against a new leader, which may reject it. The next poll shows the
                // outcome.
                LOG.debug("No position of {} now", partition, e);
            }
        }
    }

    @Override
    public void close() {
        consumer.close(org.apache.kafka.clients.consumer.CloseOptions.timeout(CLOSE));
    }
}
