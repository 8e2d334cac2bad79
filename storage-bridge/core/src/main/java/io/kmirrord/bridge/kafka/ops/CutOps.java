// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.bridge.kafka.ops;

import io.kmirrord.bridge.kafka.ProducerScan;
import io.kmirrord.bridge.kafka.RecoveryPoints;
import io.kmirrord.bridge.wire.BridgeException;
import io.kmirrord.bridge.wire.ErrorCode;
import io.kmirrord.bridge.wire.MirrorRef;
import io.kmirrord.bridge.wire.Phase;
import io.kmirrord.bridge.wire.Request;
import io.kmirrord.bridge.wire.Response;
import io.kmirrord.bridge.wire.Response.EpochEntry;
import java.io.IOException;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.locks.Lock;
import org.apache.kafka.storage.internals.log.UnifiedLog;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import scala.Option;

/**
 * Serves TRUNCATE, and has the checks that all truncations share. The checks, the snapshot of the followers and the truncation form one
 * critical section under the partition's write lock (hazards.md#proof-of-a-cut). The daemon rate-limits the requests (decision 0020).
 * Thread-safe.
 */
final class CutOps {
    static final Set<Phase> CUTTABLE = EnumSet.of(Phase.PREPARING, Phase.MIRRORING, Phase.STOPPING);

    private static final Set<Phase> STARTING = EnumSet.of(Phase.PREPARING, Phase.MIRRORING);
    private static final Logger LOG = LoggerFactory.getLogger("io.kmirrord.bridge.replicas");

    private final Replicas replicas;
    private final CleanerGuard cleaner;
    private final TierGuard tiers;
    private final RecoveryPoints recoveryPoints;
    private final AbsentReplicas absent;
    private final TruncationChecks checks;

    CutOps(
            Replicas replicas,
            CleanerGuard cleaner,
            TierGuard tiers,
            RecoveryPoints recoveryPoints,
            AbsentReplicas absent,
            TruncationChecks checks) {
        this.absent = absent;
        this.checks = checks;
        this.replicas = replicas;
        this.cleaner = cleaner;
        this.tiers = tiers;
        this.recoveryPoints = recoveryPoints;
    }

    Response.Cut truncate(Request.Truncate request) throws BridgeException {
        Replica replica = replicas.find(request.partition());
        // Checked again under the lock. This early check avoids pausing the cleaning of a topic that is not this
        // mirror's.
        replica.checkFence(request.ref(), CUTTABLE);
        Response.Cut cut;
        try (TierGuard.Pause uploads = tiers.pause(replica)) {
            uploads.checkTruncation(request.offset());
            boolean removes = check(replica, request);
            boolean checked = prepareReplicas(replica, request, removes);
            // A failover has recent snapshots, and needs each producer's last five batches, of which a snapshot has
            // one.
            boolean stopping = replica.isStopping();
            try (ProducerScan scan = new ProducerScan(replica.log(), request.offset())) {
                if (removes && !stopping) {
                    scan.run();
                }
                cut = truncateLeader(replica, request, removes, checked, stopping ? CUTTABLE : STARTING, scan);
            }
        }
        replica.partition().tryCompleteDelayedRequests();
        LogFlush.truncated(replica.log());
        return cut;
    }

    /** Validates a request, and returns whether it removes offsets. The result is final only under the write lock. */
    private static boolean check(Replica replica, Request.Truncate request) throws BridgeException {
        checkMayCut(replica, request.leaderEpoch(), request.ref());
        UnifiedLog log = replica.log();
        long end = log.logEndOffset();
        long offset = request.offset();
        checkEnd(replica, request.expectedEndOffset(), end);
        if (offset > end) {
            throw new BridgeException(
                    ErrorCode.OFFSET_MISMATCH,
                    end,
                    "truncation of " + replica.name() + " at " + offset + "; the log ends at " + end);
        }
        if (offset < end) {
            checkNeedsNoRestart(replica, log, replica.epochs(log), offset);
            checkBoundary(replica, log, offset);
        }
        return offset < end;
    }

    /**
     * A failover depends on no other node: cleaner limits protect its truncation, and the stop epoch starts at exactly that offset, so
     * Kafka truncates a returning replica too.
     *
     * @return whether the cleaners were checked, including the leader's
     */
    private boolean prepareReplicas(Replica replica, Request.Truncate request, boolean removes) throws BridgeException {
        boolean checksCleaners = removes && !replica.isStopping();
        if (checksCleaners) {
            checks.prepare(replica, request.offset());
        }
        try {
            absent.before(replica, request.leaderEpoch(), request.offset(), removes);
        } catch (BridgeException e) {
            if (!replica.isStopping()) {
                throw e;
            }
            LOG.info("{}: out-of-sync replicas will truncate by leader epoch only: {}", replica.name(), e.getMessage());
        }
        return checksCleaners;
    }

    private Response.Cut truncateLeader(
            Replica replica,
            Request.Truncate request,
            boolean removes,
            boolean checked,
            Set<Phase> phases,
            ProducerScan scan)
            throws BridgeException {
        synchronized (replica.slot()) {
            try (CleanerGuard.Pause pause = cleaner.pause(replica)) {
                if (removes && !(checked && cleaner.isSuspended(replica))) {
                    pause.check(replica, request.offset());
                }
                Lock lock = replica.writeLock();
                lock.lock();
                try {
                    // A failover that has started during the scan may have read the log end.
                    replica.checkFence(request.ref(), phases);
                    return truncateLocked(replica, request, scan);
                } finally {
                    lock.unlock();
                }
            }
        }
    }

    private Response.Cut truncateLocked(Replica replica, Request.Truncate request, ProducerScan scan)
            throws BridgeException {
        boolean removes = check(replica, request);
        long offset = request.offset();
        replica.slot().close();
        if (!removes) {
            confirmEnd(replica, request);
            return new Response.Cut(offset, -1);
        }
        UnifiedLog log = replica.log();
        int cut = Epochs.highestFrom(replica.epochs(log), offset, log.logEndOffset());
        // A replica that has not passed an earlier barrier may hold records that the earlier truncation removed.
        int highest = Math.max(cut, replica.pendingHighestEpochCut());
        // A higher mirrored epoch is not enough: after compaction on the source, it can start above the offset.
        boolean awaitsAll = !replica.isStopping() || request.nextEpoch() <= highest;
        replica.startBarrier(CutBarrier.Kind.CUT, offset, highest, awaitsAll, true);
        replica.slot().restart(null);
        scan.install(log);
        recoveryPoints.truncate(replica.partition(), log, offset);
        lowerEpochStart(replica, log.logEndOffset());
        return new Response.Cut(log.logEndOffset(), cut);
    }

    /**
     * Starts a barrier although the leader removes nothing. A replica can have records that an earlier leader truncated, in any epoch below
     * the current one (hazards.md#replica-that-missed-a-cut), or records that it never replicated when it was the leader.
     */
    private static void confirmEnd(Replica replica, Request.Truncate request) {
        int highest = replica.pendingHighestEpochCut();
        CutBarrier present = replica.slot().barrier();
        if (present != null && present.awaitsAll()) {
            return;
        }
        if (request.nextEpoch() < 0) {
            replica.startBarrier(CutBarrier.Kind.REPEATED, request.offset(), request.leaderEpoch() - 1, true, false);
        } else {
            replica.startBarrier(CutBarrier.Kind.UNCHANGED, request.offset(), highest, true, false);
        }
    }

    static void checkMayCut(Replica replica, int leaderEpoch, MirrorRef ref) throws BridgeException {
        replica.checkLeads(leaderEpoch);
        replica.checkFence(ref, CUTTABLE);
        replica.checkAllowed();
        if (replica.isMoving()) {
            throw new BridgeException(
                    ErrorCode.MOVING,
                    replica.name()
                            + " is moving to another log directory; it can be truncated once the move is complete or cancelled");
        }
    }

    /**
     * The caller may have been paused since it read the log end offset, and must not remove records that another writer has appended since.
     */
    static void checkEnd(Replica replica, long expected, long end) throws BridgeException {
        if (expected != end) {
            throw new BridgeException(
                    ErrorCode.OFFSET_MISMATCH,
                    end,
                    "truncation of " + replica.name() + " expects log end offset " + expected + "; the log ends at "
                            + end + " and nothing was changed; describe the log again and retry");
        }
    }

    /**
     * A log that is truncated to its start or below, or that keeps no epoch, could not be distinguished from the logs of other replicas
     * (hazards.md#cut-without-an-epoch).
     */
    private static void checkNeedsNoRestart(Replica replica, UnifiedLog log, List<EpochEntry> epochs, long offset)
            throws BridgeException {
        if (offset <= log.logStartOffset() || Epochs.emptiedBy(epochs, offset)) {
            throw new BridgeException(
                    ErrorCode.CUT_NOT_ALLOWED,
                    log.logStartOffset(),
                    "truncation of " + replica.name() + " at " + offset
                            + " would leave no leader epoch: the log starts at " + log.logStartOffset()
                            + " and its epochs are " + epochs + "; use RESTART_AT instead");
        }
    }

    private static void checkBoundary(Replica replica, UnifiedLog log, long offset) throws BridgeException {
        long base;
        try {
            base = replica.line().baseOffsetAt(log, offset);
        } catch (IOException e) {
            throw Failures.toRefusal("Truncate", e);
        }
        if (base >= 0 && base < offset) {
            throw new BridgeException(
                    ErrorCode.NOT_BATCH_BOUNDARY,
                    base,
                    "truncation of " + replica.name() + " at " + offset + " is inside the batch that starts at " + base
                            + "; accepted: the first offset of a batch");
        }
    }

    /** A follower joins the ISR once it has reached the start offset of the leader epoch, so that offset must not be above the log end. */
    static void lowerEpochStart(Replica replica, long logEndOffset) {
        Option<Object> start = replica.partition().leaderEpochStartOffsetOpt();
        if (start.isDefined() && (Long) start.get() > logEndOffset) {
            replica.partition().leaderEpochStartOffsetOpt_$eq(Option.apply(logEndOffset));
        }
    }
}
