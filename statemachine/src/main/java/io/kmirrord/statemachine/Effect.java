// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.statemachine;

import io.kmirrord.statemachine.decision.Failure;
import java.util.List;

/**
 * An action to execute outside the state machine. A value; immutable.
 *
 * <p><b>Ordering contract.</b> The effects of one step are executed in list order:
 * <ol>
 *   <li>An effect starts after the previous one was acknowledged. So a state is durable before any action that it allows, records are
 *     salvaged before they are truncated, writing has ended before a position is recorded, and everything is durable before a partition is
 *     reported writable.
 *   <li>The effects of a later step start after those of the previous step have completed, were rejected, or were abandoned because
 *     leadership was lost. At most one append per partition is in flight.
 *   <li>Only the last effect of a list that has a result responds with an event; any effect may respond with {@link Event.EffectFailed},
 *     after which the rest of the list is dropped.
 *   <li>{@link PersistState} is retried until acknowledged; it is abandoned only when leadership is lost.
 *   <li>{@link AnnounceState} counts as acknowledged immediately. Its record is written before the daemon's later records of the
 *     partition, or never.
 * </ol> Each effect is idempotent: after a crash between any two, the last persisted state is entered again and requests the same effects.
 */
public sealed interface Effect {

    /** Identity that the result carries. */
    EffectId id();

    /** Writes the state record, which all readers see through the view. Lower keys are tombstoned after the ack. */
    record PersistState(EffectId id, PartitionId partition, Recorded recorded) implements Effect {}

    /**
     * Writes the same record as {@link PersistState}, without waiting for it. Only for a state that the next leader can
     * derive from the desired state and the log (decision 0014).
     */
    record AnnounceState(EffectId id, PartitionId partition, Recorded recorded) implements Effect {}

    /**
     * Reads the mirroring loop, reverse mirror and position from the source's state topic, and the source's leader epoch and log start
     * offset. Result: {@link Event.PositionRead}.
     */
    record ReadSourcePosition(EffectId id) implements Effect {}

    /**
     * Brings the partition into at least a phase of the topic's fence and waits until it is in force on this broker. A later phase of the
     * same generation stays: a stalled daemon of an older leadership may have written it. STOPPED in this generation is ALREADY_OPEN,
     * unless a stop finds it in force on this broker and continues to record its position. A later generation is GENERATION_OVERTAKEN.
     *
     * @param decideStop the topic's stop epoch E is decided, once per topic and generation, by the first request ({@link
     *     io.kmirrord.statemachine.decision.EpochBlocks#stopEpoch} over all its partitions). Result: {@link Event.FencePut}
     */
    record PutFence(EffectId id, FencePhase phase, boolean decideStop) implements Effect {}

    /** Describes the leader's log. Result: {@link Event.LogDescribed}. */
    record DescribeLog(EffectId id) implements Effect {}

    /** OffsetsForLeaderEpoch at the source's leader. Result: {@link Event.EpochAnswered}. */
    record AskSourceEpoch(EffectId id, int epoch) implements Effect {}

    /**
     * Determines the size of the local log from an offset on, and the epoch that follows at that offset. Result: {@link Event.CutMeasured}.
     *
     * @param contactMs see {@link Memory#contactMs}; a replica that is older cannot have inherited the compaction of these records
     * @param sparesCommon leave out the records up to the last batch that is equal on the source
     * @param withoutSource assume that any epoch can follow
     */
    record MeasureCut(EffectId id, long fromOffset, long contactMs, boolean sparesCommon, boolean withoutSource)
            implements Effect {}

    /**
     * Saves the local log from an offset on, manifest last and synced. Result: {@link Event.Salvaged}.
     *
     * @param bytes the measured size, for a check of the free space before anything is written
     */
    record Salvage(EffectId id, long fromOffset, long bytes, SalvageReason reason, SalvageOrigin origin)
            implements Effect {}

    /**
     * TRUNCATE. Result: {@link Event.CutDone}.
     *
     * @param savedTo end of the salvage: if the log ends elsewhere by now, as a transaction marker may have been appended, nothing is
     *     truncated and the result is LOG_MOVED
     * @param nextEpoch lowest epoch of the batches that can follow, or {@link #AGAIN}
     */
    record Truncate(EffectId id, long offset, long savedTo, int nextEpoch) implements Effect {
        /** The log was truncated under an earlier leadership, and every replica must be verified to have truncated too. */
        static final int AGAIN = -1;
    }

    /** RESTART_AT, with the same rule for {@code savedTo}. Result: {@link Event.CutDone}. */
    record RestartAt(EffectId id, long offset, long savedTo) implements Effect {}

    /**
     * Waits for the barrier of the last truncation. Result: {@link Event.BarrierReached}.
     *
     * @param allReplicas every assigned replica must end at or below the offset; otherwise only those in the ISR
     */
    record AwaitBarrier(EffectId id, long offset, boolean allReplicas) implements Effect {}

    /**
     * Compares the last batch that both logs have, and searches for the last equal one if it differs. Result: {@link Event.TailCompared}.
     *
     * @param end only batches that start below this offset count; {@link #LOG_END}: all
     */
    record CompareTail(EffectId id, long end) implements Effect {
        public static final long LOG_END = Long.MAX_VALUE;
    }

    /** ENSURE_EPOCH. Result: {@link Event.EpochRaised}; the state machine continues under the resulting leadership. */
    record RaiseEpoch(EffectId id, int minEpoch) implements Effect {}

    /**
     * BEGIN, then fetches at LEO and appends until stopped. Reports {@link Event.FetchProgressed},
     * {@link Event.SourceEpochSeen}, {@link Event.SourceDiverged}, {@link Event.GapFound}, {@link Event.LogStartHeld}.
     */
    record StartFetcher(EffectId id) implements Effect {}

    /** Removes the fetcher and waits for an in-flight append. Result: {@link Event.FetcherStopped}. */
    record StopFetcher(EffectId id) implements Effect {}

    /** Waits until HW = LEO. Result: {@link Event.HighWatermarkReached}. */
    record AwaitHighWatermark(EffectId id) implements Effect {}

    /**
     * Appends markers for all open transactions, acknowledged when HW is above them. Result: {@link Event.OpenAborted}.
     *
     * @param commits producer ids that get a COMMIT marker; all others get an ABORT marker
     */
    record AbortOpen(EffectId id, List<Long> commits) implements Effect {
        public AbortOpen {
            commits = List.copyOf(commits);
        }

        /** Aborts all open transactions. */
        public AbortOpen(EffectId id) {
            this(id, List.of());
        }
    }

    /**
     * Appends the mark, acknowledged when HW is above it. Result: {@link Event.MarkPut}, with LMO - 1 if the mark was omitted.
     *
     * @param lmo the mark may be omitted if every in-sync replica ends at this offset (decision 0015); 0 if it must be written
     * @param gap unless the mark is omitted, a second one follows this many offsets later (decision 0016); 0 for none
     */
    record PutMark(EffectId id, long lmo, long gap) implements Effect {}

    /** Checks whether an open partition has a mark. Result: {@link Event.MarkPut}, with LMO - 1 if it has none, and -1 if it has no gap. */
    record FindMark(EffectId id, long lmo) implements Effect {}

    /** Sets the partition's phase in the fence to STOPPED. Result: {@link Event.PartitionOpened}. */
    record OpenPartition(EffectId id, int stopEpoch) implements Effect {}

    /** Sends {@link Event.RetryDue} after a delay: a wall-clock deadline would shift if the host's clock were adjusted. */
    record ScheduleRetry(EffectId id, long delayMs) implements Effect {}

    /** Counts, logs and shows a failure. */
    record ReportFailure(EffectId id, Failure failure) implements Effect {}

    /** Records, counts and alerts on a gap in the source: offsets that were never replicated. */
    record ReportGap(EffectId id, long fromOffset, long toOffset) implements Effect {}
}
