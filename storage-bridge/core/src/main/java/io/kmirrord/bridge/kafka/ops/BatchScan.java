// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.bridge.kafka.ops;

import io.kmirrord.bridge.wire.BridgeException;
import io.kmirrord.bridge.wire.ErrorCode;
import java.nio.ByteBuffer;

/**
 * Headers of a chunk of record batches; nothing is decompressed and no checksum is verified, because the broker does that when it appends.
 * Immutable.
 *
 * <pre>
 * byte of a batch  0            8       12     16     17   21          23               57      61
 *                  base offset  length  epoch  magic  crc  attributes  last offset Δ …  count   records
 * </pre>
 *
 * @param bytes size of the whole chunk
 * @param records sum of the counts in the headers
 * @param firstBaseOffset base offset of the first batch
 * @param firstLastOffset last offset of the first batch
 * @param firstEpoch lowest epoch: epochs never decrease within a chunk
 * @param lastEpoch highest epoch
 * @param largestBatch size in bytes of the largest batch
 */
record BatchScan(
        int bytes,
        long records,
        long firstBaseOffset,
        long firstLastOffset,
        int firstEpoch,
        int lastEpoch,
        int largestBatch) {
    /** For each marker of an append, Kafka visits its producer's later transactions in that append, which takes quadratic time. */
    static final int MOST_MARKERS = 128;

    static final int LENGTH_OFFSET = 8;
    static final int EPOCH_OFFSET = 12;
    static final int MAGIC_OFFSET = 16;
    static final int LAST_OFFSET_DELTA_OFFSET = 23;
    static final int COUNT_OFFSET = 57;
    static final int HEADER_BYTES = 61;
    /** Bytes of a batch that its length field does not count. */
    static final int LOG_OVERHEAD = 12;

    /**
     * Reads the headers from position to limit; the buffer is not changed.
     *
     * @throws BridgeException {@link ErrorCode#CORRUPT}, {@link ErrorCode#OLD_MESSAGE_FORMAT} or
     *     {@link ErrorCode#EPOCH_FALLING} naming the batch
     */
    static BatchScan of(ByteBuffer chunk) throws BridgeException {
        int at = chunk.position();
        if (at == chunk.limit()) {
            throw corrupt("the chunk is empty; accepted: one or more complete batches");
        }
        int largest = 0;
        long records = 0;
        long firstLast = 0;
        long last = -1;
        int epoch = -1;
        while (at < chunk.limit()) {
            int size = sizeOf(chunk, at);
            long base = chunk.getLong(at);
            int delta = chunk.getInt(at + LAST_OFFSET_DELTA_OFFSET);
            int count = chunk.getInt(at + COUNT_OFFSET);
            if (base < 0 || delta < 0 || base > Long.MAX_VALUE - delta || count < 0) {
                throw corrupt("batch at byte " + at + " has base offset " + base + ", last offset delta " + delta
                        + " and count " + count + "; accepted: none below 0");
            }
            if (base <= last) {
                throw corrupt("batch with base offset " + base + " follows offset " + last + "; offsets must increase");
            }
            int batchEpoch = chunk.getInt(at + EPOCH_OFFSET);
            if (batchEpoch < 0) {
                throw corrupt(
                        "batch with base offset " + base + " has leader epoch " + batchEpoch + "; accepted: 0 or more");
            }
            if (batchEpoch < epoch) {
                throw new BridgeException(
                        ErrorCode.EPOCH_FALLING,
                        epoch,
                        "batch with base offset " + base + " has leader epoch " + batchEpoch + " after a batch with "
                                + epoch + "; epochs must not decrease");
            }
            last = base + delta;
            firstLast = at == chunk.position() ? last : firstLast;
            epoch = batchEpoch;
            records += count;
            largest = Math.max(largest, size);
            at += size;
        }
        return new BatchScan(
                chunk.remaining(),
                records,
                chunk.getLong(chunk.position()),
                firstLast,
                chunk.getInt(chunk.position() + EPOCH_OFFSET),
                epoch,
                largest);
    }

    /**
     * Returns the size in bytes of the batch that starts at a position in the buffer.
     *
     * @throws BridgeException if no whole batch of magic 2 starts there
     */
    static int sizeOf(ByteBuffer chunk, int at) throws BridgeException {
        int left = chunk.limit() - at;
        if (left <= MAGIC_OFFSET) {
            throw corrupt(left + " bytes after the last whole batch; accepted: whole batches only");
        }
        int magic = chunk.get(at + MAGIC_OFFSET);
        if (magic == 0 || magic == 1) {
            throw new BridgeException(
                    ErrorCode.OLD_MESSAGE_FORMAT,
                    magic,
                    "batch with base offset " + chunk.getLong(at) + " has message format " + magic
                            + ", which Kafka 4.0 and later cannot write; accepted: format 2. Rewrite the topic on the source"
                            + " (message.format.version), or mirror it from the first offset in format 2");
        }
        int length = chunk.getInt(at + LENGTH_OFFSET);
        if (magic != 2 || length < HEADER_BYTES - LOG_OVERHEAD || length > left - LOG_OVERHEAD) {
            throw corrupt("batch at byte " + at + " with base offset " + chunk.getLong(at) + " has magic " + magic
                    + " and length " + length + " where " + left
                    + " bytes are left; accepted: whole batches of magic 2");
        }
        return length + LOG_OVERHEAD;
    }

    /**
     * Returns how many bytes of whole batches from position on fit into a size, at least one batch.
     * They include at most {@link #MOST_MARKERS} control batches.
     *
     * @throws BridgeException as {@link #of}
     */
    static int bytesFitting(ByteBuffer chunk, int maxBytes) throws BridgeException {
        int at = chunk.position();
        int markers = 0;
        while (at < chunk.limit() && markers < MOST_MARKERS) {
            int size = sizeOf(chunk, at);
            if (at > chunk.position() && at - chunk.position() + size > maxBytes) {
                break;
            }
            if ((chunk.getShort(at + ControlBatch.ATTRIBUTES_OFFSET) & ControlBatch.ATTRIBUTE_CONTROL) != 0) {
                markers++;
            }
            at += size;
        }
        return at - chunk.position();
    }

    /** Returns the size of the complete batches from the buffer's position; a batch that extends past the limit is excluded. */
    static int wholeBytes(ByteBuffer chunk) {
        int at = chunk.position();
        while (chunk.limit() - at >= LOG_OVERHEAD) {
            int length = chunk.getInt(at + LENGTH_OFFSET);
            if (length < 0 || length > chunk.limit() - at - LOG_OVERHEAD) {
                break;
            }
            at += LOG_OVERHEAD + length;
        }
        return at - chunk.position();
    }

    private static BridgeException corrupt(String message) {
        return new BridgeException(ErrorCode.CORRUPT, message);
    }
}
