// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.verify;

import io.kmirrord.protocol.BatchHeader;
import io.kmirrord.protocol.ErrorCategory;
import io.kmirrord.protocol.WireException;
import java.util.function.Consumer;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.record.internal.ControlRecordType;
import org.apache.kafka.common.record.internal.Record;
import org.apache.kafka.common.utils.internals.CloseableIterator;

/** Reads one log into a {@link KeyTable}. For one thread, which it blocks. A read that fails throws {@link WireException}. */
final class KeyScan {
    private static final int TRANSACTIONAL = 0x10;

    private final int log;
    private final String name;
    private final boolean onSource;
    private final ReplicaReader reader;
    private final PartitionRun.Host host;
    private long position;
    private long end;
    private long logStart;
    private long removedBelow;

    /**
     * @param log its index in the table
     * @param name for messages
     */
    KeyScan(int log, String name, boolean onSource, ReplicaReader reader, long from, long end, PartitionRun.Host host) {
        this.log = log;
        this.name = name;
        this.onSource = onSource;
        this.reader = reader;
        this.position = from;
        this.end = end;
        this.host = host;
    }

    boolean isOnSource() {
        return onSource;
    }

    long position() {
        return position;
    }

    boolean hasMore() {
        return position < end;
    }

    /** Returns the highest log start offset that the broker has reported. */
    long logStart() {
        return logStart;
    }

    /** Returns the offset from which the scan has missed no record. */
    long removedBelow() {
        return removedBelow;
    }

    /** Moves the end of the scan to the current high watermark. */
    void extend() throws InterruptedException {
        end = Math.max(end, read(end, 1).highWatermark());
    }

    /** Adds the records of one fetch to the table, and returns the bytes read. */
    long advance(KeyTable table, int maxBytes) throws InterruptedException {
        LogPart part = readRetained(position, maxBytes);
        if (position < logStart) {
            skipTo(logStart);
            return 0;
        }
        LogPart.Sound sound = sound(part, position, end);
        for (BatchHeader batch : sound.batches()) {
            skipTo(batch.baseOffset());
            forEach(part, batch, record -> add(table, batch, record));
            skipTo(batch.nextOffset());
        }
        skipTo(sound.end());
        return part.bytes().remaining();
    }

    /** Returns whether the log has a record at an offset now. */
    boolean has(long offset) throws InterruptedException {
        LogPart part = readRetained(offset, 1);
        if (onSource) {
            host.readFromSource(part.bytes().remaining());
        }
        boolean[] found = {false};
        if (offset >= logStart) {
            for (BatchHeader batch : sound(part, offset, offset + 1).batches()) {
                forEach(part, batch, record -> found[0] |= record.offset() == offset);
            }
        }
        return found[0];
    }

    private void add(KeyTable table, BatchHeader batch, Record record) {
        if (record.offset() < position) {
            return;
        }
        skipTo(record.offset());
        position++;
        if (!record.hasKey()) {
            return;
        }
        if (batch.isControl()) {
            ControlRecordType type = ControlRecordType.parse(record.key());
            if (type == ControlRecordType.COMMIT || type == ControlRecordType.ABORT) {
                table.endTransaction(log, batch.producerId(), type == ControlRecordType.COMMIT);
            }
        } else {
            long producerId = (batch.attributes() & TRANSACTIONAL) == 0 ? KeyTable.NONE : batch.producerId();
            table.add(log, record.key(), record.offset(), !record.hasValue(), producerId);
        }
    }

    private void skipTo(long offset) {
        if (offset > position) {
            position = offset;
            removedBelow = offset;
        }
    }

    private void forEach(LogPart part, BatchHeader batch, Consumer<Record> action) {
        try (CloseableIterator<Record> records = RecordComparison.records(part.batch(batch))) {
            records.forEachRemaining(action);
        } catch (KafkaException | IllegalArgumentException e) {
            throw new WireException(ErrorCategory.FATAL, unreadable(batch.baseOffset()) + e.getMessage(), e);
        }
    }

    private LogPart.Sound sound(LogPart part, long from, long until) throws InterruptedException {
        LogPart.Sound sound = part.sound(from, until);
        if (!sound.damage().isEmpty()) {
            throw new WireException(ErrorCategory.FATAL, unreadable(sound.end()) + sound.damage(), null);
        }
        // A read from tiered storage that times out returns no records and no error.
        if (sound.end() <= from || (!part.bytes().hasRemaining() && host.isTiered())) {
            throw new WireException(ErrorCategory.RETRY, name + " returned no records at offset " + from, null);
        }
        return sound;
    }

    private String unreadable(long offset) {
        return "the keys of " + name + " cannot be read at offset " + offset + ": ";
    }

    /** If retention has passed the offset, only the new {@link #logStart} is of use. */
    private LogPart readRetained(long offset, int maxBytes) throws InterruptedException {
        try {
            return read(offset, maxBytes);
        } catch (WireException e) {
            if (e.category() == ErrorCategory.POSITION) {
                LogPart atEnd = read(end, 1);
                if (offset < logStart) {
                    return atEnd;
                }
            }
            throw e;
        }
    }

    private LogPart read(long offset, int maxBytes) throws InterruptedException {
        LogPart part = Connections.await(reader.read(offset, maxBytes));
        logStart = Math.max(logStart, part.logStart());
        return part;
    }
}
