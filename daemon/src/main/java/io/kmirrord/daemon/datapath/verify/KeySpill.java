// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.datapath.verify;

import io.kmirrord.protocol.ErrorCategory;
import io.kmirrord.protocol.WireException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongPredicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The entries that a pass has read from a partition's logs, by key hash, and the position of each scan. If the disk fails or has no
 * space, it closes itself and holds nothing, so the logs are read again for each range of keys. For one thread, which it blocks.
 */
final class KeySpill implements KeyEntry.Sink, AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(KeySpill.class);
    private static final int ENTRY_BYTES = 1 + 4 * Long.BYTES + Integer.BYTES;
    private static final int MOST_PENDING = 1 << 16;
    private static final List<KeyEntry.Kind> KINDS = List.of(KeyEntry.Kind.values());

    private final BucketFile.Disk disk;
    private final BucketFile file;
    private final Map<Integer, KeyScan.Progress> scans = new HashMap<>();
    /** With one bit for each log that has the entry. Most records are in all logs, and are stored once. */
    private final Map<KeyEntry, Integer> pending = new LinkedHashMap<>();

    private final long[] entries = new long[KeyEntry.BUCKETS];
    private boolean open = true;

    KeySpill(BucketFile.Disk disk) {
        this.disk = disk;
        this.file = new BucketFile(disk);
    }

    boolean isOpen() {
        return open;
    }

    boolean isEmpty() {
        return scans.isEmpty();
    }

    /** Returns the progress of a log's scan, which must add all its entries to this. */
    KeyScan.Progress progress(int log, long from) {
        return open ? scans.computeIfAbsent(log, first -> new KeyScan.Progress(from)) : new KeyScan.Progress(from);
    }

    @Override
    public void add(int log, KeyEntry entry) {
        if (log >= Integer.SIZE) {
            close();
        }
        if (open) {
            pending.merge(entry, 1 << log, (some, more) -> some | more);
            if (pending.size() >= MOST_PENDING) {
                flush();
            }
        }
    }

    /** Stores the added entries. They take the least space if all logs were read to the same offset. */
    void flush() {
        List<Map.Entry<KeyEntry, Integer>> sorted = new ArrayList<>(pending.entrySet());
        sorted.sort(Comparator.comparingLong(one -> one.getKey().offset()));
        try {
            for (Map.Entry<KeyEntry, Integer> one : sorted) {
                KeyEntry entry = one.getKey();
                file.append(entry.bucket(), ENTRY_BYTES)
                        .put((byte) KINDS.indexOf(entry.kind()))
                        .putLong(entry.high())
                        .putLong(entry.low())
                        .putLong(entry.offset())
                        .putLong(entry.producerId())
                        .putInt(one.getValue());
                entries[entry.bucket()]++;
            }
            pending.clear();
        } catch (IOException e) {
            LOG.warn(
                    "verification cannot store key digests in {}, and may read the partition several times; free disk space or change data.dir: {}",
                    disk.dir(),
                    e.toString());
            close();
        }
    }

    /** Returns the end of the key hashes from {@code from} on that have at most so many entries, or else the end of its bucket. */
    int rangeEnd(int from, int capacity) {
        int bucket = from / KeyEntry.HASHES_PER_BUCKET;
        long count = entries[bucket++];
        while (bucket < KeyEntry.BUCKETS && count + entries[bucket] <= capacity) {
            count += entries[bucket++];
        }
        return bucket * KeyEntry.HASHES_PER_BUCKET;
    }

    /**
     * Adds the flushed entries at some offsets to a table.
     *
     * @throws WireException RETRY if they cannot be read
     */
    void replay(KeyTable table, LongPredicate offsets) {
        try {
            for (int bucket = table.from() / KeyEntry.HASHES_PER_BUCKET;
                    bucket * KeyEntry.HASHES_PER_BUCKET < table.to();
                    bucket++) {
                file.read(bucket, block -> replay(block, table, offsets));
            }
        } catch (IOException | RuntimeException e) {
            // Damaged bytes can fail in any way before their checksum is compared.
            close();
            throw new WireException(
                    ErrorCategory.RETRY,
                    "the key digests in " + disk.dir() + " cannot be read; check that disk: " + e,
                    e);
        }
    }

    private static void replay(ByteBuffer block, KeyTable table, LongPredicate offsets) {
        while (block.hasRemaining()) {
            KeyEntry entry = new KeyEntry(
                    KINDS.get(block.get()), block.getLong(), block.getLong(), block.getLong(), block.getLong());
            for (int logs = block.getInt(); logs != 0 && offsets.test(entry.offset()); logs &= logs - 1) {
                table.add(Integer.numberOfTrailingZeros(logs), entry);
            }
        }
    }

    @Override
    public void close() {
        open = false;
        scans.clear();
        pending.clear();
        try {
            file.close();
        } catch (IOException e) {
            LOG.warn("failed to close a temporary file in {}", disk.dir(), e);
        }
    }
}
