// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.bridge.kafka;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.storage.internals.log.LogOffsetMetadata;
import org.apache.kafka.storage.internals.log.LogSegment;
import org.apache.kafka.storage.internals.log.LogSegments;
import org.apache.kafka.storage.internals.log.ProducerStateManager;
import org.apache.kafka.storage.internals.log.UnifiedLog;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the scan that a truncation needs in advance, without Kafka's locks, and keeps its result as a producer snapshot. Under a leader's
 * locks, every request for the partition would occupy a request handler until the scan ends, and the broker would soon have none left.
 * For one thread; blocks.
 */
public final class ProducerScan implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger("io.kmirrord.bridge.snapshots");
    /** A shorter scan takes milliseconds. */
    private static final int MIN_BYTES = 1 << 20;

    private final UnifiedLog log;
    private final long offset;
    /** Kafka ignores a directory within a partition's, and deletes it with the partition. */
    private final Path scratch;

    private Optional<File> snapshot = Optional.empty();

    /** The offset is the first of a batch. */
    public ProducerScan(UnifiedLog log, long offset) {
        this.log = log;
        this.offset = offset;
        this.scratch = log.dir().toPath().resolve("kmirrord-scan");
    }

    /** Runs the scan if it would take long. A failure, as when a segment is deleted, is logged and leaves the scan to Kafka. */
    public void run() {
        try {
            rebuild();
        } catch (IOException | RuntimeException e) {
            LOG.warn(
                    "{}: failed to rebuild the producer state in advance, so the truncation may delay requests: {}",
                    log.topicPartition(),
                    e.toString());
        }
    }

    private void rebuild() throws IOException {
        ProducerStateManager live = log.producerStateManager();
        synchronized (BrokerMembers.lock(log)) {
            // Kafka scans nothing for a log without producers.
            if (offset >= log.logEndOffset() || live.isEmpty()) {
                return;
            }
        }
        long logStart = log.logStartOffset();
        long from = snapshotOffsets().stream()
                .filter(one -> one <= offset && live.fetchSnapshot(one).isPresent())
                .reduce(logStart, Math::max);
        LogSegments segments = new LogSegments(log.topicPartition());
        log.logSegments(from, offset).forEach(segments::add);
        if (bytesToRead(segments, from) < MIN_BYTES) {
            return;
        }
        Utils.delete(scratch.toFile());
        Files.createDirectory(scratch);
        if (from > logStart) {
            File earlier = live.fetchSnapshot(from).orElseThrow();
            // Throws for a corrupt snapshot, which the scan would skip although it lacks the earlier segments.
            ProducerStateManager.readSnapshot(earlier);
            Files.copy(earlier.toPath(), scratch.resolve(earlier.getName()));
        }
        ProducerStateManager rebuilt = new ProducerStateManager(
                log.topicPartition(),
                scratch.toFile(),
                live.maxTransactionTimeoutMs(),
                live.producerStateManagerConfig(),
                Time.SYSTEM);
        UnifiedLog.rebuildProducerState(
                rebuilt,
                segments,
                logStart,
                offset,
                Time.SYSTEM,
                false,
                "[kmirrord partition=" + log.topicPartition() + "] ");

        snapshot = rebuilt.fetchSnapshot(offset);
    }

    private long bytesToRead(LogSegments segments, long from) throws IOException {
        long bytes = 0;
        LogOffsetMetadata start = log.maybeConvertToOffsetMetadata(from);
        LogOffsetMetadata end = log.maybeConvertToOffsetMetadata(offset);
        for (LogSegment segment : segments.values()) {
            bytes += segment.baseOffset() == end.segmentBaseOffset ? end.relativePositionInSegment : segment.size();
            bytes -= segment.baseOffset() == start.segmentBaseOffset ? start.relativePositionInSegment : 0;
        }
        return bytes;
    }

    private List<Long> snapshotOffsets() throws IOException {
        return ProducerStateManager.listSnapshotFiles(log.dir()).stream()
                .map(file -> file.offset)
                .toList();
    }

    /**
     * Hands the snapshot to Kafka, immediately before the truncation. The caller has made sure that nothing has truncated the log since
     * the scan started. If this fails, the truncation writes the same file again.
     */
    public void install(UnifiedLog current) {
        if (snapshot.isEmpty() || !current.equals(log)) {
            return;
        }
        synchronized (BrokerMembers.lock(log)) {
            try {
                Files.move(
                        snapshot.get().toPath(),
                        scratch.resolveSibling(snapshot.get().getName()),
                        StandardCopyOption.ATOMIC_MOVE);
                // Kafka lists the directory again, and removes none of these.
                log.producerStateManager().removeStraySnapshots(snapshotOffsets());
            } catch (IOException e) {
                LOG.warn(
                        "{}: failed to install a producer snapshot, so the truncation may delay requests: {}",
                        log.topicPartition(),
                        e.toString());
            }
        }
    }

    @Override
    public void close() {
        try {
            Utils.delete(scratch.toFile());
        } catch (IOException e) {
            LOG.warn("failed to delete {}: {}", scratch, e.toString());
        }
    }
}
