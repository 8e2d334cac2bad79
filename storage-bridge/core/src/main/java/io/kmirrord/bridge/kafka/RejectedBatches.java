// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.bridge.kafka;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.storage.internals.log.UnifiedLog;
import org.jspecify.annotations.Nullable;

/**
 * The batches that each producer was told to retry, so that a later one cannot overtake them when the partition opens
 * (hazards.md#overtaken-retries). Thread-safe.
 */
final class RejectedBatches {
    /**
     * A later batch follows on the same connection, normally within milliseconds. This outlasts a response that an RPO limit of 0
     * delays in between, and bounds the wait of a producer that has retried on another cluster.
     */
    static final long KEEP_MS = 10_000;

    /** Bounds the memory to about 20 MB, or 45 MB if each has all its batches. Further producers are left to Kafka. */
    static final int MOST = 100_000;

    /** Five batches in flight, and five that the producer has retried on another cluster. */
    private static final int MOST_BATCHES = 10;

    private record Writer(TopicPartition partition, long producerId, short producerEpoch) {
        Writer(TopicPartition partition, BatchId id) {
            this(partition, id.producerId(), id.producerEpoch());
        }
    }

    private record Rejected(int sequence, long untilMs) {
        boolean isKept(long nowMs) {
            return nowMs - untilMs < 0;
        }

        /** Returns a negative number if this batch precedes the other. Sequences wrap around to 0 after the largest int. */
        int distanceFrom(BatchId other) {
            return ((sequence - other.firstSequence()) << 1) >> 1;
        }
    }

    /** Each batch expires separately: the end of one wait can also fall between two pipelined batches. */
    private final Map<Writer, List<Rejected>> batches = new ConcurrentHashMap<>();

    private final BrokerLine line;
    private final LongSupplier clockMs;
    private volatile long sweptMs;

    /** @param clockMs a monotonic clock */
    RejectedBatches(BrokerLine line, LongSupplier clockMs) {
        this.line = line;
        this.clockMs = clockMs;
        this.sweptMs = clockMs.getAsLong();
    }

    /** Notes records that were rejected with a retriable error. */
    void note(TopicPartition partition, Object records) {
        BatchId id = id(records);
        if (id != null) {
            long nowMs = clockMs.getAsLong();
            batches.compute(new Writer(partition, id), (writer, known) -> {
                if (known == null && batches.size() >= MOST) {
                    return null;
                }
                Stream<Rejected> others = known == null ? Stream.empty() : without(known, id, nowMs);
                return Stream.concat(others, Stream.of(new Rejected(id.firstSequence(), nowMs + KEEP_MS)))
                        .sorted(Comparator.comparingInt(each -> each.distanceFrom(id)))
                        .limit(MOST_BATCHES)
                        .toList();
            });
        }
    }

    private static Stream<Rejected> without(List<Rejected> known, BatchId id, long nowMs) {
        return known.stream().filter(each -> each.isKept(nowMs) && each.sequence() != id.firstSequence());
    }

    /** Notes records that were acknowledged without an append, which leaves no producer state. */
    void acknowledged(TopicPartition partition, Object records) {
        BatchId id = id(records);
        if (id != null) {
            batches.computeIfPresent(
                    new Writer(partition, id),
                    (writer, known) -> without(known, id, clockMs.getAsLong()).toList());
        }
    }

    /** Returns whether Kafka would append records ahead of a rejected batch of their producer. */
    boolean wouldOvertake(UnifiedLog log, Object records) {
        BatchId id = batches.isEmpty() ? null : id(records);
        List<Rejected> known = id == null ? null : batches.get(new Writer(log.topicPartition(), id));
        if (id == null
                || known == null
                || without(known, id, clockMs.getAsLong()).noneMatch(each -> each.distanceFrom(id) < 0)) {
            return false;
        }
        // Kafka checks the sequences of a producer that it knows.
        synchronized (BrokerMembers.lock(log)) {
            return log.producerStateManager().lastEntry(id.producerId()).isEmpty();
        }
    }

    /** Frees the entries that are older than {@link #KEEP_MS}. Cheap enough to call for every metadata image. */
    void expire() {
        long nowMs = clockMs.getAsLong();
        if (nowMs - sweptMs >= KEEP_MS) {
            sweptMs = nowMs;
            batches.values().removeIf(known -> known.stream().noneMatch(each -> each.isKept(nowMs)));
        }
    }

    private @Nullable BatchId id(Object records) {
        return BatchId.ofAnyProducer(line.partition().bytes(records).slice());
    }
}
