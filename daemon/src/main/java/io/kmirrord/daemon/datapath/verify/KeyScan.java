// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.datapath.verify;

import io.kmirrord.protocol.BatchHeader;
import io.kmirrord.protocol.ErrorCategory;
import io.kmirrord.protocol.WireException;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.BitSet;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.record.internal.ControlRecordType;
import org.apache.kafka.common.record.internal.Record;
import org.apache.kafka.common.utils.internals.CloseableIterator;

/** Reads one log as {@link KeyEntry} values. For one thread, which it blocks. A read that fails throws {@link WireException}. */
final class KeyScan {
    private static final int TRANSACTIONAL = 0x10;

    private final int log;
    private final String name;
    private final boolean onSource;
    private final ReplicaReader reader;
    private final PartitionRun.Host host;
    private final MessageDigest sha256;
    private final Progress progress;
    private long end;

    /** The part of a scan that outlasts its connection. */
    static final class Progress {
        /** The buckets that each open transaction has written to, by producer id. */
        private final Map<Long, BitSet> open = new HashMap<>();

        private long position;
        private long logStart;
        private long removedBelow;

        Progress(long from) {
            position = from;
        }
    }

    /**
     * @param log its index in the table
     * @param name for messages
     */
    KeyScan(
            int log,
            String name,
            boolean onSource,
            ReplicaReader reader,
            Progress progress,
            long end,
            PartitionRun.Host host) {
        this.log = log;
        this.name = name;
        this.onSource = onSource;
        this.reader = reader;
        this.progress = progress;
        this.end = end;
        this.host = host;
        try {
            sha256 = MessageDigest.getInstance("SHA-256");
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every JRE has SHA-256", e);
        }
    }

    boolean isOnSource() {
        return onSource;
    }

    long position() {
        return progress.position;
    }

    boolean hasMore() {
        return progress.position < end;
    }

    /** Returns the highest log start offset that the broker has reported. */
    long logStart() {
        return progress.logStart;
    }

    /** Returns the offset from which the scan has missed no record. */
    long removedBelow() {
        return progress.removedBelow;
    }

    /** Moves the end of the scan to the current high watermark. */
    void extend() throws InterruptedException {
        end = Math.max(end, read(Math.max(end, progress.position), 1).highWatermark());
    }

    /** Adds the records of one fetch to a sink, and returns the bytes read. */
    long advance(KeyEntry.Sink sink, int maxBytes) throws InterruptedException {
        LogPart part = readRetained(progress.position, maxBytes);
        if (progress.position < progress.logStart) {
            skipTo(progress.logStart);
            return 0;
        }
        take(sink, part, end);
        return part.bytes().remaining();
    }

    /** Adds the records below {@code until} of a part that was fetched at {@code offset}, unless that would leave a gap in the scan. */
    void offer(KeyEntry.Sink sink, LogPart part, long offset, long until) throws InterruptedException {
        progress.logStart = Math.max(progress.logStart, part.logStart());
        if (offset <= progress.position && progress.position < Math.min(until, end)) {
            take(sink, part, Math.min(until, end));
        }
    }

    private void take(KeyEntry.Sink sink, LogPart part, long until) throws InterruptedException {
        LogPart.Sound sound = sound(part, progress.position, until);
        for (BatchHeader batch : sound.batches()) {
            skipTo(batch.baseOffset());
            forEach(part, batch, record -> add(sink, batch, record));
            skipTo(batch.nextOffset());
        }
        skipTo(sound.end());
    }

    /** Returns whether the log has a record at an offset now. */
    boolean has(long offset) throws InterruptedException {
        LogPart part = readRetained(offset, 1);
        if (onSource) {
            host.readFromSource(part.bytes().remaining());
        }
        boolean[] found = {false};
        if (offset >= progress.logStart) {
            for (BatchHeader batch : sound(part, offset, offset + 1).batches()) {
                forEach(part, batch, record -> found[0] |= record.offset() == offset);
            }
        }
        return found[0];
    }

    private void add(KeyEntry.Sink sink, BatchHeader batch, Record record) {
        if (record.offset() < progress.position) {
            return;
        }
        skipTo(record.offset());
        if (record.hasKey() && batch.isControl()) {
            addMarker(sink, batch.producerId(), record);
        } else if (record.hasKey()) {
            addKey(sink, (batch.attributes() & TRANSACTIONAL) == 0 ? KeyTable.NONE : batch.producerId(), record);
        }
        progress.position++;
    }

    private void addKey(KeyEntry.Sink sink, long producerId, Record record) {
        sha256.update(record.key());
        ByteBuffer digest = ByteBuffer.wrap(sha256.digest());
        KeyEntry entry = new KeyEntry(
                record.hasValue() ? KeyEntry.Kind.VALUE : KeyEntry.Kind.TOMBSTONE,
                digest.getLong(),
                digest.getLong(),
                record.offset(),
                producerId);
        if (producerId != KeyTable.NONE) {
            progress.open.computeIfAbsent(producerId, started -> new BitSet()).set(entry.bucket());
        }
        sink.add(log, entry);
    }

    private void addMarker(KeyEntry.Sink sink, long producerId, Record record) {
        ControlRecordType type = ControlRecordType.parse(record.key());
        boolean committed = type == ControlRecordType.COMMIT;
        BitSet buckets = committed || type == ControlRecordType.ABORT ? progress.open.remove(producerId) : null;
        if (buckets != null) {
            buckets.stream()
                    .forEach(bucket -> sink.add(log, KeyEntry.marker(committed, bucket, record.offset(), producerId)));
        }
    }

    private void skipTo(long offset) {
        if (offset > progress.position) {
            progress.position = offset;
            progress.removedBelow = offset;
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
                if (offset < progress.logStart) {
                    return atEnd;
                }
            }
            throw e;
        }
    }

    private LogPart read(long offset, int maxBytes) throws InterruptedException {
        LogPart part = Connections.await(reader.read(offset, maxBytes));
        progress.logStart = Math.max(progress.logStart, part.logStart());
        return part;
    }
}
