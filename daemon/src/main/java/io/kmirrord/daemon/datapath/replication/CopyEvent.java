// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.datapath.replication;

import io.kmirrord.bridge.wire.ErrorCode;
import io.kmirrord.statemachine.Tail;
import io.kmirrord.statemachine.decision.FailureCode;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/** An input event of a partition's replication state machine. */
public sealed interface CopyEvent {

    /** The leadership on the source, or a blocker of the topic, changed. */
    record SourceChanged(SourceStatus status) implements CopyEvent {}

    /** The source's log may have been replaced since it was compared: the connection broke, or the topic id changed. */
    record SourceInterrupted(String reason) implements CopyEvent {}

    /** The outcome of an effect, or of a fetch, of one attempt. */
    sealed interface Outcome extends CopyEvent {
        long attempt();
    }

    /**
     * The response to BEGIN; values as in {@link io.kmirrord.bridge.wire.Response.Begun}.
     *
     * @param anchorEpoch see {@link io.kmirrord.statemachine.Anchor#epochAt}
     */
    record Begun(
            long attempt, long token, long logStart, long logEnd, long highWatermark, int lastEpoch, int anchorEpoch)
            implements Outcome {}

    /** The bridge rejected the request. */
    record Refused(long attempt, Operation operation, ErrorCode code, long value, String message) implements Outcome {}

    /** The connection to the bridge broke, or no response arrived, so the outcome of the request is unknown. */
    record Unanswered(long attempt, Operation operation, String message) implements Outcome {}

    /**
     * The OffsetsForLeaderEpoch response: the largest epoch not above the requested one (-1 for none), and its end offset.
     *
     * @param tail of the last batch that both logs have; {@link Tail#ABSENT} if the epoch does not reach the local log end
     * @param commonEnd offset after the last batch that is equal in both; -1 if none was found
     */
    record TailChecked(long attempt, int epoch, long endOffset, Tail tail, long commonEnd) implements Outcome {
        /** Creates the outcome of a check that found no equal batch. */
        TailChecked(long attempt, int epoch, long endOffset, Tail tail) {
            this(attempt, epoch, endOffset, tail, -1);
        }
    }

    /** The logs agree, but the source has compacted away all local leader epochs above this one. */
    record TailCompacted(long attempt, int epoch) implements Outcome {}

    /** The outcome of a tail check that found no equal last batch, where the recorded state requires one. */
    record TailUncompared(long attempt, Outcome checked) implements Outcome {}

    /** The source's log start and its high watermark. */
    record OffsetsListed(long attempt, long earliest, long latest) implements Outcome {}

    /**
     * A fetch response from the source, with or without data.
     *
     * @param batches null if there are none; the fetch then continues automatically
     */
    record Fetched(long attempt, @Nullable BatchRange batches, long sourceHighWatermark, long sourceLogStart)
            implements Outcome {}

    /**
     * Data before or within which the source's cleaner removed unreplicated records, possibly including tombstones for keys that the mirror
     * partition holds.
     */
    record TombstonesMissed(long attempt, long offset) implements Outcome {}

    /** The source's log diverges from the local log: the requested epoch, or a lower one, ends below the local log end offset. */
    record Diverged(long attempt, int epoch, long endOffset) implements Outcome {}

    /** The source rejected the request with an error code, or was unreachable ({@link Errors#NONE}). */
    record SourceFailed(long attempt, Errors error, String message) implements Outcome {}

    /** Fetched bytes that must not be appended: they are not record batches, or would harm the broker. */
    record Unusable(long attempt, FailureCode code, String message) implements Outcome {}

    record Appended(long attempt, long logEnd, long highWatermark) implements Outcome {}

    record LogStartSet(long attempt, long logStart) implements Outcome {}

    /** The log start may follow that of the source up to an offset. */
    record LogStartAllowed(long attempt, long offset) implements Outcome {}

    /** The high watermark on the destination, requested because {@link Progress#wantsHighWatermark}. */
    record HighWatermark(long attempt, long offset) implements Outcome {}

    /** The delay of {@link CopyEffect.Schedule} is over. */
    record TimerFired(long attempt) implements Outcome {}
}
