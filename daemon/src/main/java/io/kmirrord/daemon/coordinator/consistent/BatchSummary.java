// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.consistent;

import io.kmirrord.daemon.coordinator.consistent.journal.InternalRecords;
import io.kmirrord.daemon.coordinator.consistent.journal.LogScanner;
import io.kmirrord.daemon.coordinator.consistent.journal.UnreadableRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.jspecify.annotations.Nullable;

/**
 * The fields of a batch that a {@link TailReader} needs. Immutable.
 *
 * @param whole whether it has a record at each of its offsets
 * @param unreadable why its marker cannot be read, which matters only if a plan needs it
 */
record BatchSummary(
        long baseOffset,
        long nextOffset,
        long maxTimestamp,
        long producerId,
        short producerEpoch,
        int partitionLeaderEpoch,
        boolean whole,
        boolean isTransactional,
        boolean isControlBatch,
        boolean commit,
        @Nullable RuntimeException unreadable) {

    static BatchSummary of(TopicPartition partition, RecordBatch batch) {
        boolean commit = false;
        RuntimeException unreadable = null;
        try {
            commit = batch.isControlBatch() && InternalRecords.isCommit(partition, batch);
        } catch (UnreadableRecord | KafkaException e) {
            unreadable = e;
        }
        return new BatchSummary(
                batch.baseOffset(),
                batch.nextOffset(),
                batch.maxTimestamp(),
                batch.producerId(),
                batch.producerEpoch(),
                batch.partitionLeaderEpoch(),
                LogScanner.isComplete(batch.baseOffset(), batch),
                batch.isTransactional(),
                batch.isControlBatch(),
                commit,
                unreadable);
    }

    long lastOffset() {
        return nextOffset - 1;
    }

    /** Returns whether nothing is missing between an offset and the end of the batch. */
    boolean isCompleteFrom(long offset) {
        return whole && baseOffset <= offset;
    }

    boolean isCommit() {
        if (unreadable != null) {
            throw unreadable;
        }
        return commit;
    }
}
