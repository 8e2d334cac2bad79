// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.statemachine;

/**
 * Evidence of the source's history for a log that started empty above offset 0. Such a log has no leader epoch of its own with
 * which to detect an unclean election (hazards.md#empty-log-above-zero). Immutable.
 *
 * @param chosenStart the operator's start offset at that time, 0 if there was none
 * @param offset at which the log started; -1 if it never did
 * @param leaderEpoch of the source while it had all offsets below {@code offset}; -1 if unknown
 */
public record Anchor(long chosenStart, long offset, int leaderEpoch) {
    public static final Anchor NONE = new Anchor(0, -1, -1);

    /** Returns the offset to start at: the operator's choice, or lower if the source has lost records below it since. */
    long wanted(long chosen) {
        return belongsTo(chosen) ? Math.min(chosen, offset) : chosen;
    }

    /** Returns the anchor after a restart of the log. The older epoch stays while it can reveal an election. */
    Anchor restartedAt(long chosen, long start, int sourceLeaderEpoch) {
        return new Anchor(chosen, start, belongsTo(chosen) && start <= offset ? leaderEpoch : sourceLeaderEpoch);
    }

    /** Returns the anchor after the source reported that its epoch ends at a lower offset. */
    Anchor loweredTo(long endOffset) {
        return new Anchor(chosenStart, endOffset, leaderEpoch);
    }

    /** Returns the source's leader epoch that must reach the end of a log without epochs; -1 if there is nothing to check. */
    public int epochAt(long logEndOffset) {
        return logEndOffset > 0 && logEndOffset == offset ? leaderEpoch : -1;
    }

    private boolean belongsTo(long chosen) {
        return leaderEpoch >= 0 && chosen == chosenStart;
    }
}
