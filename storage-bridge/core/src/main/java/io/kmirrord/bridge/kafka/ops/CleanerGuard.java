// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.bridge.kafka.ops;

import io.kmirrord.bridge.kafka.BrokerMembers;
import io.kmirrord.bridge.kafka.BrokerNode;
import io.kmirrord.bridge.wire.BridgeException;
import io.kmirrord.bridge.wire.ErrorCode;
import java.io.File;
import java.io.IOException;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.storage.internals.log.CorruptSnapshotException;
import org.apache.kafka.storage.internals.log.LogCleaner;
import org.apache.kafka.storage.internals.log.LogSegment;
import org.apache.kafka.storage.internals.log.ProducerStateEntry;
import org.apache.kafka.storage.internals.log.ProducerStateManager;
import org.apache.kafka.storage.internals.log.UnifiedLog;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Prevents a truncation from losing keys. If the log cleaner has passed the truncation offset, it has removed records in favour of newer
 * ones that the truncation would remove (hazards.md#cut-after-compaction). Thread-safe.
 */
final class CleanerGuard {
    private static final Logger LOG = LoggerFactory.getLogger(CleanerGuard.class);
    private static final int SCAN_BYTES = 1 << 20;
    private final BrokerNode node;
    private final CleanerCheckpoints cached = new CleanerCheckpoints(this::readCheckpoints, InstantSource.system());

    CleanerGuard(BrokerNode node) {
        this.node = node;
    }

    /** Returns the cached checkpoints of the logs in a directory. No lock of the broker may be held. */
    Map<TopicPartition, Long> checkpoints(String logDir) throws BridgeException {
        return cached.of(logDir);
    }

    /** Returns the offset up to which a log has been cleaned, or -1. The truncation of a compacted log does not rely on the cache. */
    long checkpoint(UnifiedLog log, boolean truncating) throws BridgeException {
        return (truncating && log.config().compact ? readCheckpoints() : checkpoints(log.parentDir()))
                .getOrDefault(log.topicPartition(), -1L);
    }

    /** Returns whether no cleaning round of a log can start, so that the result of its {@link ReplicaCheck} still holds. */
    boolean isSuspended(Replica replica) {
        return node.suspendedCleaning().applies(replica.log());
    }

    private Map<TopicPartition, Long> readCheckpoints() throws BridgeException {
        LogCleaner cleaner = node.line().partition().cleaner(node.replicaManager());
        return cleaner == null ? Map.of() : cleaner.cleanerManager().allCleanerCheckpoints();
    }

    /**
     * Pauses the cleaning of a log until the result is closed, and waits until the cleaner has released the log. No lock of the broker is
     * held. Pauses nest, so the pause of the truncation itself is harmless.
     */
    Pause pause(Replica replica) throws BridgeException {
        LogCleaner cleaner = node.line().partition().cleaner(node.replicaManager());
        if (cleaner == null || !replica.log().config().compact) {
            return new Pause(replica.name(), null);
        }
        cleaner.abortAndPauseCleaning(replica.name());
        return new Pause(replica.name(), cleaner);
    }

    /** Returns whether a cleaning round of a log is in progress. Its result is not in the checkpoints yet. */
    boolean isCleaning(Replica replica) throws BridgeException {
        LogCleaner cleaner = node.line().partition().cleaner(node.replicaManager());
        return cleaner != null && BrokerMembers.isCleaning(cleaner.cleanerManager(), replica.name());
    }

    /**
     * Returns the lowest base offset of a segment that the cleaner cannot have passed, or {@link Long#MAX_VALUE} if there is none.
     *
     * @param baseOffsets ascending
     * @param checkpoint above the limit if the cleaner passed the limit before the limit was set
     */
    static long bound(List<Long> baseOffsets, long checkpoint, long limit) {
        long bound = Long.MAX_VALUE;
        for (long base : baseOffsets) {
            if (base >= checkpoint && (base <= limit || bound == Long.MAX_VALUE)) {
                bound = base;
            }
        }
        return bound;
    }

    /** The period during which cleaning is paused. */
    final class Pause implements AutoCloseable {
        private final TopicPartition name;
        private final @Nullable LogCleaner cleaner;

        Pause(TopicPartition name, @Nullable LogCleaner cleaner) {
            this.name = name;
            this.cleaner = cleaner;
        }

        /**
         * Rejects a truncation that removes records on which the cleaner may have acted. Reads the log, so no lock of the broker may be
         * held.
         */
        void check(Replica replica, long offset) throws BridgeException {
            UnifiedLog log = replica.log();
            long passed = checkpoint(log, true);
            if (passed > offset) {
                throw new BridgeException(
                        ErrorCode.CUT_NOT_ALLOWED,
                        passed,
                        "truncation of " + name + " at " + offset + ": compaction has reached offset " + passed
                                + " and removed older records in favor of ones that would be truncated; replicate the partition"
                                + " in full (RESTART_AT the source's log start)");
            }
            if (cleaner == null || passed <= log.logStartOffset()) {
                return;
            }
            long marker;
            try {
                marker = markerActedOn(replica, log, passed, offset);
            } catch (IOException e) {
                throw Failures.toRefusal("Truncate", e);
            }
            if (marker >= 0) {
                throw new BridgeException(
                        ErrorCode.CUT_NOT_ALLOWED,
                        passed,
                        "truncation of " + name + " at " + offset + " removes the transaction marker at offset "
                                + marker
                                + ", on which compaction may have acted; replicate the partition in full (RESTART_AT the"
                                + " source's log start)");
            }
        }

        /**
         * Returns the offset of a removed marker whose transaction the cleaner may have reached, or -1. The checkpoint alone does
         * not bound the cleaner: an aborted round replaces segments and records nothing. A cleaner limit or the active segment does, and the producer
         * snapshot at that bound names the transactions that started below it.
         */
        static long markerActedOn(Replica replica, UnifiedLog log, long passed, long offset)
                throws IOException, BridgeException {
            ReopenedTransactions.Log batches = from -> replica.line().read(log, from, SCAN_BYTES);
            long bound = bound(
                    log.logSegments().stream().map(LogSegment::baseOffset).toList(), passed, replica.cleanerLimit());
            Set<Long> open = bound > offset ? null : openAt(log, bound);
            if (open != null) {
                return ReopenedTransactions.firstMarkerOf(open, batches, bound, offset, log.logEndOffset());
            }
            return ReopenedTransactions.firstMarker(batches, offset, log.logEndOffset());
        }

        /** Returns the producers whose transaction is open at a segment's base offset; null if it has no readable snapshot. */
        static @Nullable Set<Long> openAt(UnifiedLog log, long baseOffset) throws IOException {
            Optional<File> snapshot = log.producerStateManager().fetchSnapshot(baseOffset);
            if (snapshot.isEmpty()) {
                return null;
            }
            try {
                return ProducerStateManager.readSnapshot(snapshot.get()).stream()
                        .filter(producer -> producer.currentTxnFirstOffset().isPresent())
                        .map(ProducerStateEntry::producerId)
                        .collect(Collectors.toSet());
            } catch (CorruptSnapshotException e) {
                LOG.warn("{} cannot be read, so no truncation that removes a marker is accepted", snapshot.get(), e);
                return null;
            }
        }

        @Override
        public void close() {
            if (cleaner != null) {
                cleaner.resumeCleaning(Set.of(name));
            }
        }
    }
}
