// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.datapath.replication;

import io.kmirrord.daemon.source.SourceLeader;

/** Effect that a step requests. Each outcome comes back as an {@link CopyEvent.Outcome} of the same attempt. */
public sealed interface CopyEffect {

    /**
     * Opens the leadership. Outcome: Begun, Refused, Unanswered.
     *
     * @param sourceLeaderEpoch the highest that the source has reported, which after a restore is not its current one
     */
    record Begin(long attempt, int leaderEpoch, int sourceLeaderEpoch) implements CopyEffect {}

    /**
     * Requests the end offset of an epoch from the source. If that reaches the local log end, compares the last batch too: a source that
     * was restored, or a recreated topic without an id, can have other records in the same epoch. Outcome: TailChecked, TailCompacted,
     * SourceFailed.
     */
    record CheckTail(long attempt, int sourceLeaderEpoch, int epoch, long logEnd) implements CopyEffect {}

    /** Requests the source's earliest and latest offsets. Outcome: OffsetsListed, SourceFailed. */
    record ListOffsets(long attempt, int sourceLeaderEpoch) implements CopyEffect {}

    /**
     * Fetches from an offset until data or an error arrives. Outcome: Fetched, Diverged, SourceFailed, Unreadable.
     *
     * @param lastEpoch epoch of the batch before the offset, -1 for none
     */
    record Fetch(long attempt, SourceLeader from, long offset, int lastEpoch) implements CopyEffect {}

    /** Stops fetching. */
    record StopFetch() implements CopyEffect {}

    /** Appends the records of the current event. Outcome: Appended, Refused, Unanswered. */
    record Append(long attempt, long token, long expectedEnd) implements CopyEffect {}

    /** Outcome: LogStartSet, Refused, Unanswered. */
    record SetLogStart(long attempt, int leaderEpoch, long offset) implements CopyEffect {}

    /** Passes a report to the partition's state machine. No outcome. */
    record Report(CopyReport report) implements CopyEffect {}

    /** Requests source metadata soon; a change comes back as an event. */
    record RefreshSource() implements CopyEffect {}

    /** Outcome: TimerFired. */
    record Schedule(long attempt, long delayMs) implements CopyEffect {}
}
