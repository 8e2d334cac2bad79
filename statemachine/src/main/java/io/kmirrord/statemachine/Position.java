// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.statemachine;

/**
 * Position at which a log stopped being mirrored: LME and LMO of a stop. Immutable.
 *
 * @param sourceClusterId cluster that was mirrored, empty if nothing is known
 * @param lme last mirror epoch, -1 if the log held no epoch
 * @param lmo last mirror offset: first offset that is not the source's; -1 if nothing is known
 * @param stopEpoch E of the stop that recorded this, -1 if not known
 * @param contactMs when the partition was last caught up, or started; 0 if not known
 * @param lastBatch the header of the batch before LMO in Base64, which a failback compares once compaction has removed that batch; empty if
 *     it was not recorded
 */
public record Position(String sourceClusterId, int lme, long lmo, int stopEpoch, long contactMs, String lastBatch) {
    /** The position of a log with no records that are known to be the source's. */
    public static final Position NOTHING = new Position("", -1, -1, -1, 0);

    /** Creates a position without its last batch. */
    public Position(String sourceClusterId, int lme, long lmo, int stopEpoch, long contactMs) {
        this(sourceClusterId, lme, lmo, stopEpoch, contactMs, "");
    }

    public boolean isKnown() {
        return lmo >= 0;
    }

    /** Returns whether the log had no batch at the stop. That includes an expired log, whose last leader epoch the fence removes. */
    public boolean wasEmpty() {
        return isKnown() && lme < 0;
    }
}
