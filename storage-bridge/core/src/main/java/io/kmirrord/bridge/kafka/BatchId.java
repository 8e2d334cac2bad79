// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.bridge.kafka;

import java.nio.ByteBuffer;
import java.util.function.BiConsumer;
import org.apache.kafka.storage.internals.log.BatchMetadata;
import org.apache.kafka.storage.internals.log.ProducerStateEntry;
import org.jspecify.annotations.Nullable;

/** The fields by which Kafka recognizes the retry of a batch. Immutable. */
record BatchId(long producerId, short producerEpoch, int firstSequence) {
    /** Positions in the header of a batch of format 2. */
    static final int LENGTH = 8;

    static final int MAGIC = 16;
    static final int ATTRIBUTES = 21;
    static final int LAST_OFFSET_DELTA = 23;
    static final int MAX_TIMESTAMP = 35;
    static final int PRODUCER_ID = 43;
    static final int PRODUCER_EPOCH = 51;
    static final int FIRST_SEQUENCE = 53;
    static final int HEADER_BYTES = 61;

    private static final int TRANSACTIONAL = 0x10;
    private static final int CONTROL = 0x20;

    /** Returns the id of the batch at index 0; null unless it is an idempotent producer's, outside a transaction. */
    static @Nullable BatchId of(ByteBuffer batch) {
        BatchId id = ofAnyProducer(batch);
        return id == null || isTransactional(batch) ? null : id;
    }

    /** As {@link #of}, but also inside a transaction. */
    static @Nullable BatchId ofAnyProducer(ByteBuffer batch) {
        if (batch.limit() < HEADER_BYTES
                || batch.get(MAGIC) != 2
                || (batch.getShort(ATTRIBUTES) & CONTROL) != 0
                || batch.getLong(PRODUCER_ID) < 0) {
            return null;
        }
        return new BatchId(batch.getLong(PRODUCER_ID), batch.getShort(PRODUCER_EPOCH), batch.getInt(FIRST_SEQUENCE));
    }

    static boolean isTransactional(ByteBuffer batch) {
        return (batch.getShort(ATTRIBUTES) & TRANSACTIONAL) != 0;
    }

    /** Passes each batch that an entry remembers, with its first offset. The caller holds the log's lock. */
    static void forEach(ProducerStateEntry entry, BiConsumer<BatchId, Long> action) {
        for (BatchMetadata batch : entry.batchMetadata()) {
            action.accept(
                    new BatchId(entry.producerId(), entry.producerEpoch(), batch.firstSeq()), batch.firstOffset());
        }
    }
}
