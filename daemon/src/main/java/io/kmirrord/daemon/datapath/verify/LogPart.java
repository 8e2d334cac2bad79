// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.datapath.verify;

import io.kmirrord.protocol.BatchHeader;
import io.kmirrord.protocol.RecordBatches;
import io.kmirrord.protocol.WireException;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A part of a replica's log from an offset, as its broker returned it. Immutable.
 *
 * @param bytes whole batches; the first may start below the offset
 * @param logStart log start offset of the replica
 * @param highWatermark of the replica; if there are no bytes, the replica has no records between the offset and it
 * @param damage why the broker cannot read this part of its log, empty if it can
 */
record LogPart(ByteBuffer bytes, long logStart, long highWatermark, String damage) {

    /**
     * The valid batches, up to the first corrupt one.
     *
     * @param end the offset below which the replica has only these batches
     * @param damage the problem of the next batch, empty if there is none
     */
    record Sound(List<BatchHeader> batches, long end, String damage) {
        Sound {
            batches = List.copyOf(batches);
        }
    }

    /** Returns whether both have the same batches, byte for byte, and at least one. */
    boolean holdsTheSame(LogPart other) {
        return bytes.hasRemaining() && bytes.equals(other.bytes);
    }

    /** Offset after the last batch of a part that has one, by its headers alone. */
    long nextOffset() {
        ByteBuf all = Unpooled.wrappedBuffer(bytes);
        BatchHeader header = RecordBatches.headerAt(all, 0);
        while (header.position() + header.sizeInBytes() < all.readableBytes()) {
            header = RecordBatches.headerAt(all, header.position() + header.sizeInBytes());
        }
        return header.nextOffset();
    }

    /**
     * Checks every batch: its checksum, and its offsets, since the checksum does not cover the base offset.
     *
     * @param from batches that end below it are left out
     * @param until the first batch that begins at or above it ends the part
     */
    Sound sound(long from, long until) {
        if (!damage.isEmpty()) {
            return new Sound(List.of(), from, damage);
        }
        if (!bytes.hasRemaining()) {
            return new Sound(List.of(), Math.max(from, Math.min(until, highWatermark)), "");
        }
        ByteBuf all = Unpooled.wrappedBuffer(bytes);
        List<BatchHeader> sound = new ArrayList<>();
        long end = from;
        BatchHeader header = header(all, 0);
        while (header != null) {
            BatchHeader next = header(all, header.position() + header.sizeInBytes());
            // Regardless of its offsets, it precedes the batch that contains the first offset.
            boolean before = next != null && next.baseOffset() <= from && next.lastOffset() >= from;
            if (!before) {
                String problem = problem(all, header, end, sound.isEmpty(), next);
                if (!problem.isEmpty()) {
                    return new Sound(sound, end, problem);
                }
                if (header.baseOffset() >= until) {
                    return new Sound(sound, until, "");
                }
                if (header.lastOffset() >= from) {
                    sound.add(header);
                    end = header.nextOffset();
                }
            }
            header = next;
        }
        return new Sound(sound, end, sound.isEmpty() && end == from ? "damaged: no batch can be read" : "");
    }

    /** Returns null after the last batch, and at a position without a batch. */
    private static @Nullable BatchHeader header(ByteBuf all, int position) {
        try {
            return position < all.readableBytes() ? RecordBatches.headerAt(all, position) : null;
        } catch (WireException e) {
            return null;
        }
    }

    /** @param first whether it may begin below {@code end} */
    private static String problem(
            ByteBuf all, BatchHeader header, long end, boolean first, @Nullable BatchHeader next) {
        if (!RecordBatches.checksumFits(all, header)) {
            return "damaged: the batch checksum does not match";
        }
        boolean ahead = next != null && next.baseOffset() <= header.baseOffset() && next.baseOffset() >= end;
        boolean fits = !ahead && (header.baseOffset() >= end || first) && header.lastOffsetDelta() >= 0;
        return fits
                ? ""
                : "damaged: the batch header declares offsets " + header.baseOffset() + " to " + header.lastOffset();
    }

    /** Returns the batches from an offset on; null if there are none, or if any is damaged. */
    @Nullable
    LogPart remainder(long offset) {
        Sound rest = sound(offset, Long.MAX_VALUE);
        if (rest.batches().isEmpty() || !rest.damage().isEmpty()) {
            return null;
        }
        int at = rest.batches().get(0).position();
        return new LogPart(bytes.slice(bytes.position() + at, bytes.remaining() - at), logStart, highWatermark, "");
    }

    /** Returns the bytes of one of its batches. */
    ByteBuffer batch(BatchHeader header) {
        return bytes.slice(bytes.position() + header.position(), header.sizeInBytes());
    }
}
