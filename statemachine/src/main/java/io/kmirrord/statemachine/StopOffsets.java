// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.statemachine;

import io.kmirrord.statemachine.GroupOffset.Commit;
import io.kmirrord.statemachine.GroupOffset.Committed;
import io.kmirrord.statemachine.GroupOffset.Situation;

/**
 * The offsets that a stop has used for its transaction markers, marks and offset gap. No consumer receives a record from them
 * (hazards.md#group-at-the-mark). Immutable.
 *
 * @param from the log end offset before the stop appended anything
 * @param firstWritable the offset of the first client write; equal to {@code from} if the stop appended nothing
 */
public record StopOffsets(long from, long firstWritable) {
    public static final StopOffsets NONE = new StopOffsets(-1, -1);

    /** Returns the offsets that a state proves to be the stop's; {@link #NONE} unless it has recorded a mark of its own. */
    public static StopOffsets of(Recorded state) {
        Position position = state.position();
        Memory memory = state.memory();
        if (position == null || state.mark() < 0 || memory.touch() == Touch.UNTOUCHED) {
            return NONE;
        }
        // After an unfinished truncation, LMO is that of an earlier stop, and clients' records can follow it.
        boolean mirrored = memory.touch() == Touch.MIRRORED && memory.sourceClusterId() != null && position.isKnown();
        long from = mirrored ? position.lmo() : memory.cuts().stoppedEnd();
        return (mirrored || from > 0) && from <= state.mark() ? new StopOffsets(from, state.mark() + 1) : NONE;
    }

    /** Returns whether the stop moves a group from one offset to the other. */
    public boolean moves(long before, long after) {
        return before >= from && before < firstWritable && after == firstWritable;
    }

    /** Extends the result of {@link GroupOffset#beforeOpening}: a group that has nothing left to read moves past these offsets. */
    public GroupOffset skip(Situation now, GroupOffset clamped) {
        Committed local = now.local();
        if (local == null
                || firstWritable > now.highWatermark()
                || (clamped instanceof GroupOffset.Leave leave && leave.reason() != GroupOffset.Reason.WITHIN_LOG)
                || !moves(clamped instanceof Commit commit ? commit.offset() : local.offset(), firstWritable)) {
            return clamped;
        }
        return local.offset() == firstWritable && local.leaderEpoch() < 0
                ? new GroupOffset.Leave(GroupOffset.Reason.WITHIN_LOG)
                : new Commit(firstWritable, false);
    }
}
