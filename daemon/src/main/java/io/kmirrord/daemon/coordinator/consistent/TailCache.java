// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.consistent;

import io.kmirrord.statemachine.Cuts;
import java.util.HashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.UUID;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/**
 * The batches that a mirror's periodic searches have read. An open transaction makes every search start at its first record, so each
 * would read the same batches again. A failover does not use it. For one thread.
 */
final class TailCache {
    /** About 150 bytes of heap each. */
    static final int MOST_BATCHES = 150_000;

    /** While the version is unchanged, a log with a cleaner limit only grows above that limit. */
    record Version(UUID topicId, long generation, int leaderEpoch, Cuts cuts) {}

    /**
     * @param from the offset at which the batch was read
     * @param nanos the time that its reading took
     */
    private record Entry(long from, BatchSummary batch, long nanos) {}

    private static final class Log {
        final Version version;
        /** By the offset after the batch. */
        final NavigableMap<Long, Entry> entries = new TreeMap<>();

        long lowestUsed = Long.MAX_VALUE;

        Log(Version version) {
            this.version = version;
        }
    }

    private final Map<TopicPartition, Log> logs = new HashMap<>();
    private final int capacity;
    private int size;
    /** The time of the last search's reads that were not kept. */
    private long uncachedNanos;

    /** @param capacity in batches; further ones are read in every search */
    TailCache(int capacity) {
        this.capacity = capacity;
    }

    /**
     * Starts a search, and evicts the batches that have changed or that the last search did not need.
     *
     * @param versions of the partitions whose batches may be kept
     */
    void start(Map<TopicPartition, Version> versions) {
        logs.entrySet().removeIf(log -> !log.getValue().version.equals(versions.get(log.getKey())));
        long nanos = 0;
        for (Log log : logs.values()) {
            log.entries.headMap(log.lowestUsed, true).clear();
            log.lowestUsed = Long.MAX_VALUE;
            nanos += log.entries.values().stream().mapToLong(Entry::nanos).sum();
        }
        if (nanos + uncachedNanos >= TailReader.MOST_TIME.toNanos()) {
            // A failover has to read all of it in time, and only a real read predicts whether it can.
            logs.clear();
        }
        uncachedNanos = 0;
        versions.forEach((partition, version) -> logs.computeIfAbsent(partition, first -> new Log(version)));
        size = logs.values().stream().mapToInt(log -> log.entries.size()).sum();
    }

    /** Returns the first batch that a fetch at an offset would return; null if it is unknown. */
    @Nullable
    BatchSummary at(TopicPartition partition, long offset) {
        Log log = logs.get(partition);
        if (log == null) {
            return null;
        }
        log.lowestUsed = Math.min(log.lowestUsed, offset);
        Map.Entry<Long, Entry> next = log.entries.higherEntry(offset);
        return next == null || next.getValue().from() > offset
                ? null
                : next.getValue().batch();
    }

    void add(TopicPartition partition, long from, BatchSummary batch, long nanos) {
        Log log = logs.get(partition);
        if (log != null
                && size < capacity
                && batch.unreadable() == null
                && log.entries.put(batch.nextOffset(), new Entry(from, batch, nanos)) == null) {
            size++;
        } else {
            uncachedNanos += nanos;
        }
    }
}
