// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.bridge.kafka.ops;

import io.kmirrord.bridge.kafka.Uploads;
import io.kmirrord.bridge.wire.BridgeException;
import io.kmirrord.bridge.wire.ErrorCode;
import io.kmirrord.bridge.wire.Request;
import io.kmirrord.bridge.wire.Response;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Lock;
import org.apache.kafka.storage.internals.log.UnifiedLog;

/**
 * Serves RESTART_AT: empties a log and starts it at a given offset. Followers above the new start offset would retry indefinitely while the
 * leader is empty, so the log goes through offset 0, in two halves. Each half is one critical section under the partition's write lock
 * (hazards.md#proof-of-a-cut), and removes only records that the caller knew about, because no lock is held while a barrier is awaited.
 * Thread-safe.
 */
final class RestartOp {
    private final Replicas replicas;
    private final AwaitOp await;
    private final TierGuard tiers;
    private final AbsentReplicas absent;

    RestartOp(Replicas replicas, AwaitOp await, TierGuard tiers, AbsentReplicas absent) {
        this.absent = absent;
        this.replicas = replicas;
        this.await = await;
        this.tiers = tiers;
    }

    /** One half of the restart, which runs under the locks. */
    private interface Half {
        Restart run(UnifiedLog log) throws BridgeException;
    }

    Response.Cut restartAt(Request.RestartAt request) throws BridgeException {
        if (request.offset() < 0) {
            throw new BridgeException(
                    ErrorCode.INVALID_REQUEST, "restart at offset " + request.offset() + "; accepted: 0 or more");
        }
        Replica replica = replicas.find(request.partition());
        long deadline = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(Math.max(0, request.timeoutMs()));
        Restart restart;
        try (TierGuard.Pause uploads = tiers.pause(replica)) {
            uploads.checkRestart(request.offset());
            CutOps.checkMayCut(replica, request.leaderEpoch(), request.ref());
            long end = replica.log().logEndOffset();
            absent.before(replica, request.leaderEpoch(), 0, end > 0 && end == request.expectedEndOffset());
            restart = locked(replica, request, log -> empty(replica, request, log));
        }
        await.barrier(replica, request.leaderEpoch(), deadline);
        if (!restart.started()) {
            restart = locked(replica, request, log -> start(replica, request, log));
            await.barrier(replica, request.leaderEpoch(), deadline);
        }
        LogFlush.truncated(replica.log());
        return new Response.Cut(request.offset(), restart.highestEpochCut());
    }

    private static Restart locked(Replica replica, Request.RestartAt request, Half half) throws BridgeException {
        Restart done;
        synchronized (replica.slot()) {
            Lock lock = replica.writeLock();
            lock.lock();
            try {
                CutOps.checkMayCut(replica, request.leaderEpoch(), request.ref());
                done = half.run(replica.log());
            } finally {
                lock.unlock();
            }
        }
        replica.partition().tryCompleteDelayedRequests();
        return done;
    }

    /** Runs the first half. If an earlier call of this request has already done it, returns that call's progress. */
    private static Restart empty(Replica replica, Request.RestartAt request, UnifiedLog log) throws BridgeException {
        Restart before = replica.slot().restart();
        if (before != null && before.isOf(request) && before.left(log.logStartOffset(), log.logEndOffset())) {
            return before;
        }
        CutOps.checkEnd(replica, request.expectedEndOffset(), log.logEndOffset());
        int highest = Epochs.highestFrom(replica.epochs(log), log.logStartOffset(), log.logEndOffset());
        return cut(replica, 0, CutBarrier.Kind.EMPTIED, new Restart(request, highest, false));
    }

    /** Runs the second half. It checks again that the log is as the first half left it, because other requests may run concurrently. */
    private static Restart start(Replica replica, Request.RestartAt request, UnifiedLog log) throws BridgeException {
        Restart before = replica.slot().restart();
        if (before == null || !before.isOf(request) || !before.left(log.logStartOffset(), log.logEndOffset())) {
            throw new BridgeException(
                    ErrorCode.OFFSET_MISMATCH,
                    log.logEndOffset(),
                    "restart of " + replica.name() + " at " + request.offset()
                            + " had emptied the log, which was then appended to or truncated; the log ends at "
                            + log.logEndOffset() + " and nothing more was removed; describe the log again and retry");
        }
        Restart started = new Restart(request, before.highestEpochCut(), true);
        return cut(replica, request.offset(), CutBarrier.Kind.STARTED, started);
    }

    private static boolean removes(UnifiedLog log, Request.RestartAt request) {
        return log.logEndOffset() > Math.min(log.logStartOffset(), request.offset());
    }

    private static Restart cut(Replica replica, long offset, CutBarrier.Kind kind, Restart done) {
        PartitionSlot slot = replica.slot();
        slot.close();
        slot.restart(null);
        replica.startBarrier(kind, offset, done.highestEpochCut(), true, removes(replica.log(), done.request()));
        emptyLog(replica, offset);
        Uploads.correctLocalStart(replica.log());
        CutOps.lowerEpochStart(replica, offset);
        slot.restart(done);
        return done;
    }

    /**
     * Empties a log, so that it starts and ends at an offset. Kafka writes the checkpoints of the whole log directory when it removes
     * records, which would make the start of many new topics quadratic in their partition count. That write is skipped if the log is empty
     * at offset 0, because none of its checkpoints can then be too high.
     */
    private static void emptyLog(Replica replica, long offset) {
        UnifiedLog log = replica.log();
        if (log.logStartOffset() > 0 || log.logEndOffset() > 0) {
            replica.partition().truncateFullyAndStartAt(offset, false, Optional.empty());
        } else if (offset > 0) {
            log.truncateFullyAndStartAt(offset, Optional.empty());
        } else if (log.leaderEpochCache().latestEpoch().isPresent()) {
            log.leaderEpochCache().clearAndFlush();
        }
    }
}
