// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.salvage.replay;

import java.io.Closeable;
import java.io.DataInputStream;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.zip.CRC32C;
import org.apache.kafka.common.record.internal.Record;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.common.utils.internals.BufferSupplier;
import org.apache.kafka.common.utils.internals.CloseableIterator;
import org.jspecify.annotations.Nullable;

/** Looks up the records of a verified salvage by offset. Ascending offsets take one pass over the file. For one thread; blocks. */
final class SalvageCursor implements Closeable {
    private static final int INDEX_INTERVAL_BYTES = 256 << 10;

    private final SalvageFile file;
    private final FileChannel channel;
    /** Positions of some batches that were read, by base offset. */
    private final NavigableMap<Long, Long> index = new TreeMap<>(Map.of(-1L, 0L));

    private DataInputStream in;
    private long position;
    private long requested = -1;
    private int epoch;
    private @Nullable CloseableIterator<Record> records;
    private @Nullable Record current;

    SalvageCursor(SalvageFile file) throws IOException {
        this.file = file;
        channel = FileChannel.open(Path.of(file.salvage().path()));
        in = SalvageFile.stream(channel, 0);
    }

    /** Returns the record at an offset, which is 0 or more, if its batch has that leader epoch. */
    Optional<Record> find(int leaderEpoch, long offset) throws IOException {
        if (offset < requested) {
            endBatch();
            position = Objects.requireNonNull(index.floorEntry(offset)).getValue();
            in = SalvageFile.stream(channel, position);
        }
        requested = offset;
        while (current == null || current.offset() < offset) {
            if (records != null && records.hasNext()) {
                current = records.next();
            } else if (position < file.salvage().bytes()) {
                nextBatch();
            } else {
                return Optional.empty();
            }
        }
        return Optional.of(current).filter(record -> record.offset() == offset && epoch == leaderEpoch);
    }

    private void nextBatch() throws IOException {
        endBatch();
        RecordBatch batch = file.next(in, position, new CRC32C());
        if (position >= index.lastEntry().getValue() + INDEX_INTERVAL_BYTES) {
            index.put(batch.baseOffset(), position);
        }
        position += batch.sizeInBytes();
        epoch = batch.partitionLeaderEpoch();
        if (batch.lastOffset() >= requested) {
            records = batch.streamingIterator(BufferSupplier.NO_CACHING);
        }
    }

    private void endBatch() {
        if (records != null) {
            records.close();
        }
        records = null;
        current = null;
    }

    @Override
    public void close() throws IOException {
        endBatch();
        channel.close();
    }
}
