// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.statemachine;

/** The step of STOPPING that is in progress. A new leadership restarts at the first step; each is idempotent. */
public enum StoppingStep {
    /** Step 1: no fetcher, no token; the fence says STOPPING and holds E. */
    REMOVING_FETCHER,
    /** Step 2: HW = LEO (hazards.md#unreplicated-stop-position). */
    AWAITING_HIGH_WATERMARK,
    /** In a rewind: the log does not end at the target, and is compared with it. */
    DESCRIBING,
    /** In a rewind: the batches from the target on are salvaged. */
    SALVAGING,
    /** In a rewind: the log is truncated to the target. */
    TRUNCATING,
    /** In a rewind: the in-sync replicas truncate. Step 2 follows again. */
    AWAITING_BARRIER,
    /** Steps 3 and 4: LME and LMO are written, and the DLE is raised to E. Ends with the resulting leadership. */
    RAISING_EPOCH,
    /** Step 5: ABORT markers, and the COMMIT markers of a rewind, below HW. */
    ABORTING,
    /** Step 6: the mark below HW, unless it is omitted. */
    MARKING,
    /** In a rewind: everything else is done, and the partition stays fenced until {@link Rewind#open}. */
    AWAITING_OPEN,
    /** Step 7: the partition opens in the fence. */
    OPENING,
    /** The partition is open, and no record shows whether the log has a mark. */
    FINDING_MARK;

    /** Returns whether the step belongs to the truncation of a rewind. */
    boolean rewinds() {
        return this == DESCRIBING || this == SALVAGING || this == TRUNCATING || this == AWAITING_BARRIER;
    }
}
