// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.datapath.replication.check;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kmirrord.protocol.RecordBatches;
import io.kmirrord.protocol.WireException;
import io.kmirrord.testkit.fuzz.HostileInput;
import io.kmirrord.testkit.fuzz.Mutations;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.internals.RecordHeader;
import org.apache.kafka.common.record.internal.CompressionType;
import org.apache.kafka.common.record.internal.ControlRecordType;
import org.apache.kafka.common.record.internal.EndTransactionMarker;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.Record;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.utils.internals.BufferSupplier;
import org.apache.kafka.common.utils.internals.ByteBufferOutputStream;
import org.apache.kafka.common.utils.internals.ByteUtils;
import org.apache.kafka.common.utils.internals.CloseableIterator;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

final class BatchCheckTest {
    private static final long MOST = 1 << 20;
    private static final int HEADER_BYTES = 61;
    private static final int ATTRIBUTES = 21;
    private static final int CONTROL = 0x20;
    private static final int TRANSACTIONAL = 0x10;
    private static final int PRODUCER_ID = 43;

    private static byte[] bytes(MemoryRecords records) {
        byte[] bytes = new byte[records.sizeInBytes()];
        records.buffer().duplicate().get(bytes);
        return bytes;
    }

    private static Compression of(CompressionType type) {
        return Compression.of(type).build();
    }

    private static byte[] batch(CompressionType type, int records) {
        SimpleRecord[] content = new SimpleRecord[records];
        for (int i = 0; i < records; i++) {
            content[i] = new SimpleRecord(
                    7 + i,
                    ("key-" + i).getBytes(StandardCharsets.UTF_8),
                    i % 5 == 0 ? null : "value ".repeat(i % 9).getBytes(StandardCharsets.UTF_8),
                    i % 3 == 0
                            ? new Header[0]
                            : new Header[] {new RecordHeader("h", new byte[i % 4]), new RecordHeader("", null)});
        }
        return bytes(MemoryRecords.withRecords(100, of(type), 3, content));
    }

    /** A batch with arbitrary content. */
    private static byte[] batch(CompressionType type, int count, int attributes, byte[] content) throws IOException {
        ByteBufferOutputStream packed = new ByteBufferOutputStream(1 << 10);
        try (OutputStream out = of(type).wrapForOutput(packed, (byte) 2)) {
            out.write(content);
        }
        return raw(type.id | attributes, count, packed.buffer().flip());
    }

    private static byte[] raw(int attributes, int count, ByteBuffer content) {
        ByteBuffer batch = ByteBuffer.allocate(HEADER_BYTES + content.remaining());
        batch.put(batch(CompressionType.NONE, 1), 0, HEADER_BYTES).put(content);
        batch.putInt(8, batch.capacity() - 12);
        batch.putShort(ATTRIBUTES, (short) attributes);
        batch.putInt(23, Math.max(count - 1, 0)).putInt(57, count);
        return batch.array();
    }

    private static Optional<String> content(byte[] batch) {
        return BatchCheck.content(Unpooled.wrappedBuffer(batch), MOST);
    }

    private static Optional<String> control(byte[] batch) {
        ByteBuf records = Unpooled.wrappedBuffer(batch);
        return BatchCheck.control(records, RecordBatches.headers(records));
    }

    private static byte[] varints(int... values) {
        ByteBuffer buffer = ByteBuffer.allocate(values.length * 5);
        for (int value : values) {
            ByteUtils.writeVarint(value, buffer);
        }
        byte[] bytes = new byte[buffer.position()];
        buffer.flip().get(bytes);
        return bytes;
    }

    @ParameterizedTest
    @EnumSource(CompressionType.class)
    void batchesWrittenByProducersAreValid(CompressionType type) throws IOException {
        ByteArrayOutputStream several = new ByteArrayOutputStream();
        for (int records : List.of(1, 7, 3_000)) {
            several.writeBytes(batch(type, records));
        }
        assertThat(content(several.toByteArray())).isEmpty();
        assertThat(content(raw(0, 0, ByteBuffer.allocate(0))))
                .as("emptied by compaction")
                .isEmpty();
    }

    @ParameterizedTest
    @EnumSource(CompressionType.class)
    void aSizeThatExceedsAnyBrokersMemoryIsDetected(CompressionType type) throws IOException {
        byte[] batch = batch(type, 1, 0, varints(Integer.MAX_VALUE - 8, 0, 0));
        assertThat(batch).hasSizeLessThan(120);
        assertThat(content(batch))
                .hasValueSatisfying(problem -> assertThat(problem)
                        .startsWith("batch at offset 100: a broker would need more than 1048576 bytes of memory"));
        assertThat(content(batch(type, 1, 0, varints(12, 0, 0, 0, -1, -1, 1 << 30, 0, 0, 0, 0))))
                .hasValueSatisfying(problem -> assertThat(problem).contains("declares 1073741824 headers in"));
    }

    @ParameterizedTest
    @EnumSource(
            value = CompressionType.class,
            names = {"NONE"},
            mode = EnumSource.Mode.EXCLUDE)
    void aSmallBatchThatExpandsExcessivelyIsDetected(CompressionType type) throws IOException {
        // 100 KB of records without key and value need 2 MB of objects.
        ByteArrayOutputStream many = new ByteArrayOutputStream();
        for (int i = 0; i < 12_000; i++) {
            byte[] record = varints(0, 0, i, -1, -1, 0);
            many.writeBytes(varints(record.length));
            many.writeBytes(record);
        }
        assertThat(content(batch(type, 12_000, 0, many.toByteArray())))
                .hasValueSatisfying(problem -> assertThat(problem).contains("more than 1048576 bytes of memory"));
        byte[] large = bytes(MemoryRecords.withRecords(of(type), new SimpleRecord(new byte[1 << 21])));
        assertThat(large.length).isLessThan(1 << 18);
        assertThat(content(large))
                .hasValueSatisfying(problem -> assertThat(problem).contains("more than 1048576 bytes of memory"));
    }

    @Test
    void sizesInSnappyDataAreCheckedBeforeItIsDecompressed() {
        byte[] raw = {(byte) 0xff, (byte) 0xff, (byte) 0xff, (byte) 0xff, 7, 0, 0, 0};
        assertThat(content(raw(2, 1, ByteBuffer.wrap(raw))))
                .hasValueSatisfying(problem ->
                        assertThat(problem).contains("8 bytes that declares a decompressed size of 2147483647"));
        ByteBuffer framed = ByteBuffer.allocate(32)
                .put(new byte[] {-126, 'S', 'N', 'A', 'P', 'P', 'Y', 0})
                .putInt(1)
                .putInt(1)
                .putInt(500_000_000);
        assertThat(content(raw(2, 1, framed.rewind())))
                .hasValueSatisfying(problem -> assertThat(problem).contains("snappy block of 500000000 bytes"));
    }

    @Test
    void transactionMarkersAreValid() {
        for (ControlRecordType type : List.of(ControlRecordType.ABORT, ControlRecordType.COMMIT)) {
            MemoryRecords marker =
                    MemoryRecords.withEndTransactionMarker(9, (short) 1, new EndTransactionMarker(type, 4));
            assertThat(control(bytes(marker))).isEmpty();
            assertThat(content(bytes(marker))).isEmpty();
        }
        assertThat(control(raw(CONTROL, 0, ByteBuffer.allocate(0))))
                .as("emptied by compaction")
                .isEmpty();
    }

    /** A failback replicates the mark that a stop wrote. */
    @Test
    void theMarkOfAStopIsValid() {
        byte[] record = {28, 0, 0, 0, 8, 0, 0, 0, 7, 4, 0, 0, 0};
        record[0] = (byte) (2 * (record.length - 1));
        assertThat(control(raw(CONTROL, 1, ByteBuffer.wrap(record)))).isEmpty();
        record[8] = 8;
        assertThat(control(raw(CONTROL, 1, ByteBuffer.wrap(record)))).isPresent();
    }

    @Test
    void thePaddedMarkIsValid() {
        byte[] record = {32, 0, 0, 0, 8, 0, 0, 0, 7, 12, 0, 0, 0, 0, 0, 0, 0};
        assertThat(control(raw(CONTROL, 1, ByteBuffer.wrap(record)))).isEmpty();
    }

    /** A control batch of one record. */
    private static byte[] controlBatch(long producerId, int attributes, byte[] key, byte @Nullable [] value) {
        ByteArrayOutputStream record = new ByteArrayOutputStream();
        record.writeBytes(varints(0, 0, 0, key.length));
        record.writeBytes(key);
        record.writeBytes(varints(value == null ? -1 : value.length));
        record.writeBytes(value == null ? new byte[0] : value);
        record.writeBytes(varints(0));
        ByteBuffer content =
                ByteBuffer.allocate(100).put(varints(record.size())).put(record.toByteArray());
        return ByteBuffer.wrap(raw(CONTROL | attributes, 1, content.flip()))
                .putLong(PRODUCER_ID, producerId)
                .array();
    }

    /** The layout of make_tx_control_batch in Redpanda 21.11 to 24.3: the coordinator epoch is always 0. */
    @Test
    void markersOfRedpandaAreValid() {
        assertThat(control(controlBatch(9, TRANSACTIONAL, new byte[] {0, 0, 0, 0}, new byte[6])))
                .isEmpty();
        assertThat(control(controlBatch(9, TRANSACTIONAL, new byte[] {0, 0, 0, 1}, new byte[6])))
                .isEmpty();
    }

    /**
     * Rebuilds two markers from the fields of a published log dump of Confluent Server (docs/deploy/sources.md). The dump's
     * checksums show that these are the bytes that the broker wrote.
     */
    @ParameterizedTest
    @CsvSource({"COMMIT, 0, 0, 1681906504073, 3680477367", "ABORT, 1, 1, 1681907428939, 3624580406"})
    void markersOfConfluentServerAreValid(
            ControlRecordType type, long producerId, short producerEpoch, long timestamp, long checksum) {
        MemoryRecords marker = MemoryRecords.withEndTransactionMarker(
                5, timestamp, 0, producerId, producerEpoch, new EndTransactionMarker(type, 0));
        assertThat(marker.sizeInBytes()).isEqualTo(78);
        assertThat(marker.batches().iterator().next().checksum()).isEqualTo(checksum);
        assertThat(control(bytes(marker))).isEmpty();
    }

    /** Redpanda 21.6 and 21.9 wrote these, and an upgraded cluster can still have them. */
    @Test
    void aMarkerWithoutAValueWouldFailTheAppend() {
        byte[] batch = controlBatch(9, TRANSACTIONAL, new byte[] {0, 0, 0, 1}, null);
        assertThat(control(batch))
                .hasValueSatisfying(problem -> assertThat(problem).contains("it has no value"));
        Record marker = MemoryRecords.readableRecords(ByteBuffer.wrap(batch))
                .records()
                .iterator()
                .next();
        assertThatThrownBy(() -> EndTransactionMarker.deserialize(marker)).isInstanceOf(RuntimeException.class);
    }

    /**
     * Redpanda before 22.1 sent type -1 in place of its internal batches. With a producer, a broker fails to append such a
     * batch; without one, the bridge would take it for the mark of a stop.
     */
    @ParameterizedTest
    @ValueSource(longs = {-1, 9})
    void aVendorsControlTypeIsNamed(long producerId) {
        assertThat(control(controlBatch(producerId, 0, new byte[] {0, 0, -1, -1}, new byte[0])))
                .hasValueSatisfying(problem -> assertThat(problem).contains("control record type -1; accepted: 0"));
    }

    @Test
    void otherControlBatchesAreDetected() throws IOException {
        byte[] good = bytes(MemoryRecords.withEndTransactionMarker(
                9, (short) 1, new EndTransactionMarker(ControlRecordType.ABORT, 4)));
        byte[] unknown = good.clone();
        unknown[HEADER_BYTES + 8] = 77;
        assertThat(control(unknown))
                .hasValueSatisfying(problem -> assertThat(problem).contains("invalid transaction marker"));
        byte[] compressed = good.clone();
        compressed[ATTRIBUTES + 1] |= 4;
        assertThat(control(compressed)).hasValue("control batch at offset 0: it is compressed");
        assertThat(control(raw(CONTROL, 1, ByteBuffer.allocate(2_000))))
                .hasValueSatisfying(problem -> assertThat(problem).contains("2061 bytes with 1 record"));
        assertThat(control(raw(CONTROL, 1 << 30, ByteBuffer.allocate(20))))
                .hasValueSatisfying(problem -> assertThat(problem).contains("1073741824 records"));
        for (byte[] content : List.of(
                new byte[20], varints(Integer.MAX_VALUE, 0), varints(12, 0, 0, 0, -1, -1, 1 << 30, 0, 0, 0, 0))) {
            assertThat(control(raw(CONTROL, 1, ByteBuffer.wrap(content)))).isPresent();
        }
    }

    /** Kafka can read every batch that passes the check, within the memory that the check allows. */
    @Test
    void corruptBatchesThatPassTheCheckAreReadableByKafka() {
        List<byte[]> valid = new ArrayList<>();
        for (CompressionType type : CompressionType.values()) {
            valid.add(batch(type, 12));
        }
        valid.add(bytes(MemoryRecords.withEndTransactionMarker(
                9, (short) 1, new EndTransactionMarker(ControlRecordType.ABORT, 4))));
        int accepted = new HostileInput("batches", 20_000, 16 * MOST)
                .feed(
                        random -> Mutations.of(valid.get(random.nextInt(valid.size())), random),
                        BatchCheckTest::isAccepted);
        assertThat(accepted).isPositive();
    }

    private static boolean isAccepted(byte[] input) {
        try {
            boolean good = content(input).isEmpty() && control(input).isEmpty();
            if (good) {
                read(input);
            }
            return good;
        } catch (WireException e) {
            assertThat(e).hasMessageMatching("(?s).*(corrupt record data|message format).*");
            return false;
        }
    }

    /** Reads the records as the log cleaner does. */
    private static void read(byte[] input) {
        for (RecordBatch batch :
                MemoryRecords.readableRecords(ByteBuffer.wrap(input)).batches()) {
            try (CloseableIterator<Record> records = batch.streamingIterator(BufferSupplier.NO_CACHING)) {
                while (records.hasNext()) {
                    records.next();
                }
            }
        }
    }
}
