// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.statemachine;

import io.kmirrord.statemachine.decision.EpochBlocks;
import io.kmirrord.statemachine.decision.FollowedStart;
import io.kmirrord.statemachine.decision.LocalLog;
import org.jspecify.annotations.Nullable;

/** Derives from the recorded stops and restarts which offsets of a log can be the source's. Pure. */
record CommonBounds(Memory memory, Alignment.Base base) {
    /** Job 3: an offset above which nothing is known to be the source's. */
    long candidate(LocalLog log) {

        if (base.recovery() || memory.touch() == Touch.MIRRORED) {
            return log.leo();
        }
        Position own = ownStop();
        long atOwnStop = own != null ? common(log, own.lme(), own.lmo()) : log.logStart();
        // The source keeps the position of an earlier failback, which a drill since then has passed.
        return base.position() instanceof SourcePosition.Known known
                ? Math.max(common(log, known.lme(), known.lmo()), atOwnStop)
                : atOwnStop;
    }

    /** Returns this cluster's last stop, if it had mirrored the same source. */
    private @Nullable Position ownStop() {
        Position own = memory.lastStop();
        return own != null && own.isKnown() && own.sourceClusterId().equals(memory.sourceClusterId()) ? own : null;
    }

    /**
     * Returns whether the mirror partition was empty at the later stop of both clusters, and this log has nothing from before that stop.
     * Emptying the log then removes exactly what a truncation to LMO would.
     */
    boolean wasEmptyAtStop(LocalLog log) {
        if (copied()) {
            return false;
        }
        Position own = ownStop();
        long ownLmo = own == null ? -1 : own.lmo();
        if (base.position() instanceof SourcePosition.Known known
                && (known.lmo() > ownLmo || (known.lmo() == ownLmo && known.wasEmpty()))) {
            return known.wasEmpty() && log.logStart() >= known.lmo();
        }
        // A batch of a lower leader epoch was replicated by another mirror since that stop.
        return own != null
                && own.wasEmpty()
                && log.logStart() >= own.lmo()
                && log.epochBefore(log.logStart() + 1) >= own.stopEpoch();
    }

    /** Returns why a start truncates a log: it is a failback if the source's stop is the later one. */
    SalvageOrigin origin(LocalLog log) {
        if (copied()) {
            return SalvageOrigin.NONE;
        }
        Position own = ownStop();
        if (base.position() instanceof SourcePosition.Known known
                && (own == null || known.mirroredBelowEpoch() > own.stopEpoch())) {
            long lmo = common(log, known.lme(), known.lmo());
            return new SalvageOrigin(SalvageOrigin.FAILBACK, lmo, known.lme(), known.mirroredBelowEpoch());
        }
        return own == null
                ? SalvageOrigin.NONE.of(SalvageOrigin.START)
                : new SalvageOrigin(SalvageOrigin.START, own.lmo(), own.lme(), own.stopEpoch());
    }

    private static long common(LocalLog log, int lme, long lmo) {
        long bound = lmo < 0 ? Long.MAX_VALUE : lmo;
        return lme < 0 ? bound : Math.min(log.endOfEpoch(lme), bound);
    }

    /**
     * Returns whether a log must restart at the source's log start offset. Nothing can be fetched below that offset, and transaction state
     * from before a gap is wrong after it. An empty log above that offset held clients' records that retention deleted: its end is not a
     * mirrored position, and the source may have different records below it. A leftover epoch of those records may be higher than the
     * epochs of the source's records. If only a follower has such an epoch, it cannot fetch until the log restarts.
     */
    boolean beginsElsewhere(LocalLog log, long sourceStart) {
        if (!log.isEmpty() || copied()) {
            return sourceStart > log.leo() || (sourceStart < log.leo() && isAboveItsAnchor(log));
        }
        return sourceStart != log.leo() || log.logStart() > 0 || log.lastEpoch() >= 0;
    }

    /**
     * Returns whether a source that starts above this log may have less than half as many records. After a stop that the source's state
     * topic does not report to this cluster, as in a chain, its offsets may be an offset gap.
     */
    boolean mayRetainLess(LocalLog log, long sourceStart) {
        boolean reported = !copied() && base.position() instanceof SourcePosition.Known;
        boolean mayBeGap = !reported
                && EpochBlocks.hasStopBetween(log.lastEpoch(), base.sourceLeaderEpoch())
                && base.sourceLogEnd() - sourceStart >= OffsetGaps.MIN;
        return mayBeGap
                || new FollowedStart.Logs(
                                log.logStart(),
                                log.leo(),
                                sourceStart,
                                base.sourceLogEnd(),
                                memory.offsetGaps()::without)
                        .shrink();
    }

    /** Returns whether a log is still empty, and the source has reused offsets below its start. */
    private boolean isAboveItsAnchor(LocalLog log) {
        long anchored = memory.anchor().offset();
        return log.isEmpty() && log.lastEpoch() < 0 && anchored >= 0 && anchored < log.leo();
    }

    boolean copied() {
        return base.recovery() || memory.touch() == Touch.MIRRORED;
    }
}
