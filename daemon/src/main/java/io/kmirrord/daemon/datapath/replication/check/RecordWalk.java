// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.datapath.replication.check;

import io.kmirrord.model.settings.Plural;
import java.io.IOException;
import java.io.InputStream;

/** Iterates over the records of one batch and checks their sizes, without retaining them. For one thread, used once. */
final class RecordWalk {
    /** A broker's memory overhead for a record and for a header, in addition to their bytes. */
    private static final int RECORD_BYTES = 160;

    private static final int HEADER_BYTES = 80;
    private static final int BUFFER_BYTES = 1 << 14;

    private final InputStream in;
    private final long mostBytes;
    private final byte[] buffer = new byte[BUFFER_BYTES];
    private int at;
    private int filled;
    /** The bytes consumed from the buffer before its current content. */
    private long before;

    private long memory;

    /**
     * Creates an instance.
     *
     * @param in decompressed records
     * @param mostBytes of memory that a broker may need for all of them
     */
    RecordWalk(InputStream in, long mostBytes) {
        this.in = in;
        this.mostBytes = mostBytes;
    }

    /**
     * Reads all records.
     *
     * @throws IOException if they do not match the batch header, or need too much memory; its message describes the problem
     */
    void read(int count, int lastOffsetDelta) throws IOException {
        int last = -1;
        for (int i = 0; i < count; i++) {
            int delta = record(last);
            // Old clients wrote deltas that do not increase, and brokers accepted them. They are harmless.
            if (delta < 0) {
                throw new IOException("record " + i + " has offset delta " + delta + " after " + last
                        + "; the batch's last offset delta is " + lastOffsetDelta);
            }
            last = delta;
        }
        if (at < filled || fill()) {
            throw new IOException("it contains more than the " + Plural.of(count, "record") + " that it declares");
        }
    }

    /** Reads one record and returns its offset delta. */
    private int record(int previous) throws IOException {
        int size = varint();
        if (size < 0) {
            throw new IOException("a record of " + size + " bytes after offset delta " + previous);
        }
        need((long) size + RECORD_BYTES);
        long end = position() + size;
        skip(1, end);
        varlong();
        int delta = varint();
        field(end, -1);
        field(end, -1);
        int headers = varint();
        // A header takes two bytes or more: a size each for key and value.
        if (headers < 0 || headers > (end - position()) / 2) {
            throw new IOException("record at offset delta " + delta + " declares " + headers + " headers in "
                    + (end - position()) + " bytes");
        }
        need((long) headers * HEADER_BYTES);
        for (int i = 0; i < headers; i++) {
            field(end, 0);
            field(end, -1);
        }
        if (position() != end) {
            throw new IOException("record at offset delta " + delta + " does not have its declared size");
        }
        return delta;
    }

    private void need(long bytes) throws IOException {
        memory += bytes;
        if (memory > mostBytes) {
            throw new IOException(
                    "a broker would need more than " + mostBytes + " bytes of memory to read its records");
        }
    }

    /** Skips a size field and that many bytes. */
    private void field(long end, int lowest) throws IOException {
        int size = varint();
        if (size < lowest) {
            throw new IOException("a field of " + size + " bytes in a record");
        }
        skip(Math.max(size, 0), end);
    }

    private void skip(int bytes, long end) throws IOException {
        if (bytes > end - position()) {
            throw new IOException(
                    "a field of " + bytes + " bytes in a record that has " + (end - position()) + " left");
        }
        int left = bytes;
        while (left > filled - at) {
            left -= filled - at;
            at = filled;
            if (!fill()) {
                throw endless();
            }
        }
        at += left;
    }

    private int varint() throws IOException {
        long value = varlong();
        if (value != (int) value) {
            throw new IOException("a number of " + value + " in a record");
        }
        return (int) value;
    }

    /** Reads 7 bits per byte, least significant first; the lowest bit of the value is the sign. */
    private long varlong() throws IOException {
        long value = 0;
        for (int shift = 0; shift < Long.SIZE; shift += 7) {
            if (at == filled && !fill()) {
                throw endless();
            }
            byte next = buffer[at++];
            value |= (next & 0x7fL) << shift;
            if (next >= 0) {
                return value >>> 1 ^ -(value & 1);
            }
        }
        throw new IOException("a number of more than 64 bits in a record");
    }

    private static IOException endless() {
        return new IOException("its records end too early");
    }

    private long position() {
        return before + at;
    }

    /** Returns false at the end. */
    private boolean fill() throws IOException {
        before += filled;
        at = 0;
        filled = Math.max(in.read(buffer), 0);
        return filled > 0;
    }
}
