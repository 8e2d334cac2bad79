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
     * Returns whether a log must begin anew where the source does. Below that nothing can be fetched, and what a log knows of
     * transactions from before a hole is wrong behind it. An empty log above it was written by clients, and retention removed
     * that: the end of a copy it is not, and the source may hold other records below it. An epoch that is left of theirs may be
     * above those of the source's records; one that only a follower has left keeps it from fetching, until the log begins anew.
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
