// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.testkit.compare;

import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Reads the batches of a partition directory in order, across segments. A live log may grow meanwhile: the cursor reads the batches that
 * exist when it reaches a segment's end, and ignores an unfinished batch at the very end of the log. All segments are opened up front, so
 * that retention or the log cleaner may delete them meanwhile. Not thread-safe.
 */
public final class BatchCursor implements AutoCloseable {

    /** Larger than any batch that a broker accepts in practice (message.max.bytes is an int, but is never set this high). */
    private static final int MAX_BATCH_BYTES = 512 << 20;

    private static final int OPEN_ATTEMPTS = 10;

    private final List<Path> segments;
    private final List<FileChannel> channels = new ArrayList<>();
    private int segmentIndex;
    private long position;
    private long endOffset;

    private BatchCursor(List<Path> segments) {
        this.segments = segments;
        this.endOffset = SegmentFiles.baseOffset(segments.get(0));
    }

    /** Opens a partition directory at its first batch. */
    public static BatchCursor open(Path directory) throws IOException {
        for (int attempt = 1; ; attempt++) {
            BatchCursor cursor = new BatchCursor(SegmentFiles.list(directory));
            try {
                for (Path segment : cursor.segments) {
                    cursor.channels.add(FileChannel.open(segment, StandardOpenOption.READ));
                }
                return cursor;
            } catch (IOException e) {
                cursor.close();
                // The broker may have deleted a segment since the listing.
                if (!(e instanceof NoSuchFileException) || attempt == OPEN_ATTEMPTS) {
                    throw e;
                }
            }
        }
    }

    /** Returns the base offset of the first segment. */
    public long startOffset() {
        return SegmentFiles.baseOffset(segments.get(0));
    }

    /** Returns the log end offset, as far as batches were read. */
    public long endOffset() {
        return endOffset;
    }

    /**
     * Returns the next batch, or null at the end of the log.
     *
     * @throws IOException if a batch is torn in the middle of the log, has an impossible length, or another format
     */
    public @Nullable LogBatch next() throws IOException {
        while (true) {
            LogBatch batch = read(channels.get(segmentIndex));
            if (batch != null || segmentIndex == segments.size() - 1) {
                return batch;
            }
            segmentIndex++;
            position = 0;
            endOffset = Math.max(endOffset, SegmentFiles.baseOffset(segments.get(segmentIndex)));
        }
    }

    private @Nullable LogBatch read(FileChannel open) throws IOException {
        Path segment = segments.get(segmentIndex);
        long available = open.size() - position;
        if (available < BatchHeader.LENGTH_OVERHEAD + 5) {
            return endOfSegment(segment, available);
        }
        ByteBuffer prefix = readFully(open, position, BatchHeader.LENGTH_OVERHEAD + 5);
        int length = prefix.getInt(8);
        byte magic = prefix.get(BatchHeader.MAGIC_POSITION);
        if (magic != 2) {
            throw new IOException("Batch of magic " + magic + ", expected 2: " + segment + " at byte " + position);
        }
        if (length < BatchHeader.SIZE - BatchHeader.LENGTH_OVERHEAD || length > MAX_BATCH_BYTES) {
            throw new IOException("Batch length " + length + " is impossible: " + segment + " at byte " + position);
        }
        int size = BatchHeader.LENGTH_OVERHEAD + length;
        if (available < size) {
            return endOfSegment(segment, available);
        }
        ByteBuffer bytes = readFully(open, position, size);
        LogBatch batch = new LogBatch(BatchHeader.parse(bytes, 0), bytes, segment, position);
        position += size;
        endOffset = Math.max(endOffset, batch.header().nextOffset());
        return batch;
    }

    private @Nullable LogBatch endOfSegment(Path segment, long left) throws IOException {
        if (left > 0 && segmentIndex < segments.size() - 1) {
            throw new IOException(
                    "Torn batch of " + left + " bytes inside the log: " + segment + " at byte " + position);
        }
        return null;
    }

    private static ByteBuffer readFully(FileChannel channel, long at, int size) throws IOException {
        ByteBuffer buffer = ByteBuffer.allocate(size);
        while (buffer.hasRemaining()) {
            if (channel.read(buffer, at + buffer.position()) < 0) {
                throw new EOFException("File became shorter while it was read, at byte " + (at + buffer.position()));
            }
        }
        return buffer.flip();
    }

    @Override
    public void close() throws IOException {
        for (FileChannel channel : channels) {
            channel.close();
        }
    }
}
