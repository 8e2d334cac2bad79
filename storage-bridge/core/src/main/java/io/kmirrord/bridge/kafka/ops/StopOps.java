// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.bridge.kafka.ops;

import io.kmirrord.bridge.kafka.ProducerReset;
import io.kmirrord.bridge.kafka.ProducerStates;
import io.kmirrord.bridge.wire.BridgeException;
import io.kmirrord.bridge.wire.ErrorCode;
import io.kmirrord.bridge.wire.MirrorRef;
import io.kmirrord.bridge.wire.Phase;
import io.kmirrord.bridge.wire.Request;
import io.kmirrord.bridge.wire.Response;
import io.kmirrord.bridge.wire.Response.OpenTransaction;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.EnumSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.locks.Lock;
import org.apache.kafka.storage.internals.log.LogStartOffsetIncrementReason;
import org.apache.kafka.storage.internals.log.UnifiedLog;

/** Serves the writes of a stop (ABORT_OPEN, END_OPEN, RESET_MARK and MARK_GAP), and SET_LOG_START. Thread-safe. */
final class StopOps {
    private static final Set<Phase> STOPPING = EnumSet.of(Phase.STOPPING);
    private static final Set<Phase> NOT_OPEN = EnumSet.of(Phase.PREPARING, Phase.MIRRORING, Phase.STOPPING);

    private final Replicas replicas;

    StopOps(Replicas replicas) {
        this.replicas = replicas;
    }

    /** Step under the partition's read lock. */
    private interface Step<T> {
        T run(UnifiedLog log) throws BridgeException;
    }

    Response.Aborted abortOpen(Request.AbortOpen request) throws BridgeException {
        return endOpen(new Request.EndOpen(request.ref(), request.partition(), request.leaderEpoch(), List.of()));
    }

    Response.Aborted endOpen(Request.EndOpen request) throws BridgeException {
        Set<Long> committed = Set.copyOf(request.committedProducerIds());
        Replica replica = replicas.find(request.partition());
        return asLeader(replica, request.ref(), request.leaderEpoch(), log -> {
            List<OpenTransaction> open = ProducerStates.openTransactions(log);
            checkNoBarrier(replica);
            for (OpenTransaction transaction : open) {
                append(replica, log, marker(transaction, committed.contains(transaction.producerId())));
            }
            return new Response.Aborted(open, log.logEndOffset());
        });
    }

    private static ByteBuffer marker(OpenTransaction open, boolean commit) {
        long nowMs = System.currentTimeMillis();
        int coordinatorEpoch = Math.max(0, open.coordinatorEpoch());
        return commit
                ? ControlBatch.commit(nowMs, open.producerId(), open.producerEpoch(), coordinatorEpoch)
                : ControlBatch.abort(nowMs, open.producerId(), open.producerEpoch(), coordinatorEpoch);
    }

    Response.Marked resetMark(Request.ResetMark request) throws BridgeException {
        Replica replica = replicas.find(request.partition());
        return asLeader(replica, request.ref(), request.leaderEpoch(), log -> {
            checkNoBarrier(replica);
            long offset = append(replica, log, mark(log, request.withMaxTimestamp()));
            return new Response.Marked(offset, log.logEndOffset());
        });
    }

    private static ByteBuffer mark(UnifiedLog log, boolean withMaxTimestamp) {
        // Not earlier than any mirrored marker, regardless of the source's clock, because a producer reset classifies
        // entries by this timestamp.
        return ControlBatch.mark(
                Math.max(System.currentTimeMillis(), ProducerReset.newestMarkerTimestamp(log)), withMaxTimestamp);
    }

    /** Appends both marks together, so that Kafka starts no segment inside the gap (decision 0016). */
    Response.Marks markGap(Request.MarkGap request) throws BridgeException {
        Replica replica = replicas.find(request.partition());
        return asLeader(replica, request.ref(), request.leaderEpoch(), log -> {
            long end = log.logEndOffset();
            long most = Math.min(Request.MarkGap.MAX_GAP, (Long.MAX_VALUE - end) / 2);
            if (request.gap() < 1 || request.gap() > most) {
                throw new BridgeException(
                        ErrorCode.INVALID_REQUEST,
                        "offset gap " + request.gap() + " for " + replica.name() + "; accepted: 1 to " + most);
            }
            checkNoBarrier(replica);
            Response.Marks present = ownMarks(request, replica, log);
            if (present.gap() >= request.gap() && present.last() == end - 1) {
                return present;
            }
            long first = present.first() < 0 ? end : present.first();
            long last = Math.max(first + request.gap(), end + 1);
            ByteBuffer second = ControlBatch.at(last, request.leaderEpoch(), mark(log, request.withMaxTimestamp()));
            append(
                    replica,
                    log,
                    ByteBuffer.allocate(2 * second.remaining())
                            .put(mark(log, request.withMaxTimestamp()))
                            .put(second)
                            .flip());
            return new Response.Marks(first, last);
        });
    }

    /** Returns the marks that earlier attempts of this stop have left. */
    private static Response.Marks ownMarks(Request request, Replica replica, UnifiedLog log) throws BridgeException {
        int stopEpoch = Objects.requireNonNull(replica.fence()).stopEpoch();
        long start = replica.epochs(log).stream()
                .filter(entry -> entry.epoch() >= stopEpoch)
                .mapToLong(Response.EpochEntry::startOffset)
                .findFirst()
                .orElse(log.logEndOffset());
        try {
            return MarkSearch.from(replica, log, start);
        } catch (IOException e) {
            throw Failures.toRefusal(request, e);
        }
    }

    private static <T> T asLeader(Replica replica, MirrorRef ref, int leaderEpoch, Step<T> step)
            throws BridgeException {
        T result;
        synchronized (replica.slot()) {
            synchronized (replica.futureLogLock()) { // same lock order as in AppendOps
                Lock lock = replica.readLock();
                lock.lock();
                try {
                    replica.checkLeads(leaderEpoch);
                    replica.checkFence(ref, STOPPING);
                    replica.slot().close();
                    result = step.run(replica.log());
                    replica.maybeIncrementHighWatermark(replica.log());
                } finally {
                    lock.unlock();
                }
            }
        }
        replica.partition().tryCompleteDelayedRequests();
        return result;
    }

    private static void checkNoBarrier(Replica replica) throws BridgeException {
        CutBarrier.Lagging lagging = replica.lagging();
        CutBarrier barrier = replica.slot().barrier();
        // The stop epoch is above all removed epochs, so Kafka itself truncates a replica that returns with the removed
        // records.
        if (barrier != null && replica.partition().getLeaderEpoch() <= barrier.highestEpochCut()) {
            throw new BridgeException(
                    ErrorCode.BARRIER_PENDING,
                    barrier.offset(),
                    "write to " + replica.name() + " is blocked: " + barrier.describe(lagging.all()));
        }
    }

    /**
     * Appends in the same way as mirrored batches. A leader append would apply checks that no mirrored record had to pass, such as
     * timestamps and max.message.bytes. A stop must not fail because of a topic's data or configs.
     */
    private static long append(Replica replica, UnifiedLog log, ByteBuffer batch) throws BridgeException {
        if (replica.partition().isUnderMinIsr()) {
            throw new BridgeException(
                    ErrorCode.NOT_ENOUGH_REPLICAS,
                    "write to " + replica.name() + " needs min.insync.replicas; replicas that are not in sync: "
                            + replica.outOfSync());
        }
        long offset = log.logEndOffset();
        int leaderEpoch = replica.partition().getLeaderEpoch();
        int size = batch.remaining();
        int appended = replica.line()
                .appendAsFollower(replica.partition(), ControlBatch.at(offset, leaderEpoch, batch), leaderEpoch);
        if (appended != size) {
            throw new BridgeException(
                    ErrorCode.INTERNAL,
                    "the broker appended " + appended + " of " + size + " bytes of a control batch to "
                            + replica.name());
        }
        return offset;
    }

    Response.LogStart setLogStart(Request.SetLogStart request) throws BridgeException {
        Replica replica = replicas.find(request.partition());
        Response.LogStart start;
        Lock lock = replica.readLock();
        lock.lock();
        try {
            replica.checkLeads(request.leaderEpoch());
            replica.checkFence(request.ref(), NOT_OPEN);
            replica.checkAllowed();
            start = raiseLogStart(replica, replica.log(), request.offset());
        } finally {
            lock.unlock();
        }
        replica.partition().tryCompleteDelayedRequests();
        return start;
    }

    /** Unlike DeleteRecords, for compacted topics too; a lower offset changes nothing. */
    private static Response.LogStart raiseLogStart(Replica replica, UnifiedLog log, long offset)
            throws BridgeException {
        long highWatermark = log.highWatermark();
        if (offset > highWatermark) {
            throw new BridgeException(
                    ErrorCode.ABOVE_HIGH_WATERMARK,
                    highWatermark,
                    "log start " + offset + " for " + replica.name() + "; accepted: up to the high watermark, "
                            + highWatermark);
        }
        log.maybeIncrementLogStartOffset(offset, LogStartOffsetIncrementReason.LeaderOffsetIncremented);
        return new Response.LogStart(log.logStartOffset());
    }
}
