// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.bridge.kafka;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.Map;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.errors.OffsetOutOfRangeException;
import org.apache.kafka.storage.internals.log.UnifiedLog;
import org.jspecify.annotations.Nullable;

/**
 * Recognizes the retry of a batch whose acknowledgement was lost before a switchover or failover
 * (hazards.md#lost-acknowledgements). Never appends. Thread-safe.
 */
final class Retries {
    private static final int LOG_APPEND_TIME = 0x08;

    private final FenceView fences;
    private final ResetKeeper resets;
    private final BrokerLine line;

    /**
     * A batch in the log.
     *
     * @param endOffset exclusive
     * @param logAppendTimeMs -1 if the batch has the producer's timestamps
     */
    record Stored(long baseOffset, long endOffset, long logAppendTimeMs) {}

    Retries(FenceView fences, ResetKeeper resets, BrokerLine line) {
        this.fences = fences;
        this.resets = resets;
        this.line = line;
    }

    /**
     * Returns whether a partition is on the source of a switchover, or was opened by a stop. Elsewhere Kafka recognizes
     * retries itself, or a truncation may still remove the batch.
     */
    boolean appliesTo(Uuid topicId, int partition) {
        MirroredPart part = fences.mirrored(topicId, partition);
        return part == null ? fences.isSwitchedAway(topicId) : !part.isFenced() || fences.isHandedOver(topicId);
    }

    /**
     * Returns the batch in a leader's log that the records of a produce request repeat, or null. The batch may not be
     * replicated yet.
     */
    @Nullable
    Stored find(UnifiedLog log, int leaderEpoch, Object records) {
        ByteBuffer sent = line.partition().bytes(records).slice();
        BatchId id = BatchId.of(sent);
        if (id == null || size(sent) != sent.limit()) {
            return null;
        }
        Uuid topicId = log.topicId().orElse(Uuid.ZERO_UUID);
        MirroredPart part = fences.mirrored(log);
        boolean open = part == null || !part.isFenced();
        if (part != null && open) {
            resets.ensure(log, leaderEpoch, part);
        }
        Long remembered = fences.isSwitchedAway(topicId) ? remembered(log, id) : null;
        Long offset = remembered != null ? remembered : resets.forgotten().offsetOf(log.topicPartition(), id);
        ByteBuffer stored = offset == null ? null : read(log, offset);
        if (stored == null
                || !id.equals(BatchId.of(stored))
                || stored.getInt(BatchId.LAST_OFFSET_DELTA) != sent.getInt(BatchId.LAST_OFFSET_DELTA)) {
            return null;
        }
        // Kafka's rule holds only for this cluster's own producers: two clusters can assign the same producer id.
        if (!(open && remembered != null) && !hasSameRecords(sent, stored)) {
            return null;
        }
        long baseOffset = stored.getLong(0);
        boolean appendTime = (stored.getShort(BatchId.ATTRIBUTES) & LOG_APPEND_TIME) != 0;
        return new Stored(
                baseOffset,
                baseOffset + stored.getInt(BatchId.LAST_OFFSET_DELTA) + 1,
                appendTime ? stored.getLong(BatchId.MAX_TIMESTAMP) : -1);
    }

    /** Kafka's own search is not public from 4.3 on. */
    private static @Nullable Long remembered(UnifiedLog log, BatchId id) {
        Map<BatchId, Long> offsets = new HashMap<>();
        synchronized (BrokerMembers.lock(log)) {
            log.producerStateManager()
                    .lastEntry(id.producerId())
                    .ifPresent(entry -> BatchId.forEach(entry, offsets::put));
        }
        return offsets.get(id);
    }

    /** Returns the batch that contains the offset, or the next one; null if retention or a truncation has removed it. */
    private @Nullable ByteBuffer read(UnifiedLog log, long offset) {
        try {
            ByteBuffer batches = line.partition().read(log, offset, 1).slice();
            return batches.limit() < BatchId.HEADER_BYTES ? null : batches.slice(0, (int) size(batches));
        } catch (OffsetOutOfRangeException e) {
            return null;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static long size(ByteBuffer batch) {
        return BatchId.LENGTH + Integer.BYTES + (long) batch.getInt(BatchId.LENGTH);
    }

    /** Compares all but the fields that a leader sets. The base timestamp is the producer's even with LogAppendTime. */
    private static boolean hasSameRecords(ByteBuffer sent, ByteBuffer stored) {
        int attributes = sent.getShort(BatchId.ATTRIBUTES) ^ stored.getShort(BatchId.ATTRIBUTES);
        return sent.limit() == stored.limit()
                && (attributes & ~LOG_APPEND_TIME) == 0
                && isEqual(sent, stored, BatchId.LAST_OFFSET_DELTA, BatchId.MAX_TIMESTAMP)
                && isEqual(sent, stored, BatchId.PRODUCER_ID, sent.limit());
    }

    private static boolean isEqual(ByteBuffer one, ByteBuffer other, int from, int to) {
        return one.slice(from, to - from).equals(other.slice(from, to - from));
    }
}
