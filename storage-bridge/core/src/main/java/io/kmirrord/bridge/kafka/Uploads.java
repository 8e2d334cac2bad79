// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.bridge.kafka;

import io.kmirrord.bridge.wire.Response.EpochEntry;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.WeakHashMap;
import org.apache.kafka.storage.internals.log.LogSegment;
import org.apache.kafka.storage.internals.log.LogStartOffsetIncrementReason;
import org.apache.kafka.storage.internals.log.UnifiedLog;

/**
 * Tracks this broker's uploads to tiered storage, and keeps them from overlapping with a truncation
 * (hazards.md#truncation-of-uploaded-data). Thread-safe. Its monitors are taken before a log's lock.
 */
public final class Uploads {
    private final Map<UnifiedLog, State> states = Collections.synchronizedMap(new WeakHashMap<>());

    /** Guarded by its own monitor. */
    private static final class State {
        private int pauses;
        private boolean everPaused;
        private long startedEnd;
        private boolean leads;
        private long electedNanos;
    }

    private State state(UnifiedLog log) {
        return states.computeIfAbsent(log, unused -> new State());
    }

    /**
     * Returns whether a segment may be uploaded now, and if so, counts it as uploaded.
     *
     * @param end the base offset of the next segment
     * @param limit the partition's cleaner limit, to which a consistent failover may truncate
     */
    boolean start(UnifiedLog log, LogSegment segment, long end, long limit) {
        State state = state(log);
        synchronized (state) {
            if (state.pauses > 0 || end > limit || (state.everPaused && !isCandidate(log, segment, end))) {
                return false;
            }
            state.startedEnd = Math.max(state.startedEnd, end);
            return true;
        }
    }

    /** Kafka selects several segments at a time, so it may have selected this one before a truncation. */
    private static boolean isCandidate(UnifiedLog log, LogSegment segment, long end) {
        List<LogSegment> segments = List.copyOf(log.logSegments());
        int next = segments.indexOf(segment) + 1;
        return next > 0
                && next < segments.size()
                && segments.get(next).baseOffset() == end
                && end <= log.lastStableOffset();
    }

    void roleChanged(UnifiedLog log, boolean leads) {
        State state = log.remoteLogEnabled() ? state(log) : states.get(log);
        if (state != null) {
            synchronized (state) {
                if (leads && !state.leads) {
                    state.electedNanos = System.nanoTime();
                }
                state.leads = leads;
            }
        }
    }

    /** Returns whether this broker became the leader of a tiered log within the given time. */
    public boolean electedWithin(UnifiedLog log, Duration time) {
        State state = state(log);
        synchronized (state) {
            return state.leads && System.nanoTime() - state.electedNanos < time.toNanos();
        }
    }

    /** Lets no upload of a log start until {@link #resume}; returns the offset after the last one that has started. */
    public long pause(UnifiedLog log) {
        State state = state(log);
        synchronized (state) {
            state.pauses++;
            state.everPaused = true;
            return state.startedEnd;
        }
    }

    public void resume(UnifiedLog log) {
        State state = state(log);
        synchronized (state) {
            state.pauses--;
        }
    }

    /** Returns the first offset that can be read from this broker's disk. */
    public static long localStart(UnifiedLog log) {
        return Math.max(
                log.logStartOffset(), log.logSegments().iterator().next().baseOffset());
    }

    /**
     * Raises the log start offset to the first batch, if the source compacted away the offsets below it. Those have no leader epoch on the
     * destination, and Kafka finds a remote segment by the epoch of the fetch offset: it would reject a fetch at the log start offset as
     * out of range. No record is removed, and the followers adopt the offset.
     */
    static void startAtFirstBatch(UnifiedLog log, PartitionLine line) {
        long start = log.logStartOffset();
        List<EpochEntry> epochs = line.epochs(log);
        if (epochs.isEmpty() || epochs.get(0).startOffset() <= start || localStart(log) > start) {
            return;
        }
        try {
            // The batch decides, because an incomplete epoch cache must not delete records.
            long first = line.baseOffsetAt(log, start);
            if (first > start && first <= log.highWatermark()) {
                log.maybeIncrementLogStartOffset(first, LogStartOffsetIncrementReason.LeaderOffsetIncremented);
            }
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read the first batch of " + log.topicPartition(), e);
        }
    }

    /**
     * Kafka keeps the old local start offset when a log without tiered storage restarts at a lower offset. If tiered storage is
     * enabled later, it deletes the records below that offset.
     */
    public static void correctLocalStart(UnifiedLog log) {
        if (log.localLogStartOffset() <= log.logStartOffset()) {
            return;
        }
        synchronized (BrokerMembers.lock(log)) {
            long start = localStart(log);
            if (log.localLogStartOffset() > start) {
                BrokerMembers.setLocalLogStartOffset(log, start);
            }
        }
    }
}
