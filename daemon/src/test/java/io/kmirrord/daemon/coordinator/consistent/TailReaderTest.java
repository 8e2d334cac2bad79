// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.consistent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kmirrord.daemon.coordinator.consistent.journal.UnreadableRecord;
import io.kmirrord.daemon.coordinator.consistent.plan.PlainRecords;
import io.kmirrord.daemon.coordinator.consistent.plan.Tail;
import java.nio.ByteBuffer;
import java.util.List;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.TimestampType;
import org.apache.kafka.common.record.internal.ControlRecordType;
import org.apache.kafka.common.record.internal.EndTransactionMarker;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.MemoryRecordsBuilder;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.api.Test;

class TailReaderTest {
    private static final short EPOCH = 2;

    static RecordBatch records(long producerId, int leaderEpoch, long base, long... offsets) {
        MemoryRecordsBuilder builder = MemoryRecords.builder(
                ByteBuffer.allocate(512),
                RecordBatch.MAGIC_VALUE_V2,
                Compression.NONE,
                TimestampType.CREATE_TIME,
                base,
                0,
                producerId,
                EPOCH,
                0,
                true,
                leaderEpoch);
        for (long offset : offsets) {
            builder.appendWithOffset(offset, new SimpleRecord(0, new byte[1]));
        }
        return builder.build().batches().iterator().next();
    }

    static RecordBatch marker(long producerId, long offset, ControlRecordType type) {
        return MemoryRecords.withEndTransactionMarker(
                        offset, 100 + offset, 9, producerId, EPOCH, new EndTransactionMarker(type, 0))
                .batches()
                .iterator()
                .next();
    }

    private static Tail read(long logStart, long wanted, long end, RecordBatch... batches) {
        return read(logStart, new Tail.Range(wanted, end, 0, 0, false), end, batches);
    }

    private static Tail read(long logStart, Tail.Range range, long end, RecordBatch... batches) {
        TailReader.Builder builder = new TailReader.Builder(logStart, range, end);
        List.of(batches).forEach(batch -> builder.take(BatchSummary.of(new TopicPartition("a", 1), batch)));
        assertThat(builder.isComplete()).isTrue();
        return builder.tail();
    }

    @Test
    void onlyMarkersThatCommitRecordsBelowTheEndCount() {
        Tail tail = read(
                0,
                0,
                8,
                records(1, 3, 0, 0, 1),
                records(2, 3, 2, 2),
                records(1, 4, 3, 3),
                marker(1, 4, ControlRecordType.COMMIT),
                marker(1, 5, ControlRecordType.COMMIT),
                marker(2, 6, ControlRecordType.ABORT),
                records(2, 9, 7, 7),
                marker(2, 8, ControlRecordType.COMMIT));
        assertThat(tail)
                .isEqualTo(new Tail(
                        0,
                        0,
                        false,
                        8,
                        9,
                        List.of(new Tail.Committed(1, EPOCH, 104, 0, 3, 4, 4)),
                        -1,
                        8,
                        PlainRecords.NONE));
    }

    @Test
    void beyondTheJournalTheTailEndsBeforeTheFirstCommitThatIsNotExamined() {
        Tail tail = read(
                0,
                new Tail.Range(0, 0, -1, 0, false),
                9,
                records(1, 3, 0, 0),
                marker(1, 1, ControlRecordType.COMMIT),
                records(1, 4, 2, 2),
                marker(1, 3, ControlRecordType.ABORT),
                records(1, 5, 4, 4),
                marker(1, 5, ControlRecordType.COMMIT));
        assertThat(tail).returns(5L, Tail::end).returns(5, Tail::endEpoch).returns(9L, Tail::highWatermark);
        assertThat(tail.commits()).map(Tail.Committed::marker).containsExactly(1L);
    }

    @Test
    void recordsThatAreMissingBeyondTheJournalAreNotAGap() {
        Tail tail = read(
                0,
                new Tail.Range(0, 1, 1_000, 0, false),
                7,
                records(1, 3, 0, 0),
                records(1, 3, 5, 5),
                marker(1, 6, ControlRecordType.COMMIT));
        assertThat(tail)
                .returns(false, Tail::gap)
                .returns(0L, Tail::from)
                .returns(6L, Tail::end)
                .returns(List.of(), Tail::commits);
    }

    @Test
    void aMarkerOfAnUnknownVersionIsNotInterpreted() {
        RecordBatch marker = marker(1, 1, ControlRecordType.COMMIT);
        marker.iterator().next().key().putShort(0, (short) 1);
        assertThatThrownBy(() -> read(0, 0, 2, records(1, 3, 0, 0), marker))
                .isInstanceOf(UnreadableRecord.class)
                .hasMessageContainingAll("offset 1 of partition a-1", "control record key version 1");
    }

    @Test
    void missingBatchesRecordsAndPrefixesAreGaps() {
        assertThat(read(0, 0, 6, records(1, 3, 0, 0), records(1, 3, 5, 5)))
                .returns(5L, Tail::from)
                .returns(true, Tail::gap);
        assertThat(read(0, 0, 4, records(1, 3, 0, 0, 2), records(1, 3, 3, 3)))
                .returns(3L, Tail::from)
                .returns(true, Tail::gap);
        assertThat(read(5, 0, 6, records(1, 3, 5, 5))).returns(5L, Tail::from).returns(true, Tail::gap);
        assertThat(read(0, 1, 2, records(1, 3, 0, 0, 1)))
                .returns(1L, Tail::from)
                .returns(false, Tail::gap);
    }
}
