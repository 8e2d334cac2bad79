// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.datapath.partition;

import io.kmirrord.daemon.datapath.replication.CopyPhase;
import io.kmirrord.daemon.datapath.replication.Progress;
import io.kmirrord.model.assessment.Loss;
import io.kmirrord.model.assessment.Quantity;
import io.kmirrord.model.assessment.SourceEnd;
import io.kmirrord.statemachine.OffsetGaps;
import io.kmirrord.statemachine.PartitionId;
import io.kmirrord.statemachine.PartitionState;
import io.kmirrord.statemachine.StateName;
import io.kmirrord.statemachine.TrailingGap;
import java.util.Collection;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A partition as its daemon sees it. Immutable.
 *
 * @param progress as last known; null before this daemon has replicated the partition
 * @param phase of its replication; null if it is not replicating
 * @param reason why replication is in that phase, or else the operation in progress; for operators
 * @param appendedBytes by the current replication
 * @param sourceAwaySinceMs wall clock of the source's last response; -1 while it responds, and once replication has ended permanently
 * @param lagMs replication lag in time, see {@link io.kmirrord.daemon.datapath.replication.CopyAge}; -1 if unknown, and once replication has ended
 *     permanently
 * @param sourceConfirmedMs wall clock at which the source last confirmed the end offset in {@code progress}; -1 if it never did
 * @param yielding whether yielding to the local broker's producers slows its replication down
 * @param observed the end offset that was read since the last fetch, see {@link UnfetchedEnds}
 */
public record ActorStatus(
        MirrorPartition partition,
        PartitionState state,
        @Nullable Progress progress,
        @Nullable CopyPhase phase,
        String reason,
        long appendedBytes,
        long sourceAwaySinceMs,
        long lagMs,
        long sourceConfirmedMs,
        boolean yielding,
        SourceEnd observed) {

    /** A source that works confirms each end offset about once a second, or every few seconds for very many partitions. */
    private static final long CONFIRMED_MS = 20_000;

    /** Creates the status of a partition whose source offsets are all from fetches. */
    public ActorStatus(
            MirrorPartition partition,
            PartitionState state,
            @Nullable Progress progress,
            @Nullable CopyPhase phase,
            String reason,
            long appendedBytes,
            long sourceAwaySinceMs,
            long lagMs,
            long sourceConfirmedMs,
            boolean yielding) {
        this(
                partition,
                state,
                progress,
                phase,
                reason,
                appendedBytes,
                sourceAwaySinceMs,
                lagMs,
                sourceConfirmedMs,
                yielding,
                SourceEnd.UNKNOWN);
    }

    /** Returns the partition ids of the statuses. */
    public static Set<PartitionId> ids(Collection<ActorStatus> statuses) {
        return statuses.stream().map(status -> status.partition().id()).collect(Collectors.toSet());
    }

    /** Returns the replication phase and its reason, for operators. */
    public String doing() {
        return phase == null ? reason : phase + ": " + reason;
    }

    /** Returns the source's offsets as last known. */
    public SourceEnd source(long nowMs) {
        Progress present = progress;
        if (present == null || present.sourceHighWatermark() < 0) {
            return SourceEnd.UNKNOWN;
        }
        if (observed.offset() >= 0) {
            return new SourceEnd(present.sourceLogStart(), observed.offset(), observed.asOfMs(), observed.basis());
        }
        boolean current =
                sourceConfirmedMs >= 0 && sourceAwaySinceMs < 0 && Math.abs(nowMs - sourceConfirmedMs) <= CONFIRMED_MS;
        return new SourceEnd(
                present.sourceLogStart(),
                present.sourceHighWatermark(),
                sourceConfirmedMs,
                current ? SourceEnd.Basis.CONFIRMED : SourceEnd.Basis.UNCONFIRMED);
    }

    /**
     * Returns the high watermark on the destination, -1 if it is not known. That is not refreshed once replication is interrupted, so the
     * end of the confirmed appends replaces it then.
     */
    public long localEnd() {
        Progress present = progress;
        if (present == null) {
            return -1;
        }
        return phase == CopyPhase.COPYING ? present.log().highWatermark() : present.confirmedEnd();
    }

    /** Returns the lag in offsets at the source's last response; -1 if it is unknown, or replication has ended permanently. */
    public long lag() {
        Quantity lag = lag(sourceConfirmedMs);
        return lag instanceof Quantity.Unknown || state.name() == StateName.STOPPED ? -1 : lag.lowerBound();
    }

    /** Returns the lag in offsets, as far as it is known at a time of the wall clock. */
    public Quantity lag(long nowMs) {
        TrailingGap gap = state instanceof PartitionState.Led led
                ? led.core().memory().gaps().trailing()
                : null;
        return Loss.lag(source(nowMs), gap != null && gap.from() == localEnd() ? gap.to() : localEnd(), offsetGaps());
    }

    public OffsetGaps offsetGaps() {
        return OffsetGaps.of(state);
    }
}
