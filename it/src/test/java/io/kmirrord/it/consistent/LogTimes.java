// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.consistent;

import io.kmirrord.it.fixture.MirrorFixture;
import io.kmirrord.testkit.compare.BatchCursor;
import io.kmirrord.testkit.compare.BatchHeader;
import io.kmirrord.testkit.compare.LogBatch;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.ToLongFunction;
import org.apache.kafka.common.TopicPartition;

/**
 * The times at which the source wrote the batches, read from the segment files before a failover. It measures the loss without the
 * journal. Transactional records are left out, because Kafka Streams gives them the timestamps of their input.
 *
 * @param timestamps by partition and offset
 */
record LogTimes(Map<TopicPartition, NavigableMap<Long, Long>> timestamps) {
    static LogTimes read(MirrorFixture fixture, Collection<TopicPartition> partitions) {
        Map<TopicPartition, NavigableMap<Long, Long>> timestamps = new HashMap<>();
        partitions.forEach(partition -> timestamps.put(
                partition,
                read(fixture.destinationLeader(partition).logDirs().get(0).resolve(partition.toString()))));
        return new LogTimes(timestamps);
    }

    private static NavigableMap<Long, Long> read(Path directory) {
        NavigableMap<Long, Long> timestamps = new TreeMap<>();
        try (BatchCursor cursor = BatchCursor.open(directory)) {
            for (LogBatch batch = cursor.next(); batch != null; batch = cursor.next()) {
                BatchHeader header = batch.header();
                if (header.control() || !header.transactional()) {
                    timestamps.put(header.baseOffset(), header.maxTimestamp());
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return timestamps;
    }

    /** Returns by how long the oldest truncated batch precedes the end of the slowest partition. */
    long extraLossMs(ToLongFunction<TopicPartition> lmo) {
        long slowestMs = timestamps.values().stream()
                .filter(log -> !log.isEmpty())
                .mapToLong(log -> log.lastEntry().getValue())
                .min()
                .orElseThrow();
        long pointMs = timestamps.entrySet().stream()
                .flatMap(log -> log.getValue().tailMap(lmo.applyAsLong(log.getKey())).values().stream())
                .reduce(slowestMs, Math::min);
        return slowestMs - pointMs;
    }
}
