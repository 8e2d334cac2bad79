// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.bridge.kafka;

import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.storage.internals.log.BatchMetadata;
import org.apache.kafka.storage.internals.log.ProducerStateEntry;
import org.apache.kafka.storage.internals.log.ProducerStateManager;
import org.apache.kafka.storage.internals.log.UnifiedLog;

/**
 * Forgets what producers wrote in the mirrored part of a log (hazards.md#mirrored-producer-state), in memory and
 * idempotent. A batch that is remembered makes the leader take a new batch of the same producer id, epoch and sequence
 * for a repetition: the client gets "stored" and its record is nowhere.
 *
 * <p>Below the mark nothing may be remembered, at or above it everything must (hazards.md#lost-local-producer-state):
 * so entries are cleaned batch by batch, and forgotten when no batch is left. Producers with an open transaction stay:
 * it began above the mark, since a stop aborts all others.
 *
 * <p>Entries that remember no batch (the markers of transaction version 2 clear them) cannot be distinguished by offset.
 * They are distinguished by time: the mark is stamped not before the newest such entry of the mirrored part
 * ({@link #newestMarkerTimestamp}), so what is not newer than the mark is of the mirrored part, or is a local producer that
 * loses nothing but the memory of its last epoch, which the verification of transactions covers. If the stop wrote
 * no mark, or it cannot be read any more, the time at which the replica first missed it counts instead.
 */
public final class ProducerReset {
    private ProducerReset() {}

    /**
     * Result of a reset.
     *
     * @param mark first offset that is not mirrored
     * @param forgotten number of producers forgotten
     * @param trimmed number of producers that lost batches and stay
     */
    record Outcome(long mark, int forgotten, int trimmed) {}

    /**
     * Returns the newest time stamp of the producers of a log that remember no batch, -1 if there is none: the least that
     * the mark may carry. It is that of a marker, thus of a broker's clock, and never what a client put into its records.
     */
    public static long newestMarkerTimestamp(UnifiedLog log) {
        synchronized (BrokerMembers.lock(log)) {
            return log.producerStateManager().activeProducers().values().stream()
                    .filter(entry -> entry.lastDataOffset() < 0)
                    .mapToLong(ProducerStateEntry::lastTimestamp)
                    .max()
                    .orElse(-1L);
        }
    }

    /**
     * Separates mirrored producer state from local state. Where a value is not known exactly, it is too high.
     *
     * @param offset first offset that is not mirrored
     * @param timestamp not before any mirrored marker, in milliseconds
     */
    record Boundary(long offset, long timestamp) {
        /** Finds it in the log of an open partition, whose lock is held. The replica must have all mirrored records. */
        static Boundary of(UnifiedLog log, MirroredPart part, LogLine line) {
            long end = part.endOffset(log);
            Optional<Boundary> saved = ReplicaNote.BOUNDARY
                    .read(log, part)
                    .map(values -> new Boundary(values.get(0), values.get(1)))
                    .filter(one -> one.offset() == end || (one.offset() < end && end <= log.logStartOffset()));
            if (saved.isPresent()) {
                return saved.get();
            }
            long marked = line.markTimestamp(log, end);
            if (marked != Long.MAX_VALUE) {
                return new Boundary(end, marked);
            }
            Boundary unmarked = new Boundary(end, Math.max(System.currentTimeMillis(), newestMarkerTimestamp(log)));
            unmarked.save(log, part);
            return unmarked;
        }

        void save(UnifiedLog log, MirroredPart part) {
            ReplicaNote.BOUNDARY.write(log, part, List.of(offset, timestamp));
        }
    }

    /** Cleans the state of one log; its lock is held. */
    static Outcome run(ProducerStateManager manager, Boundary boundary, LogLine line) {
        long mark = boundary.offset();
        Map<Long, ProducerStateEntry> producers = BrokerMembers.producers(manager);
        int before = producers.size();
        int trimmed = 0;
        producers.values().removeIf(entry -> isMirrored(entry, mark, boundary.timestamp()));
        for (ProducerStateEntry entry : producers.values()) {
            Deque<BatchMetadata> batches = BrokerMembers.batches(entry);
            boolean anyAbove = entry.lastDataOffset() >= mark;
            if (anyAbove && batches.removeIf(batch -> line.lastOffset(batch) < mark)) {
                trimmed++;
            }
        }
        BrokerMembers.setProducerCount(manager, producers.size());
        return new Outcome(mark, before - producers.size(), trimmed);
    }

    private static boolean isMirrored(ProducerStateEntry entry, long mark, long markTimestamp) {
        if (entry.currentTxnFirstOffset().isPresent()) {
            return false;
        }
        long lastDataOffset = entry.lastDataOffset();
        return lastDataOffset < 0 ? entry.lastTimestamp() <= markTimestamp : lastDataOffset < mark;
    }
}
