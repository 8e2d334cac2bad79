// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.datapath.verify;

import io.kmirrord.daemon.datapath.salvage.FreeSpace;
import io.kmirrord.statetopic.files.Durable;
import java.io.Closeable;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * Append-only buckets of bytes in a temporary file. Each is a chain of blocks, of which only the last is in memory. The file is
 * created for the first full block and unlinked immediately, so a crash leaves no data. For one thread, which it blocks.
 */
final class BucketFile implements Closeable {
    static final int BLOCK_BYTES = 32 << 10;

    private static final long RESERVE_BYTES = 256L << 20;
    private static final int BLOCKS_PER_SPACE_CHECK = 128;
    /** The position of the next block, and the length of this one. */
    private static final int HEADER_BYTES = Long.BYTES + Integer.BYTES;

    record Disk(Path dir, FreeSpace space, int blockBytes) {}

    private final class Bucket {
        final ByteBuffer last = ByteBuffer.allocate(disk.blockBytes()).position(HEADER_BYTES);
        final CRC32C written = new CRC32C();
        final long firstAt = allocate();
        long lastAt = firstAt;
    }

    private final Disk disk;
    private final Map<Integer, Bucket> buckets = new HashMap<>();
    private @Nullable FileChannel channel;
    private long size;
    private long blocks;

    BucketFile(Disk disk) {
        this.disk = disk;
    }

    /** Returns the buffer into which to put the next bytes of a bucket. After an error, the file can only be closed. */
    ByteBuffer append(int index, int bytes) throws IOException {
        Bucket bucket = buckets.computeIfAbsent(index, first -> new Bucket());
        ByteBuffer block = bucket.last;
        if (block.remaining() < bytes) {
            FileChannel file = channel();
            if (blocks++ % BLOCKS_PER_SPACE_CHECK == 0) {
                requireSpace();
            }
            long nextAt = allocate();
            block.putLong(0, nextAt).putInt(Long.BYTES, block.position()).clear();
            bucket.written.update(block.duplicate());
            Durable.write(file.position(bucket.lastAt), block);
            bucket.lastAt = nextAt;
            block.position(HEADER_BYTES);
        }
        return block;
    }

    /** Passes on a bucket, block by block. After an error, the delivered data must be discarded. */
    void read(int index, Consumer<ByteBuffer> reader) throws IOException {
        Bucket bucket = buckets.get(index);
        if (bucket == null) {
            return;
        }
        CRC32C read = new CRC32C();
        ByteBuffer block = ByteBuffer.allocate(disk.blockBytes());
        long at = bucket.firstAt;
        while (at < bucket.lastAt) {
            block.clear();
            while (block.hasRemaining()) {
                if (channel().read(block, at + block.position()) < 0) {
                    throw new EOFException("the temporary file ends in the block at byte " + at);
                }
            }
            if (block.getLong(0) <= at) {
                throw new IOException("the temporary file is damaged at byte " + at);
            }
            read.update(block.array());
            at = block.getLong(0);
            reader.accept(block.limit(block.getInt(Long.BYTES)).position(HEADER_BYTES));
        }
        if (read.getValue() != bucket.written.getValue()) {
            throw new IOException("the checksum of the temporary file does not match");
        }
        reader.accept(bucket.last.duplicate().flip().position(HEADER_BYTES));
    }

    private long allocate() {
        size += disk.blockBytes();
        return size - disk.blockBytes();
    }

    /** Salvages, and possibly the broker, need the same disk. */
    private void requireSpace() throws IOException {
        long free = disk.space().usableBytes(disk.dir());
        long needed = RESERVE_BYTES + size;
        if (free < needed) {
            throw new IOException(free + " bytes are free, but " + needed + " must remain free");
        }
    }

    private FileChannel channel() throws IOException {
        if (channel == null) {
            Durable.createFolder(disk.dir(), disk.dir());
            channel = FileChannel.open(
                    Files.createTempFile(disk.dir(), "verify-", ".tmp"),
                    StandardOpenOption.READ,
                    StandardOpenOption.WRITE,
                    StandardOpenOption.DELETE_ON_CLOSE);
        }
        return channel;
    }

    @Override
    public void close() throws IOException {
        buckets.clear();
        if (channel != null) {
            channel.close();
        }
    }
}
