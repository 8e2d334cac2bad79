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
 * Discards the producer state of the mirrored part of a log (hazards.md#mirrored-producer-state). It works in memory and is idempotent. A
 * cached batch makes the leader treat a new batch with the same producer id, epoch and sequence as a duplicate: the client gets an
 * acknowledgement, but its record is not stored.
 *
 * <p>No batch below the mark may stay cached, and every batch at or above it must (hazards.md#lost-local-producer-state). Entries are
 * therefore cleaned batch by batch, and removed when no batch is left. Producers with an open transaction are kept: the transaction started
 * above the mark, because a stop aborts all others.
 *
 * <p>Entries without a cached batch (the markers of transaction version 2 clear the batches) cannot be classified by offset, so they are
 * classified by time. The mark's timestamp is not earlier than the newest such entry of the mirrored part ({@link #newestMarkerTimestamp}).
 * An entry that is not newer than the mark therefore belongs either to the mirrored part, or to a local producer that loses only its last
 * epoch, which transaction verification covers. If the stop wrote no mark, or the mark can no longer be read, the time at which the replica
 * first found it missing is used instead.
 */
public final class ProducerReset {
    private ProducerReset() {}

    /**
     * Result of a reset.
     *
     * @param mark first offset that is not mirrored
     * @param forgotten number of producers removed
     * @param trimmed number of producers that lost batches but were kept
     */
    record Outcome(long mark, int forgotten, int trimmed) {}

    /**
     * Returns the newest timestamp among a log's producers that have no cached batch, or -1 if there is none. This is the minimum timestamp
     * for the mark. It comes from a marker, and thus from a broker's clock, never from a client's records.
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
     * Separates mirrored producer state from local state. A value that is not known exactly is overestimated.
     *
     * @param offset first offset that is not mirrored
     * @param timestamp not before any mirrored marker, in milliseconds
     */
    record Boundary(long offset, long timestamp) {
        /** Finds the boundary in the log of an open partition, whose lock is held. The replica must have all mirrored records. */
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
