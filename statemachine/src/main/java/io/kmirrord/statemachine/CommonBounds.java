// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.statemachine;

import io.kmirrord.statemachine.decision.LocalLog;

/** Derives from the recorded stops and restarts which offsets of a log can be the source's. Pure. */
record CommonBounds(Memory memory, Alignment.Base base) {
    /** Job 3: an offset above which nothing is known to be the source's. */
    long candidate(LocalLog log) {

        if (base.recovery() || memory.touch() == Touch.MIRRORED) {
            return log.leo();
        }
        Position own = memory.lastStop();
        long atOwnStop = own != null && own.isKnown() && own.sourceClusterId().equals(memory.sourceClusterId())
                ? common(log, own.lme(), own.lmo())
                : log.logStart();
        // The source keeps the position of an earlier failback, which a drill since then has passed.
        return base.position() instanceof SourcePosition.Known known
                ? Math.max(common(log, known.lme(), known.lmo()), atOwnStop)
                : atOwnStop;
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

    /** Returns whether a log is still empty, and the source has reused offsets below its start. */
    private boolean isAboveItsAnchor(LocalLog log) {
        long anchored = memory.anchor().offset();
        return log.isEmpty() && log.lastEpoch() < 0 && anchored >= 0 && anchored < log.leo();
    }

    boolean copied() {
        return base.recovery() || memory.touch() == Touch.MIRRORED;
    }
}
