// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.statemachine.decision;

import static io.kmirrord.statemachine.decision.FailureCode.CUT_OVER_LIMIT;
import static io.kmirrord.statemachine.decision.FailureCode.CUT_TO_EMPTY;
import static io.kmirrord.statemachine.decision.FailureCode.SOURCE_LOST_DATA;

import org.jspecify.annotations.Nullable;

/** Decides which records may be truncated from a log that diverges from its source at some offset. */
public sealed interface CutDecision {

    /** The log has no records above the agreed offset. */
    record Nothing() implements CutDecision {}

    /** Truncate, once the limits allow it; see {@link #overLimit}. */
    record Cut(PlannedCut cut) implements CutDecision {}

    /** The truncation needs the operator's consent. The log is unchanged. */
    record Refused(Failure failure) implements CutDecision {}

    /**
     * Consents of the operator.
     *
     * @param recovery the log matched until the source changed, which is never a reason to empty it (hazards.md#source-data-loss)
     */
    record Consent(boolean overwriteLocal, boolean confirmCut, boolean recovery) {}

    /**
     * Decides on a truncation at the offset up to which log and source agree. Only a log that holds no record is emptied without an
     * operator's consent: a stop leaves its mark in partitions that were never written to.
     *
     * @param sourceLogStart first offset of the source, where replication from scratch starts
     */
    static CutDecision decide(LocalLog log, long agreed, long sourceLogStart, Consent consent) {
        if (agreed >= log.leo()) {
            return new Nothing();
        }
        boolean fullCopy = log.cleanedBeyond(agreed);
        boolean empties = fullCopy || agreed <= log.logStart() || log.epochBefore(agreed) < 0;
        if (!empties) {
            return new Cut(new PlannedCut(agreed, false, log.lastEpoch(), -1));
        }
        String why = fullCopy ? " because the log cleaner has passed that offset and keys below it may be lost" : "";
        return emptying(log, agreed, sourceLogStart, consent, why);
    }

    /** Decides on a truncation that the compaction of a replica prevents (hazards.md#cut-after-compaction). */
    static CutDecision compacted(LocalLog log, long agreed, long sourceLogStart, Consent consent, String reason) {
        return emptying(log, agreed, sourceLogStart, consent, " because " + reason);
    }

    private static CutDecision emptying(LocalLog log, long agreed, long sourceLogStart, Consent consent, String why) {
        String what =
                "truncating to offset " + agreed + " empties the log [" + log.logStart() + ".." + log.leo() + ")" + why;
        if (consent.recovery() && !log.controlOnly()) {
            return new Refused(new Failure(SOURCE_LOST_DATA, what));
        }
        if (!consent.overwriteLocal() && !log.controlOnly()) {
            return new Refused(new Failure(CUT_TO_EMPTY, what));
        }
        return restart(log, sourceLogStart);
    }

    /** Empties a log that then starts at an offset. The caller knows that this needs no consent; the limits still apply. */
    static CutDecision restart(LocalLog log, long offset) {
        return new Cut(new PlannedCut(Math.max(offset, 0), true, log.lastEpoch(), -1));
    }

    /**
     * Decides on replicating a partition from scratch without a divergence, as after a pause that lost tombstones
     * (hazards.md#missed-tombstones).
     */
    static CutDecision fullCopy(LocalLog log, long sourceLogStart, Consent consent) {
        return log.isEmpty() ? new Nothing() : decide(log, log.logStart(), sourceLogStart, consent);
    }

    /**
     * Returns why a truncation needs confirmation, null if it needs none. Offsets that compaction has left unused count as records. That can
     * only require a confirmation too many, whereas it would weaken a rule that compares two ranges, such as {@link FollowedStart}.
     *
     * @param bytes size of the removed records
     * @param ownRecords control records and offset gaps of stops among them, which do not count
     */
    static @Nullable Failure overLimit(
            LocalLog log, PlannedCut cut, long bytes, long ownRecords, CutLimits limits, Consent consent) {
        long records = log.leo() - (cut.restart() ? log.logStart() : cut.offset()) - ownRecords;
        if (consent.confirmCut() || limits.allow(records, bytes)) {
            return null;
        }
        return new Failure(
                CUT_OVER_LIMIT,
                "truncating to offset " + cut.offset() + " removes up to " + records
                        + (records == 1 ? " record, " : " records, ") + bytes + " bytes; limits: " + limits.maxRecords()
                        + " records, " + limits.maxBytes() + " bytes");
    }
}
