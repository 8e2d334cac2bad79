// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.bridge.kafka.ops;

import io.kmirrord.bridge.kafka.BrokerMembers;
import io.kmirrord.bridge.wire.BridgeException;
import io.kmirrord.bridge.wire.Fence;
import io.kmirrord.bridge.wire.Phase;
import java.io.File;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.NoSuchFileException;
import java.nio.file.StandardOpenOption;
import java.util.SortedSet;
import java.util.TreeSet;
import org.apache.kafka.storage.internals.log.LogFileUtils;
import org.apache.kafka.storage.internals.log.UnifiedLog;

/**
 * Flushes a log before a fact about it is recorded elsewhere (hazards.md#power-loss). It flushes only the segments' batches and leaves the
 * recovery point, so Kafka rebuilds the indexes, leader epochs and producer state after a crash. Kafka's own flush takes four times
 * as many system calls. Blocks on the disk, so the caller holds no lock. Stateless.
 */
final class LogFlush {
    private LogFlush() {}

    /** Identifies the content of a log during one stop. */
    record Flushed(File dir, int stopEpoch, int lastEpoch, long endOffset) {}

    /**
     * Flushes the leader of a stopping partition, unless an in-sync follower has the same batches. Waiting for the disk would then
     * lengthen a switchover under load, and guarantee nothing: any replica can lead after all have lost power.
     */
    static void ifOnlyCopy(Replica replica) throws BridgeException {
        Fence fence = replica.fence();
        if (fence == null
                || fence.phaseOf(replica.name().partition()) == Phase.MIRRORING
                || replica.partition().inSyncReplicaIds().size() > 1) {
            return;
        }
        UnifiedLog log = replica.log();
        Flushed content = new Flushed(
                log.dir(),
                fence.stopEpoch(),
                log.leaderEpochCache().latestEpoch().orElse(-1),
                log.logEndOffset());
        if (log.recoveryPoint() < content.endOffset()
                && !content.equals(replica.slot().flushed())) {
            appended(log);
            replica.slot().flushed(content);
        }
    }

    /** Flushes the batches above the recovery point. */
    static void appended(UnifiedLog log) throws BridgeException {
        flush(log, false);
    }

    /** Also flushes the directory, from which segments and producer snapshots were removed. */
    static void truncated(UnifiedLog log) throws BridgeException {
        flush(log, true);
    }

    private static void flush(UnifiedLog log, boolean truncated) throws BridgeException {
        File dir = log.dir();
        SortedSet<Long> segments = unflushedSegments(log);
        try {
            for (long baseOffset : segments) {
                flushSegment(log, dir, baseOffset);
            }
            if (truncated || segments.size() > 1) {
                force(dir);
            }
        } catch (IOException e) {
            throw Failures.toRefusal("flush of " + dir, e);
        }
    }

    private static SortedSet<Long> unflushedSegments(UnifiedLog log) {
        SortedSet<Long> baseOffsets = new TreeSet<>();
        synchronized (BrokerMembers.lock(log)) {
            log.logSegments(log.recoveryPoint(), Long.MAX_VALUE)
                    .forEach(segment -> baseOffsets.add(segment.baseOffset()));
        }
        return baseOffsets;
    }

    private static void flushSegment(UnifiedLog log, File dir, long baseOffset) throws IOException {
        try {
            force(LogFileUtils.logFile(dir, baseOffset));
        } catch (NoSuchFileException e) {
            // Retention and the cleaner can remove a segment at any time.
            if (unflushedSegments(log).contains(baseOffset)) {
                throw e;
            }
        }
    }

    /** Uses a channel of its own: an interrupt would close Kafka's, and the kernel reports a write error only once to each. */
    private static void force(File file) throws IOException {
        try (FileChannel channel = FileChannel.open(file.toPath(), StandardOpenOption.READ)) {
            channel.force(true);
        }
    }
}
