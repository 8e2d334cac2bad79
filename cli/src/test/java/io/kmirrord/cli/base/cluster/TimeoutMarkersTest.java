// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.base.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.bridge.wire.MarkerQuery;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.internal.ControlRecordType;
import org.apache.kafka.common.record.internal.EndTransactionMarker;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.api.Test;

final class TimeoutMarkersTest {
    private static final TopicPartition ORDERS = new TopicPartition("orders-1", 2);
    private static final long FIRST = 14;

    /** Ends within the third marker. */
    private static final int READ_BYTES = 200;

    private static MemoryRecords marker(long offset) {
        return MemoryRecords.withEndTransactionMarker(
                offset, 1_000, 3, offset, (short) 0, new EndTransactionMarker(ControlRecordType.ABORT, 0));
    }

    private static MemoryRecords record(long offset) {
        return MemoryRecords.withRecords(offset, Compression.NONE, new SimpleRecord(1_000, new byte[1]));
    }

    private static ByteBuffer read(long offset, MemoryRecords... log) {
        ByteBuffer bytes = ByteBuffer.allocate(1 << 12);
        Stream.of(log)
                .filter(batch -> batch.batches().iterator().next().lastOffset() >= offset)
                .forEach(batch -> bytes.put(batch.buffer()));
        return bytes.flip().limit(Math.min(bytes.limit(), READ_BYTES));
    }

    /** Responds as a storage bridge does. */
    private static boolean isWritten(long end, MemoryRecords... log) {
        Map<TopicPartition, LogOffsets> found =
                TimeoutMarkers.without(Map.of(ORDERS, new LogOffsets(0, end, FIRST)), (_, keys) -> {
                    long from = Objects.requireNonNull(
                                    MarkerQuery.parse(keys).get(new MarkerQuery.Partition("orders-1", 2)))
                            .from();
                    try {
                        return Map.of(ORDERS, MarkerQuery.hasOnlyMarkers(offset -> read(offset, log), from, end));
                    } catch (IOException e) {
                        throw new UncheckedIOException(e);
                    }
                });
        return Objects.requireNonNull(found.get(ORDERS)).firstSince() >= 0;
    }

    @Test
    void markersAloneAreNoWrite() {
        assertThat(isWritten(15, record(13), marker(14))).isFalse();
        assertThat(isWritten(
                        21,
                        LongStream.range(14, 21)
                                .mapToObj(TimeoutMarkersTest::marker)
                                .toArray(MemoryRecords[]::new)))
                .isFalse();
    }

    @Test
    void oneRecordAmongMarkersIsAWrite() {
        assertThat(isWritten(16, marker(14), record(15))).isTrue();
        assertThat(isWritten(16, record(14), marker(15))).isTrue();
        assertThat(isWritten(18, marker(14), marker(15), record(16), marker(17)))
                .isTrue();
    }

    @Test
    void aMissingOffsetMayHaveBeenAWrite() {
        assertThat(isWritten(17, marker(14), marker(16))).isTrue();
        assertThat(isWritten(16, marker(14))).isTrue();
        assertThat(isWritten(14, record(13))).isTrue();
    }

    @Test
    void withoutAResponseAMarkerCountsAsAWrite() {
        Map<TopicPartition, LogOffsets> logs = Map.of(ORDERS, new LogOffsets(0, 15, FIRST));
        assertThat(TimeoutMarkers.without(logs, (_, _) -> Map.of())).isEqualTo(logs);
    }

    @Test
    void invalidAndRepeatedKeysAreLeftOut() {
        assertThat(MarkerQuery.parse(List.of("a-0/7", "a-0/5", "a", "a-1/-1", "a-99999999999/1", "b-0/3/4")))
                .isEqualTo(Map.of(
                        new MarkerQuery.Partition("a", 0),
                        new MarkerQuery.Range(5, Long.MAX_VALUE),
                        new MarkerQuery.Partition("b", 0),
                        new MarkerQuery.Range(3, 4)));
    }
}
