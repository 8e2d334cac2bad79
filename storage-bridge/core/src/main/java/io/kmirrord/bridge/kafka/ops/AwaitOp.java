// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.bridge.kafka.ops;

import io.kmirrord.bridge.wire.BridgeException;
import io.kmirrord.bridge.wire.ErrorCode;
import io.kmirrord.bridge.wire.Request;
import io.kmirrord.bridge.wire.Response;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import org.apache.kafka.storage.internals.log.UnifiedLog;
import org.jspecify.annotations.Nullable;

/** Serves AWAIT. It polls the replicas, and holds no lock between two checks. Thread-safe. */
final class AwaitOp {
    private static final long MIN_POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(2);
    private static final long MAX_POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(50);
    private static final long DISTRUST_AGAIN_NANOS = TimeUnit.SECONDS.toNanos(2);

    private final Replicas replicas;
    private final AbsentReplicas absent;

    AwaitOp(Replicas replicas, AbsentReplicas absent) {
        this.absent = absent;
        this.replicas = replicas;
    }

    /** The result of one check: the response if it is ready, the high watermark, and whether the high watermark was raised. */
    private record Check(Response.@Nullable Awaited answer, long highWatermark, boolean raised) {}

    Response.Awaited await(Request.Await request) throws BridgeException {
        Replica replica = replicas.find(request.partition());
        replica.checkMirrored();
        long startNanos = System.nanoTime();
        long deadline = startNanos + TimeUnit.MILLISECONDS.toNanos(Math.max(0, request.timeoutMs()));
        if (request.minHighWatermark() < 0) {
            barrier(replica, request.leaderEpoch(), deadline);
        }
        while (true) {
            Check check = check(replica, request);
            if (check.raised()) {
                replica.partition().tryCompleteDelayedRequests();
            }
            if (check.answer() != null) {
                if (request.minHighWatermark() >= 0) {
                    LogFlush.ifOnlyCopy(replica);
                }
                return check.answer();
            }
            pause(
                    startNanos,
                    deadline,
                    () -> missingHighWatermark(replica, check.highWatermark(), request.minHighWatermark()));
        }
    }

    private static Check check(Replica replica, Request.Await request) throws BridgeException {
        synchronized (replica.slot()) {
            Lock lock = replica.readLock();
            lock.lock();
            try {
                replica.checkLeads(request.leaderEpoch());
                UnifiedLog log = replica.log();
                boolean raised = replica.maybeIncrementHighWatermark(log);
                long highWatermark = log.highWatermark();
                Response.Awaited now = new Response.Awaited(log.logEndOffset(), highWatermark);
                return new Check(highWatermark >= request.minHighWatermark() ? now : null, highWatermark, raised);
            } finally {
                lock.unlock();
            }
        }
    }

    private static String missingHighWatermark(Replica replica, long highWatermark, long wanted) {
        List<String> behind = new ArrayList<>();
        List<CutBarrier.Seen> followers;
        Lock lock = replica.readLock();
        lock.lock();
        try {
            followers = replica.followers();
        } finally {
            lock.unlock();
        }
        for (CutBarrier.Seen follower : followers) {
            if (follower.fetchOffset() < wanted) {
                behind.add(follower.nodeId() + " at " + follower.fetchOffset()
                        + (follower.inSync() ? "" : " (not in sync)"));
            }
        }
        return replica.name() + ": high watermark " + highWatermark + ", waiting for " + wanted + "; lagging replicas: "
                + behind;
    }

    /**
     * Waits for the barrier of a truncation, or of a step of RESTART_AT.
     *
     * @throws BridgeException {@link ErrorCode#TIMEOUT} naming the replicas; the step stays done and appends stay blocked.
     *     {@link ErrorCode#FENCED_LEADER_EPOCH} once out-of-sync replicas have been recorded as untrusted
     */
    void barrier(Replica replica, int leaderEpoch, long deadlineNanos) throws BridgeException {
        long startNanos = System.nanoTime();
        long distrustNanos = startNanos;
        for (Pending pending = pending(replica, leaderEpoch);
                pending != null;
                pending = pending(replica, leaderEpoch)) {
            // The controller skips a replica that has just joined the ISR, and that replica can leave it again.
            if (pending.onlyOutOfSync() && System.nanoTime() - distrustNanos >= 0) {
                // All of them, because an earlier record does not count in the new epoch.
                absent.after(replica, leaderEpoch, pending.barrier().validEnd(), replica.outOfSync());
                distrustNanos = System.nanoTime() + DISTRUST_AGAIN_NANOS;
            }
            Pending last = pending;
            pause(
                    startNanos,
                    deadlineNanos,
                    () -> replica.name() + ": " + last.barrier().describe(last.replicas()));
        }
    }

    private record Pending(CutBarrier barrier, List<Integer> replicas, boolean onlyOutOfSync) {}

    private static @Nullable Pending pending(Replica replica, int leaderEpoch) throws BridgeException {
        synchronized (replica.slot()) {
            Lock lock = replica.readLock();
            lock.lock();
            try {
                replica.checkLeads(leaderEpoch);
                List<Integer> awaited = replica.lagging().awaited();
                CutBarrier barrier = replica.slot().barrier();
                return barrier == null || awaited.isEmpty()
                        ? null
                        : new Pending(barrier, awaited, replica.outOfSync().containsAll(awaited));
            } finally {
                lock.unlock();
            }
        }
    }

    /** Returns a tenth of the time waited, within bounds: at a fixed rate, the polls take CPU time from the fetches that they wait for. */
    static long pollNanos(long waitedNanos) {
        return Math.max(MIN_POLL_NANOS, Math.min(MAX_POLL_NANOS, waitedNanos / 10));
    }

    private static void pause(long startNanos, long deadlineNanos, Supplier<String> missing) throws BridgeException {
        if (System.nanoTime() - deadlineNanos >= 0) {
            throw new BridgeException(ErrorCode.TIMEOUT, "timed out; " + missing.get());
        }
        if (Thread.interrupted()) {
            Thread.currentThread().interrupt();
            throw new BridgeException(ErrorCode.TIMEOUT, "the bridge is shutting down; " + missing.get());
        }
        LockSupport.parkNanos(pollNanos(System.nanoTime() - startNanos));
    }
}
