// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.statetopic.progress;

import io.kmirrord.statetopic.kafka.Deadline;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.OffsetAndTimestamp;
import org.apache.kafka.common.PartitionInfo;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.utils.Utils;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reads those partitions of the progress topic that have a leader, with a consumer that it does not own. */
final class ConsumerLog implements ProgressLog {
    private static final Logger LOG = LoggerFactory.getLogger(ConsumerLog.class);
    private static final Duration POLL = Duration.ofMillis(200);

    private final Consumer<byte[], byte[]> consumer;
    private final int partitionCount;
    private final Map<TopicPartition, Long> ends;

    /** Adjacent periods share a bound, which is looked up once. */
    private final Map<Long, Map<TopicPartition, Long>> offsetsByTime = new HashMap<>();

    ConsumerLog(Consumer<byte[], byte[]> consumer, String topic) {
        this.consumer = consumer;
        List<PartitionInfo> all = consumer.partitionsFor(topic);
        partitionCount = all.size();
        List<TopicPartition> led = all.stream()
                .filter(info -> info.leader() != null)
                .map(info -> new TopicPartition(info.topic(), info.partition()))
                .toList();
        consumer.assign(led);
        ends = consumer.endOffsets(led);
        offsetsByTime.put(Period.END, ends);
    }

    @Override
    public boolean scan(Period period, Deadline deadline, Predicate<ConsumerRecord<byte[], byte[]>> visitor) {
        try {
            Map<TopicPartition, Long> open = new HashMap<>(offsets(period.toMs(), deadline));
            Map<TopicPartition, Long> starts = offsets(period.fromMs(), deadline);
            open.entrySet().removeIf(end -> Objects.requireNonNull(starts.get(end.getKey())) >= end.getValue());
            Predicate<ConsumerRecord<byte[], byte[]>> filtered = visitor;
            if (period.nodeId().isPresent()) {
                byte[] key = SnapshotRecords.key(period.nodeId().getAsInt());
                // As the producer chooses the partition of a key.
                open.keySet()
                        .removeIf(partition ->
                                partition.partition() != Utils.toPositive(Utils.murmur2(key)) % partitionCount);
                filtered = record -> !Arrays.equals(record.key(), key) || visitor.test(record);
            }
            starts.forEach(consumer::seek);
            consumer.pause(ends.keySet());
            consumer.resume(open.keySet());
            return readUntil(open, deadline, filtered);
        } catch (TimeoutException e) {
            LOG.debug("The progress topic was not read in time", e);
            return false;
        }
    }

    /** @param open the end offsets; is emptied */
    private boolean readUntil(
            Map<TopicPartition, Long> open, Deadline deadline, Predicate<ConsumerRecord<byte[], byte[]>> visitor) {
        while (!open.isEmpty()) {
            if (deadline.passed() || Thread.currentThread().isInterrupted()) {
                return false;
            }
            for (ConsumerRecord<byte[], byte[]> record : consumer.poll(POLL)) {
                long end = open.getOrDefault(new TopicPartition(record.topic(), record.partition()), 0L);
                if (record.offset() < end && !visitor.test(record)) {
                    return false;
                }
            }
            List<TopicPartition> done = open.entrySet().stream()
                    .filter(end -> consumer.position(end.getKey(), deadline.left()) >= end.getValue())
                    .map(Map.Entry::getKey)
                    .toList();
            consumer.pause(done);
            done.forEach(open::remove);
        }
        return true;
    }

    /** Returns each partition's first offset at or after a time, or its end offset. */
    private Map<TopicPartition, Long> offsets(long atMs, Deadline deadline) {
        return offsetsByTime.computeIfAbsent(atMs, key -> {
            Map<TopicPartition, OffsetAndTimestamp> found = consumer.offsetsForTimes(
                    ends.keySet().stream().collect(Collectors.toMap(partition -> partition, partition -> atMs)),
                    deadline.left());
            Map<TopicPartition, Long> offsets = new HashMap<>(ends);
            offsets.replaceAll((partition, end) -> {
                OffsetAndTimestamp first = found.get(partition);
                return first == null ? end : Math.min(end, first.offset());
            });
            return offsets;
        });
    }
}
