// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.consistent;

import static io.kmirrord.daemon.coordinator.consistent.journal.Journal.DESTINATION;

import io.kmirrord.daemon.coordinator.consistent.journal.LogScanner;
import io.kmirrord.daemon.coordinator.consistent.journal.UnreadableRecord;
import io.kmirrord.daemon.coordinator.consistent.plan.NoRecoveryPoint;
import io.kmirrord.daemon.coordinator.consistent.plan.PlainRecords;
import io.kmirrord.daemon.coordinator.consistent.plan.Tail;
import io.kmirrord.daemon.threads.NoAnswerException;
import io.kmirrord.model.view.RecoveryCause;
import io.kmirrord.protocol.ClusterMetadata;
import io.kmirrord.protocol.OffsetSpec;
import io.kmirrord.protocol.WireClient;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.kafka.common.TopicPartition;

/**
 * Reads the ends of the destination's logs. Blocks, and fails with {@link NoAnswerException}.
 *
 * @param ends the high watermarks at which to stop; a partition without one counts as empty
 */
record TailReader(WireClient client, ClusterMetadata metadata, Map<TopicPartition, Long> ends, TailCache cache) {
    /** A stuck journal, or a transaction that never ends, would cause hours of data to be read repeatedly. */
    static final Duration MOST_TIME = Duration.ofSeconds(60);

    private static final int MOST_MARKERS = 1_000_000;

    /** Reads each partition from the start of its range, or from its log start offset if that is higher. */
    Map<TopicPartition, Tail> read(Map<TopicPartition, Tail.Range> ranges) throws NoRecoveryPoint {
        Map<TopicPartition, Long> starts = LogScanner.response(
                DESTINATION,
                LogScanner.offsets(
                        DESTINATION,
                        client,
                        ranges.keySet().stream().filter(ends::containsKey).toList(),
                        OffsetSpec.earliest()));
        Map<TopicPartition, Builder> builders = new HashMap<>();
        ranges.forEach((partition, range) -> builders.put(
                partition, new Builder(starts.getOrDefault(partition, 0L), range, ends.getOrDefault(partition, 0L))));
        long deadlineNanos = System.nanoTime() + MOST_TIME.toNanos();
        try {
            AtomicInteger markers = new AtomicInteger();
            boolean skipped = true;
            while (skipped) {
                skipped = scan(builders, markers, deadlineNanos);
            }
        } catch (UnreadableRecord e) {
            throw new NoRecoveryPoint(RecoveryCause.RECORDS_MISSING, e.reason());
        }
        Map<TopicPartition, Tail> tails = new HashMap<>();
        builders.forEach((partition, builder) -> {
            if (!builder.isComplete()) {
                throw new NoAnswerException("partition " + partition + " was truncated while it was read");
            }
            tails.put(partition, builder.tail());
        });
        return tails;
    }

    /** Returns whether a partition needs another scan, because it has reached offsets that are skipped or cached. */
    private boolean scan(Map<TopicPartition, Builder> builders, AtomicInteger markers, long deadlineNanos)
            throws NoRecoveryPoint {
        Map<TopicPartition, Long> positions = new HashMap<>();
        builders.forEach((partition, builder) -> {
            markers.addAndGet(takeCached(partition, builder));
            if (!builder.isComplete()) {
                positions.put(partition, builder.next());
            }
        });
        Set<TopicPartition> unfinished = new HashSet<>();
        AtomicBoolean skipped = new AtomicBoolean();
        try (LogScanner scanner = new LogScanner(DESTINATION, client, metadata, positions)) {
            AtomicLong lastNanos = new AtomicLong(System.nanoTime());
            scanner.read((partition, batch) -> {
                Builder builder = Objects.requireNonNull(builders.get(partition));
                BatchSummary summary = BatchSummary.of(partition, batch);
                long nowNanos = System.nanoTime();
                cache.add(partition, builder.next(), summary, nowNanos - lastNanos.getAndSet(nowNanos));
                builder.take(summary);
                if (builder.isComplete()) {
                    scanner.finish(partition);
                } else if (builder.next() > batch.nextOffset() || cache.at(partition, builder.next()) != null) {
                    skipped.set(true);
                    scanner.finish(partition);
                } else if (markers.addAndGet(batch.isControlBatch() ? 1 : 0) > MOST_MARKERS
                        || System.nanoTime() - deadlineNanos > 0) {
                    unfinished.add(partition);
                    scanner.finish(partition);
                }
            });
        }
        for (TopicPartition partition : unfinished) {
            throw new NoRecoveryPoint(
                    RecoveryCause.TIMED_OUT,
                    "the recovery point is too far back, at offset " + positions.get(partition) + " of partition "
                            + partition + "; accepted: " + MOST_MARKERS + " markers and " + MOST_TIME.toSeconds()
                            + " s of reading. Check the source for a hanging transaction");
        }
        return skipped.get();
    }

    /** Returns the number of markers consumed. */
    private int takeCached(TopicPartition partition, Builder builder) {
        int markers = 0;
        while (!builder.isComplete()) {
            BatchSummary batch = cache.at(partition, builder.next());
            if (batch == null) {
                break;
            }
            builder.take(batch);
            markers += batch.isControlBatch() ? 1 : 0;
        }
        return markers;
    }

    /**
     * Condenses the batches of one partition. Beyond the range that the journal describes, every transaction is undone, so it soon
     * looks only for the next COMMIT marker.
     */
    static final class Builder {
        private final long logStart;
        private final Tail.Range range;
        private final long highWatermark;
        private final Map<Long, Open> open = new HashMap<>();
        private final List<Tail.Committed> commits = new ArrayList<>();
        private final PlainRecords.Builder plain = new PlainRecords.Builder();
        private long from;
        private boolean gap;
        private long hole = -1;
        private long next;
        private long end;
        private int epoch = -1;
        private boolean examines = true;
        private long firstLaterMs = -1;

        private record Open(long first, long last) {}

        Builder(long logStart, Tail.Range range, long highWatermark) {
            this.logStart = logStart;
            this.range = range;
            this.highWatermark = highWatermark;
            from = Math.max(logStart, range.from());
            gap = logStart > range.from();
            next = from;
            end = highWatermark;
            skip();
        }

        /** Returns the offset to read next. */
        long next() {
            return next;
        }

        boolean isComplete() {
            return next >= end;
        }

        void take(BatchSummary batch) {
            if (isComplete()) {
                return;
            }
            if (!batch.isCompleteFrom(next) && next < range.needed()) {
                hole = hole < 0 ? next : hole;
                gap = true;
                from = batch.whole() ? batch.baseOffset() : batch.nextOffset();
            } else if (!batch.isCompleteFrom(next)) {
                examines = false;
            }
            if (batch.isControlBatch() && !examines) {
                if (batch.isCommit()) {
                    end = next;
                    return;
                }
            } else if (batch.isControlBatch()) {
                takeMarker(batch);
            } else if (batch.isTransactional() && examines) {
                open.merge(
                        batch.producerId(),
                        new Open(batch.baseOffset(), batch.lastOffset()),
                        (older, newer) -> new Open(older.first(), newer.last()));
            }
            if (range.ordered()) {
                takePlain(batch);
            }
            epoch = batch.partitionLeaderEpoch();
            next = batch.nextOffset();
            skip();
        }

        /** Offsets that are missing count too, because the log cannot end after them. */
        private void takePlain(BatchSummary batch) {
            boolean compacted = !batch.isCompleteFrom(next);
            if (compacted || !batch.isTransactional()) {
                plain.add(new PlainRecords.Run(next, batch.nextOffset(), batch.partitionLeaderEpoch(), epoch));
                if (batch.nextOffset() > range.needed()) {
                    plain.addLater(batch.maxTimestamp(), compacted);
                }
            }
        }

        private void takeMarker(BatchSummary batch) {
            Open ended = open.remove(batch.producerId());
            if (ended == null || batch.baseOffset() >= end || !batch.isCommit()) {
                return;
            }
            commits.add(new Tail.Committed(
                    batch.producerId(),
                    batch.producerEpoch(),
                    batch.maxTimestamp(),
                    ended.first(),
                    ended.last(),
                    batch.baseOffset(),
                    epoch));
            if (batch.baseOffset() >= range.needed()) {
                firstLaterMs = firstLaterMs < 0 ? batch.maxTimestamp() : firstLaterMs;
                examines = batch.maxTimestamp() - firstLaterMs <= range.moreMs();
            }
        }

        private void skip() {
            if (next >= range.needed() && next < range.skipTo() && !isComplete()) {
                long to = Math.min(range.skipTo(), end);
                if (range.ordered()) {
                    plain.add(new PlainRecords.Run(next, to, -1, epoch));
                }
                next = to;
                examines = false;
                epoch = -1;
            }
        }

        Tail tail() {
            return new Tail(logStart, from, gap, end, epoch, commits, hole, highWatermark, plain.build());
        }
    }
}
