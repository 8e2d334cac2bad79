// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.bridge.kafka;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.storage.internals.log.UnifiedLog;
import org.jspecify.annotations.Nullable;

/**
 * The first batch that each producer was told to retry, so that a later one cannot overtake it when the partition opens
 * (hazards.md#overtaken-retries). Thread-safe.
 */
final class RejectedBatches {
    /**
     * A later batch follows on the same connection, normally within milliseconds. This outlasts a response that an RPO limit of 0
     * delays in between, and bounds the wait of a producer that has retried on another cluster.
     */
    static final long KEEP_MS = 10_000;

    /** Bounds the memory to about 15 MB. Further producers are left to Kafka. */
    static final int MOST = 100_000;

    private record Writer(TopicPartition partition, long producerId, short producerEpoch) {
        Writer(TopicPartition partition, BatchId id) {
            this(partition, id.producerId(), id.producerEpoch());
        }
    }

    private record First(int sequence, long untilMs) {
        /** Sequences wrap around to 0 after the largest int. */
        boolean precedes(BatchId other, long nowMs) {
            int distance = (other.firstSequence() - sequence) & Integer.MAX_VALUE;
            return distance > 0 && distance < Integer.MAX_VALUE / 2 && nowMs - untilMs < 0;
        }
    }

    private final Map<Writer, First> firsts = new ConcurrentHashMap<>();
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
            firsts.compute(
                    new Writer(partition, id),
                    (writer, first) -> (first == null ? firsts.size() >= MOST : first.precedes(id, nowMs))
                            ? first
                            : new First(id.firstSequence(), nowMs + KEEP_MS));
        }
    }

    /** Notes records that were acknowledged without an append, which leaves no producer state. */
    void acknowledged(TopicPartition partition, Object records) {
        BatchId id = id(records);
        if (id != null) {
            firsts.computeIfPresent(
                    new Writer(partition, id),
                    (writer, first) -> first.sequence() == id.firstSequence() ? null : first);
        }
    }

    /** Returns whether Kafka would append records ahead of a rejected batch of their producer. */
    boolean wouldOvertake(UnifiedLog log, Object records) {
        BatchId id = firsts.isEmpty() ? null : id(records);
        First first = id == null ? null : firsts.get(new Writer(log.topicPartition(), id));
        if (id == null || first == null || !first.precedes(id, clockMs.getAsLong())) {
            return false;
        }
        // Kafka checks the sequences of a producer that it knows.
        synchronized (BrokerMembers.lock(log)) {
            return log.producerStateManager().lastEntry(id.producerId()).isEmpty();
        }
    }

    /** Frees what is older than {@link #KEEP_MS}. Cheap enough to call for every metadata image. */
    void expire() {
        long nowMs = clockMs.getAsLong();
        if (nowMs - sweptMs >= KEEP_MS) {
            sweptMs = nowMs;
            firsts.values().removeIf(first -> nowMs - first.untilMs() >= 0);
        }
    }

    private @Nullable BatchId id(Object records) {
        return BatchId.ofAnyProducer(line.partition().bytes(records).slice());
    }
}
