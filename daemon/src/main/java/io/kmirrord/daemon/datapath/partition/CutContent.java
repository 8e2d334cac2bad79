// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.datapath.partition;

import io.kmirrord.protocol.BatchHeader;
import io.kmirrord.statemachine.decision.EpochBlocks;
import java.util.List;

/** Totals of the batches that a truncation removes, which are added in log order. For one thread at a time. */
final class CutContent {
    private long bytes;
    private long records;
    private long ownRecords;
    /** Transaction markers at the end of what was added, all in {@link #markerBlock}. */
    private long markers;

    private int markerBlock = -1;

    private long unused;
    /** The offset after the last batch if that was a mark, else -1. */
    private long afterMark = -1;

    void add(List<BatchHeader> batches) {
        batches.forEach(this::add);
    }

    private void add(BatchHeader batch) {
        bytes += batch.sizeInBytes();
        records += batch.recordCount();
        int block = batch.leaderEpoch() / EpochBlocks.BLOCK;
        boolean mark = batch.isControl() && batch.producerId() < 0;
        if (mark && afterMark >= 0 && block == markerBlock) {
            unused += batch.baseOffset() - afterMark;
        }
        afterMark = mark ? batch.nextOffset() : -1;
        if (!batch.isControl() || block != markerBlock) {
            markers = 0;
            markerBlock = block;
        }
        if (batch.isControl()) {
            markers += batch.recordCount();
            if (mark) {
                // A stop starts a new block of epochs, so it wrote every marker of that block before its mark.
                ownRecords += markers;
                markers = 0;
            }
        }
    }

    long bytes() {
        return bytes;
    }

    /** Returns the number of records, including the clients' transaction markers and excluding {@link #ownRecords}. */
    long records() {
        return records - ownRecords;
    }

    /** Returns the number of control records that stops wrote: marks, and the abort markers before them. */
    long ownRecords() {
        return ownRecords;
    }

    /** Returns the number of offsets that stops took: {@link #ownRecords} and offset gaps. */
    long ownOffsets() {
        return ownRecords + unused;
    }
}
