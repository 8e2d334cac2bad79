// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.salvage.replay;

import io.kmirrord.cli.base.io.CliError;
import io.kmirrord.cli.base.io.CliException;
import io.kmirrord.model.view.RecordValue;
import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.zip.CRC32C;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.Record;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.common.utils.internals.BufferSupplier;
import org.apache.kafka.common.utils.internals.CloseableIterator;

/** Reads a salvage of any size, one batch at a time. Blocks. */
record SalvageFile(RecordValue.Salvage salvage, Consumer<String> progress) {
    private static final int PREFIX_BYTES = 12;
    /** Above a broker's default request limit. A damaged length must not exhaust the heap. */
    static final int MAX_BATCH_BYTES = 128 << 20;

    /** Passes on each batch and its position, from a byte position on. A read from 0 verifies the file's checksum at its end. */
    void read(long start, BiConsumer<RecordBatch, Long> batches) throws IOException {
        CRC32C crc = new CRC32C();
        try (FileChannel file = FileChannel.open(Path.of(salvage.path()))) {
            if (file.size() != salvage.bytes()) {
                throw damaged("it has " + file.size() + " bytes instead of " + salvage.bytes());
            }
            DataInputStream in = stream(file, start);
            long position = start;
            long shown = 0;
            while (position < salvage.bytes()) {
                RecordBatch batch = next(in, position, crc);
                batches.accept(batch, position);
                position += batch.sizeInBytes();
                if ((position - start) >> 24 > shown) {
                    shown = (position - start) >> 24;
                    progress.accept(100 * position / salvage.bytes() + "%");
                }
            }
        } catch (NoSuchFileException e) {
            throw damaged("the file is missing, but its manifest exists");
        }
        if (start == 0 && crc.getValue() != salvage.crc32c()) {
            throw damaged("its CRC32C is " + Long.toHexString(crc.getValue()) + " instead of "
                    + Long.toHexString(salvage.crc32c()));
        }
    }

    static DataInputStream stream(FileChannel file, long position) throws IOException {
        return new DataInputStream(new BufferedInputStream(Channels.newInputStream(file.position(position)), 1 << 16));
    }

    /** Reads and verifies the batch at the position of a stream. */
    RecordBatch next(DataInputStream in, long position, CRC32C crc) throws IOException {
        try {
            long offset = in.readLong();
            int length = in.readInt();
            if (offset < 0 || offset >= salvage.endOffset() || length <= 0 || length > salvage.bytes() - position) {
                throw damaged("no valid record batch at byte " + position);
            }
            if (length > MAX_BATCH_BYTES) {
                throw new ReplayException("the batch at offset " + offset + " of " + salvage.path() + " has " + length
                        + " bytes; accepted: up to " + MAX_BATCH_BYTES
                        + ". Read it with `mirrorctl salvage export` and kafka-dump-log.sh");
            }
            byte[] content = new byte[PREFIX_BYTES + length];
            ByteBuffer.wrap(content).putLong(offset).putInt(length);
            in.readFully(content, PREFIX_BYTES, length);
            crc.update(content);
            RecordBatch batch = MemoryRecords.readableRecords(ByteBuffer.wrap(content))
                    .batches()
                    .iterator()
                    .next();
            batch.ensureValid();
            return batch;
        } catch (EOFException | KafkaException e) {
            throw damaged("the batch at byte " + position + " is invalid: " + e);
        }
    }

    /** Decompresses one record at a time. */
    static void records(RecordBatch batch, Consumer<Record> records) {
        try (CloseableIterator<Record> each = batch.streamingIterator(BufferSupplier.NO_CACHING)) {
            each.forEachRemaining(records);
        }
    }

    private CliException damaged(String why) {
        return CliError.SALVAGE_DAMAGED.with(salvage.path(), why);
    }
}
