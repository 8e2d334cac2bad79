// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.statemachine;

import io.kmirrord.statemachine.decision.Failure;
import io.kmirrord.statemachine.decision.PlannedCut;
import java.util.Collection;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Persisted part of a state: the value of a MirrorPartitionState record. Enough for another daemon to continue, and for an operator to
 * read. Immutable.
 *
 * @param id order of the record among all of its partition: the greatest wins
 * @param job name of the job or step within the state, for the reader; empty if there is none
 * @param resume state to resume: that of {@code state}, or of FAILED the previous one
 * @param sourceLeaderEpoch of EPOCH_FENCING, else -1
 * @param position LME and LMO, from STOPPING on
 * @param stopEpoch E, -1 if not known
 * @param mark offset of the mark; LMO - 1 if it was omitted, because every release expects client writes from the next offset; -1 if this
 *     stop has recorded neither
 * @param failure of FAILED
 * @param attempt of FAILED, else 0
 * @param nextRetryMs of FAILED, else -1
 * @param sinceMs wall clock of the transition
 */
public record Recorded(
        EffectId id,
        StateName state,
        String job,
        StateName resume,
        Memory memory,
        int sourceLeaderEpoch,
        @Nullable Position position,
        int stopEpoch,
        long mark,
        @Nullable Failure failure,
        int attempt,
        long nextRetryMs,
        long sinceMs) {

    /**
     * Returns whether the partition has done everything but open, and waits for {@link Rewind#open}. A new leader repeats the
     * steps of the stop, so this can be false again for a moment.
     */
    public boolean rewound() {
        return state == StateName.STOPPING && job.equals(StoppingStep.AWAITING_OPEN.name());
    }

    /**
     * Returns the offset of the first client write after this stop; 0 if nothing is known. A start that was stopped before it
     * changed the log left no mark of its own, and knows the position of the stop before.
     */
    public long openedAt() {
        return mark < 0 && position != null && position.isKnown() ? position.lmo() + 1 : mark + 1;
    }

    /**
     * Returns whether the other cluster had replicated this stop when it stopped at the given LME and LMO. Leader epochs order the
     * stops of both clusters, which their clocks cannot. A log that has expired completely has no epoch, and its LMO decides: that
     * is also its log start offset, so a stop of a later mirror of that log would open above it.
     *
     * @param mirroredBelowEpoch the other stop's {@link #mirroredBelowEpoch}; it decides if this stop has left no batch to replicate
     */
    public boolean isReplicatedBy(int lme, long lmo, int mirroredBelowEpoch) {
        if (isUnmarked() && lmo == openedAt()) {
            return mirroredBelowEpoch > stopEpoch;
        }
        return lme >= stopEpoch || (lme < 0 && lmo > 0 && lmo >= openedAt());
    }

    /**
     * Returns whether this generation has not replicated, and the other cluster took the partition over after the last one that did. Its
     * stop then cancels a failback, and takes nothing over, although it can have the same epoch as the other cluster's.
     *
     * @param mirroredBelowEpoch the other cluster's {@link #mirroredBelowEpoch}
     */
    public boolean isUnreplicatedSince(int mirroredBelowEpoch) {
        return memory.touch() != Touch.MIRRORED && mirroredBelowEpoch > mirroredBelowEpoch();
    }

    /** Returns whether the source, by its position, is replicating this stop or has replicated it. */
    public boolean isFailedBack(SourcePosition source) {
        return source instanceof SourcePosition.Loop
                || source instanceof SourcePosition.ReverseNotStopped
                || (source instanceof SourcePosition.Known known
                        && isReplicatedBy(known.lme(), known.lmo(), known.mirroredBelowEpoch()));
    }

    /** Returns the earliest of these stops' last contacts with the source, in milliseconds of the wall clock; 0 if none is known. */
    public static long earliestContactMs(Collection<Recorded> stops) {
        return stops.stream()
                .flatMap(state -> Stream.ofNullable(state.position()))
                .mapToLong(Position::contactMs)
                .filter(time -> time > 0)
                .min()
                .orElse(0);
    }

    /** Returns whether the last salvage belongs to a truncation that the replicas have not confirmed, and that may not have happened. */
    public boolean isTruncating() {
        PlannedCut planned = memory.plannedCut();
        return position == null
                && planned != null
                && planned.highestEpoch() >= 0
                && memory.cuts().count() > 0;
    }

    /**
     * Returns the first of this cluster's own offsets that remain because a start was stopped before it had truncated them, or -1. They
     * end at {@link Cuts#stoppedEnd}.
     */
    public long untruncatedFrom() {
        PlannedCut planned = memory.plannedCut();
        long from = planned != null ? planned.offset() : position != null ? position.lmo() : -1;
        if (planned != null && planned.restart() && position != null) {
            from = Math.max(from, position.lmo());
        }
        return from < memory.cuts().stoppedEnd() ? from : -1;
    }

    /** Returns how many offsets of a log, from one offset to the log's end, are in this stop's gap; 0 if the log has lost the mark. */
    public long unusedBetween(long from, long end) {
        return state == StateName.STOPPED && mark < end
                ? Math.clamp(mark - from, 0, Math.max(0, memory.offsetGaps().own()))
                : 0;
    }

    /** Returns whether the stop omitted the mark (decision 0015). */
    public boolean isUnmarked() {
        return position != null && mark >= 0 && mark < position.lmo();
    }

    /** Returns the stop epoch of the last generation that replicated, which is above its source's leader epoch; -1 if none did. */
    public int mirroredBelowEpoch() {
        return memory.mirroredBelowEpoch(stopEpoch);
    }

    /** Returns the same for a log that is not known to be mirrored, and so is prepared first. */
    Recorded ofLocalLog() {
        return new Recorded(
                id,
                failure == null ? StateName.PREPARING : state,
                "",
                StateName.PREPARING,
                memory.ofLocalLog(),
                -1,
                null,
                -1,
                -1,
                failure,
                attempt,
                nextRetryMs,
                sinceMs);
    }
}
