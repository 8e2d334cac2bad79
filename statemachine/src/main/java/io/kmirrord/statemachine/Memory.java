// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.statemachine;

import io.kmirrord.statemachine.decision.PlannedCut;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Facts that a partition keeps across states, about this generation and the previous one. Persisted inside every state. Immutable.
 *
 * @param touch how far the log was changed
 * @param sourceClusterId cluster read by this generation, null until first read
 * @param lastStop stop of the generation before, with the stop epoch of the last one that replicated; null if none is known
 * @param plannedCut a truncation whose barrier was not reached yet
 * @param failures consecutive ones, 0 after progress
 * @param contactMs when the partition was last caught up, or up to 20 minutes earlier; negative: it has not caught up since it started at
 *     that time; {@link #BEGINS_ANEW}; 0 if not known
 * @param openEpoch leader epoch under which the fence of this generation came into force: no local batch of any replica is newer; -1 before
 * @param gaps source records that this generation lacks
 * @param failedRevision revision of the desired state under which it FAILED last, -1 if it never did
 * @param cuts truncations of this generation
 * @param heldSinceMs when this partition stopped following the log start of the source, see
 *     {@link io.kmirrord.statemachine.decision.FollowedStart}; 0 while it follows
 * @param heldStart log start of the source at that time, 0 if not known: the delay applies to the records below it
 * @param chosenStart the operator's start offset for the source's own mirror of this log; 0 if it was replicated in full. Up to this
 *     offset, the source's log start does not indicate deleted records
 * @param firstOffset the planned start offset of the log's last restart; 0 if it never restarted. Its first batch may start earlier
 * @param anchor of the last restart of the log, in this generation or an earlier one
 * @param reversedStart the higher log start offset of both clusters when this cluster became the mirror of its former mirror; 0 if it never
 *     did. Its own counts only up to {@link SourcePosition.Known#unfollowedBelow}. A difference of the log start offsets below it is
 *     neither a deletion that the mirror has to follow nor a loss
 * @param highestSourceEpoch the highest SLE under which this generation could replicate, -1 if not known. A restore can lower the SLE, and
 *     batches up to this epoch are still not foreign writes (hazards.md#restored-source)
 * @param offsetGaps unused offsets of the source, and of this stop
 * @param continuity evidence that the log differs from the source, or may
 * @param mayStartOver the start had {@code --overwrite-local}, and the log has not caught up since, so that consent covers missed
 *     tombstones
 */
public record Memory(
        Touch touch,
        @Nullable String sourceClusterId,
        @Nullable Position lastStop,
        @Nullable PlannedCut plannedCut,
        int failures,
        long contactMs,
        int openEpoch,
        Gaps gaps,
        int failedRevision,
        Cuts cuts,
        long heldSinceMs,
        long heldStart,
        long chosenStart,
        long firstOffset,
        Anchor anchor,
        long reversedStart,
        int highestSourceEpoch,
        OffsetGaps offsetGaps,
        Continuity continuity,
        boolean mayStartOver) {

    /**
     * Sentinel for the contact time: keys that were deleted on the source may remain in this log, which must be replicated from scratch.
     */
    static final long BEGINS_ANEW = -1;

    /** The tolerated difference between the wall clocks of two hosts. */
    private static final long CLOCKS_MS = 300_000;

    /** Returns the memory of a new generation. */
    public static Memory beginning(@Nullable Position lastStop) {
        return new Memory(
                Touch.UNTOUCHED,
                null,
                lastStop,
                null,
                0,
                0,
                -1,
                Gaps.NONE,
                -1,
                Cuts.NONE,
                0,
                0,
                0,
                0,
                Anchor.NONE,
                0,
                -1,
                OffsetGaps.NONE,
                Continuity.NONE,
                false);
    }

    /** See {@link Recorded#mirroredBelowEpoch}; {@code stopEpoch} is that of this generation. */
    int mirroredBelowEpoch(int stopEpoch) {
        return touch == Touch.MIRRORED ? stopEpoch : lastStop == null ? -1 : lastStop.stopEpoch();
    }

    boolean claimsCopy() {
        return touch == Touch.MIRRORED || beginsAnew();
    }

    /** Returns the same for a log that is not known to be mirrored. */
    Memory ofLocalLog() {
        return beginning(lastStop).with(copy -> {
            copy.sourceClusterId = sourceClusterId;
            copy.failures = failures;
            copy.failedRevision = failedRevision;
            copy.cuts = cuts;
            copy.anchor = anchor;
            copy.reversedStart = reversedStart;
            copy.continuity = continuity;
        });
    }

    public Memory withTouch(Touch newTouch) {
        return newTouch.compareTo(touch) > 0 ? with(copy -> copy.touch = newTouch) : this;
    }

    public Memory withContact(String cluster, long nowMs) {
        return with(copy -> copy.sourceClusterId = cluster).withContactMs(nowMs);
    }

    public Memory withContactMs(long nowMs) {
        return with(copy -> copy.contactMs = nowMs);
    }

    /** Returns the memory as another host reads it, with the contact time moved back by the tolerated clock skew. */
    Memory fromAnotherHost() {
        boolean time = contactMs != 0 && contactMs != BEGINS_ANEW;
        long earlier = Math.max(Math.abs(contactMs) - CLOCKS_MS, 2);
        return time ? withContactMs(contactMs < 0 ? -earlier : earlier) : this;
    }

    boolean beginsAnew() {
        return contactMs == BEGINS_ANEW;
    }

    public Memory withPlannedCut(@Nullable PlannedCut cut) {
        return with(copy -> {
            copy.plannedCut = cut;
            if (cut != null && cut.restart()) {
                copy.firstOffset = cut.offset();
            } else if (cut != null && cut.offset() < firstOffset) {
                copy.firstOffset = 0; // the planned restart did not happen
            }
        });
    }

    /** Returns where the mirrored data starts, given the log start offset: the first batch may contain earlier records. */
    public long copyStart(long logStart) {
        return Math.max(logStart, firstOffset);
    }

    public Memory withFailures(int count) {
        return with(copy -> copy.failures = count);
    }

    public Memory withOpenEpoch(int epoch) {
        return with(copy -> copy.openEpoch = epoch);
    }

    public Memory withGap(long from, long to) {
        return with(copy -> copy.gaps = gaps.with(from, to, offsetGaps));
    }

    public Memory withTrailingGap(@Nullable TrailingGap gap) {
        return with(copy -> copy.gaps = gaps.withTrailing(gap));
    }

    public Memory withFailedRevision(int revision) {
        return with(copy -> copy.failedRevision = revision);
    }

    public Memory withCuts(Cuts made) {
        return with(copy -> copy.cuts = made);
    }

    Memory withHeld(long sinceMs, long sourceStart) {
        return with(copy -> {
            copy.heldSinceMs = sinceMs;
            copy.heldStart = sourceStart;
        });
    }

    Memory withChosenStart(long offset) {
        return with(copy -> copy.chosenStart = offset);
    }

    public Memory withReversedStart(long offset) {
        return with(copy -> copy.reversedStart = offset);
    }

    /** Ignores an SLE that is not below the DLE: no batch of it can be appended, and a client's write can have that epoch. */
    Memory withSourceEpoch(int sourceLeaderEpoch, int dle) {
        return sourceLeaderEpoch > highestSourceEpoch && sourceLeaderEpoch < dle
                ? with(copy -> copy.highestSourceEpoch = sourceLeaderEpoch)
                : this;
    }

    public Memory withOffsetGaps(OffsetGaps unused) {
        return with(copy -> copy.offsetGaps = unused);
    }

    public Memory withContinuity(Continuity known) {
        return with(copy -> copy.continuity = known);
    }

    Memory withMayStartOver(boolean may) {
        return with(copy -> copy.mayStartOver = may);
    }

    Memory withAnchor(Anchor now) {
        return with(copy -> copy.anchor = now);
    }

    private Memory with(Consumer<Copy> change) {
        Copy copy = new Copy();
        change.accept(copy);
        return new Memory(
                copy.touch,
                copy.sourceClusterId,
                lastStop,
                copy.plannedCut,
                copy.failures,
                copy.contactMs,
                copy.openEpoch,
                copy.gaps,
                copy.failedRevision,
                copy.cuts,
                copy.heldSinceMs,
                copy.heldStart,
                copy.chosenStart,
                copy.firstOffset,
                copy.anchor,
                copy.reversedStart,
                copy.highestSourceEpoch,
                copy.offsetGaps,
                copy.continuity,
                copy.mayStartOver);
    }

    /** A mutable copy of the components that change within a generation. */
    private final class Copy {
        private Touch touch = Memory.this.touch;
        private @Nullable String sourceClusterId = Memory.this.sourceClusterId;
        private @Nullable PlannedCut plannedCut = Memory.this.plannedCut;
        private int failures = Memory.this.failures;
        private long contactMs = Memory.this.contactMs;
        private int openEpoch = Memory.this.openEpoch;
        private Gaps gaps = Memory.this.gaps;
        private int failedRevision = Memory.this.failedRevision;
        private Cuts cuts = Memory.this.cuts;
        private long heldSinceMs = Memory.this.heldSinceMs;
        private long heldStart = Memory.this.heldStart;
        private long chosenStart = Memory.this.chosenStart;
        private long firstOffset = Memory.this.firstOffset;
        private Anchor anchor = Memory.this.anchor;
        private long reversedStart = Memory.this.reversedStart;
        private int highestSourceEpoch = Memory.this.highestSourceEpoch;
        private OffsetGaps offsetGaps = Memory.this.offsetGaps;
        private Continuity continuity = Memory.this.continuity;
        private boolean mayStartOver = Memory.this.mayStartOver;
    }
}
