// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.statemachine;

import io.kmirrord.statemachine.decision.CutDecision;
import io.kmirrord.statemachine.decision.EpochExchange;
import io.kmirrord.statemachine.decision.LocalLog;
import io.kmirrord.statemachine.decision.PlannedCut;

/** Steps of a partition that makes its log a prefix of the source's: jobs 3 to 6 of PREPARING, all of ULE_RECOVERY. */
public sealed interface Alignment {

    /** Returns the results of the earlier jobs. */
    Base base();

    /**
     * Input that all steps share.
     *
     * @param position reported by the source; Absent in recovery
     * @param sourceLeaderEpoch confirmed by source metadata, -1 if not queried
     * @param sourceLogStart first offset of the source, -1 if not queried
     * @param sourceLogEnd its high watermark, -1 if not queried
     * @param recovery the log matched the source's until the source changed
     * @param fullCopy replicate from scratch even without a divergence (hazards.md#missed-tombstones)
     */
    record Base(
            SourcePosition position,
            int sourceLeaderEpoch,
            long sourceLogStart,
            long sourceLogEnd,
            boolean recovery,
            boolean fullCopy) {

        boolean withoutSource() {
            return position instanceof SourcePosition.Skipped;
        }

        /** Returns the same input for replication from scratch, which keeps none of the log. */
        Base copiedAnew() {
            return new Base(position, sourceLeaderEpoch, sourceLogStart, sourceLogEnd, recovery, true);
        }
    }

    /** Job 3: the log of the leader is being described. */
    record Describing(Base base) implements Alignment {}

    /** Job 4: the source was queried for the end offset of an epoch. */
    record Asking(Base base, LocalLog log, EpochExchange.Ask requested) implements Alignment {}

    /** Job 4: the last batch that a truncation would leave is being compared with the source's. */
    record Confirming(Base base, LocalLog log, long agreed, CutDecision decision) implements Alignment {}

    /** Job 5: the size of a truncation, and the epoch that follows it, are being determined. */
    record Measuring(Base base, LocalLog log, PlannedCut cut) implements Alignment {}

    /** Job 5: the records that a truncation removes are being salvaged. */
    record Salvaging(Base base, PlannedCut cut, long from) implements Alignment {}

    /** Job 5: the truncation is in progress. */
    record Cutting(Base base, PlannedCut cut) implements Alignment {}

    /** Job 5: waits until every replica has truncated. */
    record AwaitingBarrier(Base base, PlannedCut cut) implements Alignment {}

    /** Job 6: the last local batch is compared with the source's. */
    record ComparingTail(Base base) implements Alignment {}
}
