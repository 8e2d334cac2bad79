// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.statetopic.progress;

import io.kmirrord.statetopic.PartitionProgress;
import io.kmirrord.statetopic.codec.ProgressCodec;
import io.kmirrord.statetopic.kafka.Deadline;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.header.Headers;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.apache.kafka.common.record.TimestampType;

/** A progress topic in memory, with one partition for each node. Counts the bytes that are read. */
final class FakeProgressLog implements ProgressLog {
    private final ProgressCodec codec = new ProgressCodec();
    private final List<ConsumerRecord<byte[], byte[]>> records = new ArrayList<>();
    long bytesRead;

    void snapshot(int nodeId, long atMs, List<PartitionProgress> reports) {
        SnapshotRecords.of(codec, "progress", nodeId, reports)
                .forEach(record -> add(nodeId, atMs, record.value(), record.headers()));
    }

    /** Appends as a daemon of an earlier release does. */
    void changes(int nodeId, long atMs, PartitionProgress... reports) {
        codec.encode(nodeId, List.of(reports), 190_000).forEach(value -> add(nodeId, atMs, value, new RecordHeaders()));
    }

    void add(int nodeId, long atMs, byte[] value, Headers headers) {
        records.add(new ConsumerRecord<>(
                "progress",
                nodeId,
                records.size(),
                atMs,
                TimestampType.LOG_APPEND_TIME,
                -1,
                -1,
                SnapshotRecords.key(nodeId),
                value,
                headers,
                Optional.empty()));
    }

    @Override
    public boolean scan(Period period, Deadline deadline, Predicate<ConsumerRecord<byte[], byte[]>> visitor) {
        for (ConsumerRecord<byte[], byte[]> record : records) {
            if (record.timestamp() >= period.fromMs()
                    && record.timestamp() < period.toMs()
                    && period.nodeId().orElse(record.partition()) == record.partition()) {
                bytesRead += record.value().length;
                if (deadline.passed() || !visitor.test(record)) {
                    return false;
                }
            }
        }
        return true;
    }
}
