// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.bridge.kafka;

import io.kmirrord.bridge.wire.Phase;
import java.io.File;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.StandardOpenOption;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.storage.internals.log.LogSegment;
import org.apache.kafka.storage.internals.log.ProducerStateManager;
import org.apache.kafka.storage.internals.log.UnifiedLog;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Takes producer snapshots where a mirror expects a truncation. Kafka rebuilds the producer state from the last snapshot below a
 * truncation, and takes one only when a segment rolls. Thread-safe.
 */
public final class ProducerSnapshots {
    private static final Logger LOG = LoggerFactory.getLogger("io.kmirrord.bridge.snapshots");

    /** The minimum log bytes between two snapshots, so that their cost follows the throughput and not the partition count. */
    private static final int MIN_BYTES = 1 << 20;

    /** A snapshot has 46 bytes for each producer, so it stays below 5% of the bytes that it saves Kafka from reading. */
    private static final long MIN_BYTES_PER_PRODUCER = 1 << 10;

    private final Executor flusher =
            new ThreadPoolExecutor(0, 1, 1, TimeUnit.MINUTES, new LinkedBlockingQueue<>(), task -> {
                Thread thread = new Thread(task, "kmirrord-bridge-stop-snapshots");
                thread.setDaemon(true);
                return thread;
            });

    ProducerSnapshots() {}

    /**
     * Takes the snapshot at LMO, to which the end of a drill truncates. It runs when a replica takes its role in the stop epoch, the only
     * moment at which a follower has all mirrored records and cannot have fetched the mark. It does not wait for the disk.
     */
    void atStop(UnifiedLog log, MirroredPart part) {
        if (part.phase() != Phase.STOPPING || !part.isComplete() || part.endOffset(log) < log.logEndOffset()) {
            return;
        }
        try {
            take(log).ifPresent(file -> flusher.execute(() -> flushOrWarn(file)));
        } catch (IOException | RuntimeException e) {
            LOG.warn(
                    "{}: failed to take a producer snapshot at the stop, so the end of a drill may take longer: {}",
                    log.topicPartition(),
                    e.toString());
        }
    }

    private static void flushOrWarn(File file) {
        try {
            flush(file);
        } catch (IOException e) {
            LOG.warn("failed to flush the producer snapshot {}: {}", file, e.toString());
        }
    }

    /** Writes a snapshot at the log end, unless the last one is near. The caller must {@link #flush} the returned file. */
    public static Optional<File> take(UnifiedLog log) throws IOException {
        ProducerStateManager producers = log.producerStateManager();
        synchronized (BrokerMembers.lock(log)) {
            LogSegment active = log.activeSegment();
            long least = Math.max(MIN_BYTES, MIN_BYTES_PER_PRODUCER * producers.producerIdCount());
            if (active.size() < least) {
                return Optional.empty();
            }
            long last = producers.latestSnapshotOffset().orElse(0);
            int position = last <= Math.max(active.baseOffset(), log.logStartOffset())
                    ? 0
                    : log.maybeConvertToOffsetMetadata(last).relativePositionInSegment;
            return active.size() - position < least ? Optional.empty() : producers.takeSnapshot(false);
        }
    }

    /** If the segment rolls at a snapshot's offset, Kafka relies on that file and does not flush it. Blocks. */
    public static void flush(File snapshot) throws IOException {
        try (FileChannel channel = FileChannel.open(snapshot.toPath(), StandardOpenOption.WRITE)) {
            channel.force(true);
        }
    }
}
