// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.datapath.replication;

import io.kmirrord.protocol.BatchHeader;
import io.kmirrord.statemachine.Tail;
import org.jspecify.annotations.Nullable;

/**
 * End of a local log, compared with the source's log. Immutable.
 *
 * @param tail the result of comparing the last batch that both logs have
 * @param ours header of the last local batch, null if none can be read
 * @param commonEnd offset after the last batch that is equal in both; -1 if none was found
 */
public record LastBatch(Tail tail, @Nullable BatchHeader ours, long commonEnd) {

    /**
     * Compares a local batch with the source's first batch that ends at or above its base offset. A log cleaner keeps a batch's
     * offsets, leader epoch and producer fields, so a difference in those is conclusive in a compacted topic too.
     */
    public static Tail compare(BatchHeader ours, BatchHeader theirs) {
        if (theirs.baseOffset() > ours.lastOffset()) {
            return Tail.ABSENT;
        }
        boolean sameOrigin = ours.baseOffset() == theirs.baseOffset()
                && ours.lastOffsetDelta() == theirs.lastOffsetDelta()
                && ours.leaderEpoch() == theirs.leaderEpoch()
                && ours.producerId() == theirs.producerId()
                && ours.producerEpoch() == theirs.producerEpoch()
                && ours.baseSequence() == theirs.baseSequence();
        if (!sameOrigin) {
            return Tail.DIFFERENT;
        }
        if (ours.isRewritten() || theirs.isRewritten()) {
            // The cleaner may have removed the record with the largest timestamp.
            return ours.maxTimestamp() == theirs.maxTimestamp() ? Tail.EQUAL : Tail.ABSENT;
        }
        return ours.crc() == theirs.crc() ? Tail.EQUAL : Tail.DIFFERENT;
    }
}
