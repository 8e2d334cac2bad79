// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.datapath.replication;

import io.kmirrord.daemon.datapath.replication.check.BatchCheck;
import io.kmirrord.protocol.BatchHeader;
import io.kmirrord.protocol.EpochEnd;
import io.kmirrord.protocol.ErrorCategory;
import io.kmirrord.protocol.FetchedPartition;
import io.kmirrord.protocol.RecordBatches;
import io.kmirrord.protocol.WireException;
import io.kmirrord.statemachine.decision.EpochBlocks;
import io.kmirrord.statemachine.decision.FailureCode;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.common.protocol.Errors;

/** Converts a fetch response to a replication event, without reading its records. Pure. */
final class FetchedEvents {
    private FetchedEvents() {}

    /** @param tombstonesMayBeGone the source may have removed tombstones that were not replicated yet */
    static CopyEvent.Outcome of(long attempt, FetchedPartition answer, boolean tombstonesMayBeGone) {
        if (answer.error() != Errors.NONE) {
            return new CopyEvent.SourceFailed(
                    attempt,
                    answer.error(),
                    answer.error() + " when fetching at offset "
                            + answer.position().fetchOffset());
        }
        EpochEnd diverging = answer.divergingEpoch();
        if (diverging != null) {
            return new CopyEvent.Diverged(attempt, diverging.leaderEpoch(), diverging.endOffset());
        }
        if (!answer.records().isReadable()) {
            return new CopyEvent.Fetched(attempt, null, answer.highWatermark(), answer.logStartOffset());
        }
        try {
            List<BatchHeader> headers = RecordBatches.headers(answer.records());
            if (!rising(headers)) {
                return new CopyEvent.Unusable(
                        attempt,
                        FailureCode.CORRUPT_DATA,
                        "its batch offsets do not increase, or exceed " + BatchRange.MOST_OFFSET);
            }
            Optional<String> unsafe = BatchCheck.control(answer.records(), headers);
            if (unsafe.isPresent()) {
                return new CopyEvent.Unusable(attempt, FailureCode.UNSAFE_BATCH, unsafe.get());
            }
            long from = answer.position().fetchOffset();
            if (tombstonesMayBeGone && isCompacted(headers, from)) {
                return new CopyEvent.TombstonesMissed(attempt, from);
            }
            BatchRange range = range(headers, answer.records().readableBytes());
            if (range.nextOffset() > answer.highWatermark() && jumps(headers, from)) {
                return new CopyEvent.Unusable(
                        attempt,
                        FailureCode.CORRUPT_DATA,
                        "its batches jump to offset " + range.nextOffset() + ", above the high watermark "
                                + answer.highWatermark() + "; no checksum covers the offset");
            }
            // A broker samples the high watermark before it reads, so records that became readable in between are above
            // it.
            long highWatermark = Math.max(answer.highWatermark(), range.nextOffset());
            return new CopyEvent.Fetched(attempt, range, highWatermark, answer.logStartOffset());
        } catch (WireException e) {
            FailureCode code =
                    e.category() == ErrorCategory.FATAL ? FailureCode.OLD_MESSAGE_FORMAT : FailureCode.CORRUPT_DATA;
            return new CopyEvent.Unusable(attempt, code, String.valueOf(e.getMessage()));
        }
    }

    /** Returns whether the offsets are valid and increase from batch to batch. */
    static boolean rising(List<BatchHeader> headers) {
        long next = Long.MIN_VALUE;
        for (BatchHeader header : headers) {
            if (header.baseOffset() < Math.max(next, 0)
                    || header.baseOffset() > BatchRange.MOST_OFFSET
                    || header.lastOffsetDelta() < 0) {
                return false;
            }
            next = header.nextOffset();
        }
        return true;
    }

    /** Returns whether offsets are missing between batches. Only compaction or an offset gap explains that. */
    private static boolean jumps(List<BatchHeader> headers, long fetchOffset) {
        long next = fetchOffset;
        for (BatchHeader header : headers) {
            if (header.baseOffset() > next) {
                return true;
            }
            next = header.nextOffset();
        }
        return false;
    }

    /** Returns whether records are missing. There never were any between the marks of one stop (decision 0016). */
    static boolean isCompacted(List<BatchHeader> headers, long fetchOffset) {
        long next = fetchOffset;
        int previousStop = -1;
        for (BatchHeader header : headers) {
            int stop = header.isControl() && header.producerId() < 0 ? header.leaderEpoch() / EpochBlocks.BLOCK : -1;
            boolean offsetGap = stop > 0 && stop == previousStop;
            if ((header.baseOffset() > next && !offsetGap) || lacksRecords(header)) {
                return true;
            }
            next = header.nextOffset();
            previousStop = stop;
        }
        return false;
    }

    /** Returns whether compaction has removed records of a batch. */
    private static boolean lacksRecords(BatchHeader batch) {
        return batch.recordCount() <= batch.lastOffsetDelta();
    }

    private static BatchRange range(List<BatchHeader> headers, int bytes) {
        int highestEpoch = -1;
        for (BatchHeader header : headers) {
            highestEpoch = Math.max(highestEpoch, header.leaderEpoch());
        }
        BatchHeader last = headers.getLast();
        return new BatchRange(
                headers.get(0).baseOffset(),
                headers.get(0).lastOffset(),
                last.nextOffset(),
                highestEpoch,
                last.leaderEpoch(),
                bytes,
                headers.size(),
                // The control batches of a stop have only a base timestamp.
                last.maxTimestamp() < 0 ? last.baseTimestamp() : last.maxTimestamp());
    }
}
