// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.bridge.kafka;

import java.io.File;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.storage.internals.log.UnifiedLog;

/**
 * Finds compaction that a replica's cleaner checkpoint does not show. Kafka replicates a compacted log without that checkpoint, so a
 * new replica lacks the records that an earlier one removed (hazards.md#cut-after-compaction). Thread-safe; blocks on the disk.
 */
public record InheritedCompaction(PartitionLine line, UnifiedLog log) {
    /** A longer log is assumed to lack records, so that a check does not grow with the log. */
    private static final int MOST_BYTES = 8 << 20;

    private static final int READ_BYTES = 1 << 20;
    /** The tolerated lead of a producer's clock. */
    private static final long CLOCKS_MS = 60_000;

    private record Batch(long baseOffset, long nextOffset, int records, long timestamp, boolean mark, int bytes) {}

    /**
     * Returns when the replica was created, if it may lack records below an offset in favour of later ones; otherwise 0. A replica
     * that is older than the batch at that offset received the earlier records before any cleaner could see that batch.
     */
    public long createdMs(long offset) throws IOException {
        if (offset <= log.logStartOffset()) {
            return 0;
        }
        // Kafka writes this file once, before the first append.
        long createdMs = new File(log.dir(), "partition.metadata").lastModified();
        List<Batch> first = read(offset, 1);
        boolean older = !first.isEmpty()
                && first.get(0).baseOffset() <= offset
                && first.get(0).timestamp() > createdMs
                && first.get(0).timestamp() <= log.activeSegment().lastModified() + CLOCKS_MS;
        return older || !mayHaveReplaced(offset) ? 0 : createdMs;
    }

    /** Returns whether records are missing below an offset, and anything but the marks of a stop follows it. */
    private boolean mayHaveReplaced(long offset) throws IOException {
        List<Batch> tail = read(offset, READ_BYTES);
        boolean onlyMarks = !tail.isEmpty()
                && tail.get(0).baseOffset() == offset
                && tail.stream().allMatch(Batch::mark)
                && tail.get(tail.size() - 1).nextOffset() >= log.logEndOffset();
        return !onlyMarks && !isCompleteBelow(Math.min(offset, log.logEndOffset()));
    }

    private boolean isCompleteBelow(long end) throws IOException {
        long next = log.logStartOffset();
        long bytes = 0;
        while (next < end) {
            List<Batch> batches = read(next, READ_BYTES);
            if (batches.isEmpty() || bytes > MOST_BYTES) {
                return false;
            }
            for (Batch batch : batches) {
                if (next < end
                        && (batch.baseOffset() > next || batch.records() < batch.nextOffset() - batch.baseOffset())) {
                    return false;
                }
                next = batch.nextOffset();
                bytes += batch.bytes();
            }
        }
        return true;
    }

    private List<Batch> read(long offset, int maxBytes) throws IOException {
        List<Batch> batches = new ArrayList<>();
        ByteBuffer chunk = offset >= log.logEndOffset() ? ByteBuffer.allocate(0) : line.read(log, offset, maxBytes);
        // The positions are those of message format 2. The last header counts even if its records were not read.
        for (int at = chunk.position(); at >= 0 && chunk.limit() - at >= 61 && chunk.get(at + 16) == 2; ) {
            int bytes = Math.max(61, 12 + chunk.getInt(at + 8));
            long base = chunk.getLong(at);
            boolean control = (chunk.getShort(at + 21) & 0x20) != 0;
            boolean mark = control && chunk.getLong(at + 43) < 0;
            // The control batches of a stop have only a base timestamp.
            long maxTimestamp = chunk.getLong(at + 35);
            batches.add(new Batch(
                    base,
                    base + chunk.getInt(at + 23) + 1,
                    chunk.getInt(at + 57),
                    control && maxTimestamp < 0 ? chunk.getLong(at + 27) : maxTimestamp,
                    mark,
                    bytes));
            at += bytes;
        }
        return batches;
    }
}
