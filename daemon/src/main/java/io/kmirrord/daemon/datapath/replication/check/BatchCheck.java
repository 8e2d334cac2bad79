// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.datapath.replication.check;

import io.kmirrord.model.settings.Plural;
import io.kmirrord.protocol.BatchHeader;
import io.kmirrord.protocol.RecordBatches;
import io.netty.buffer.ByteBuf;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.common.InvalidRecordException;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.internal.CompressionType;
import org.apache.kafka.common.record.internal.ControlRecordType;
import org.apache.kafka.common.record.internal.EndTransactionMarker;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.Record;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.common.utils.internals.BufferSupplier;

/**
 * Finds record batches that would harm a broker that reads their records. The broker allocates the memory that a size field specifies, and
 * a thread that runs out of memory, such as the log cleaner's, dies. A source that validates produced records has no such batches.
 * Stateless; never moves the indices of a buffer.
 */
public final class BatchCheck {
    private static final int COMPRESSION = 0x07;
    /** Kafka's own control records have fewer than 100 bytes. */
    private static final int MOST_CONTROL_BYTES = 1 << 10;

    /** The mark that a stop of kmirrord writes, and KIP-1279 (MIRROR_PID_RESET). Kafka 4.4 has no name for it. */
    private static final short MARK = 7;

    private static final int HEADER_BYTES = 61;

    private BatchCheck() {}

    /**
     * Checks the control batches, which a broker reads while it appends them.
     *
     * @return the problem of the first invalid batch, with its offset; empty if all are valid
     */
    public static Optional<String> control(ByteBuf records, List<BatchHeader> headers) {
        for (BatchHeader header : headers) {
            if (header.isControl()) {
                String problem = control(records, header);
                if (!problem.isEmpty()) {
                    return Optional.of("control batch at offset " + header.baseOffset() + ": " + problem);
                }
            }
        }
        return Optional.empty();
    }

    private static String control(ByteBuf records, BatchHeader header) {
        if (header.sizeInBytes() > MOST_CONTROL_BYTES || header.recordCount() > 1) {
            return header.sizeInBytes() + " bytes with " + Plural.of(header.recordCount(), "record")
                    + "; accepted: up to " + MOST_CONTROL_BYTES + " bytes with one record";
        }
        if ((header.attributes() & COMPRESSION) != 0) {
            return "it is compressed";
        }
        ByteBuffer bytes = bytes(records, header);
        try {
            read(bytes.duplicate(), header, MOST_CONTROL_BYTES);
            for (RecordBatch batch : MemoryRecords.readableRecords(bytes).batches()) {
                for (Record marker : batch) {
                    if (!isMark(batch, marker)) {
                        requireMarker(marker);
                    }
                }
            }
            return "";
        } catch (IOException | RuntimeException e) {
            return "invalid transaction marker: " + e.getMessage();
        }
    }

    /** Kafka's parser has no usable message for a missing key or value, and does not name an unknown type. */
    private static void requireMarker(Record marker) {
        if (!marker.hasKey()) {
            throw new InvalidRecordException("it has no key");
        }
        short type = ControlRecordType.parseTypeId(marker.key());
        if (type != ControlRecordType.ABORT.type() && type != ControlRecordType.COMMIT.type()) {
            throw new InvalidRecordException("control record type " + type + "; accepted: 0 (abort) and 1 (commit)");
        }
        if (!marker.hasValue()) {
            throw new InvalidRecordException("it has no value, from which a broker reads the coordinator epoch");
        }
        EndTransactionMarker.deserialize(marker);
    }

    /** A broker reads no marker of a batch without a producer. */
    private static boolean isMark(RecordBatch batch, Record marker) {
        ByteBuffer key = marker.key();
        return !batch.hasProducerId()
                && key != null
                && key.remaining() == 2 * Short.BYTES
                && key.getShort(key.position() + Short.BYTES) == MARK;
    }

    /**
     * Reads the records of all batches, as the cleaner does in a compacted topic. Takes as long as their decompression, up to the limit.
     *
     * @param mostBytes of memory that a broker may need for the records of one batch
     * @return the problem of the first invalid batch, with its offset; empty if all are valid
     * @throws IllegalStateException if a compression library cannot be loaded, which says nothing about the batch
     */
    public static Optional<String> content(ByteBuf records, long mostBytes) {
        for (BatchHeader header : RecordBatches.headers(records)) {
            try {
                read(bytes(records, header), header, mostBytes);
            } catch (IOException | RuntimeException | LinkageError e) {
                requireCodec(e);
                return Optional.of("batch at offset " + header.baseOffset() + ": " + e.getMessage());
            }
        }
        return Optional.empty();
    }

    /** Kafka wraps the error of a library that does not load. */
    private static void requireCodec(Throwable failure) {
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            if (cause instanceof LinkageError) {
                throw new IllegalStateException(
                        "the daemon cannot load a compression library (" + cause
                                + "); set -Djava.io.tmpdir in jvm.options to a writable directory without noexec,"
                                + " and restart the daemon",
                        failure);
            }
        }
    }

    private static ByteBuffer bytes(ByteBuf records, BatchHeader header) {
        return records.nioBuffer(records.readerIndex() + header.position(), header.sizeInBytes());
    }

    private static void read(ByteBuffer batch, BatchHeader header, long mostBytes) throws IOException {
        ByteBuffer content = batch.position(batch.position() + HEADER_BYTES).slice();
        if (header.recordCount() == 0 && !content.hasRemaining()) {
            // Compaction has removed all records of this batch.
            return;
        }
        CompressionType type = CompressionType.forId(header.attributes() & COMPRESSION);
        if (type == CompressionType.SNAPPY) {
            SnappyBlocks.check(content.duplicate());
        }
        try (InputStream in = Compression.of(type).build().wrapForInput(content, (byte) 2, BufferSupplier.NO_CACHING)) {
            new RecordWalk(in, mostBytes).read(header.recordCount(), header.lastOffsetDelta());
        }
    }
}
