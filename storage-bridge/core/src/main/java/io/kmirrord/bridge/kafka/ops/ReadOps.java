// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.bridge.kafka.ops;

import io.kmirrord.bridge.kafka.BrokerNode;
import io.kmirrord.bridge.kafka.ProducerStates;
import io.kmirrord.bridge.wire.BridgeException;
import io.kmirrord.bridge.wire.ErrorCode;
import io.kmirrord.bridge.wire.Fence;
import io.kmirrord.bridge.wire.Request;
import io.kmirrord.bridge.wire.Response;
import io.kmirrord.bridge.wire.TopicIdPartition;
import java.io.File;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.locks.Lock;
import kafka.cluster.Partition;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.storage.internals.log.UnifiedLog;
import org.jspecify.annotations.Nullable;
import scala.Option;

/** Operations that read a local replica, leader or follower: DESCRIBE, END_OFFSET_FOR_EPOCH, READ. Thread-safe. */
final class ReadOps {
    /** Bounds the broker heap that one READ uses; a single larger batch is still returned whole. */
    static final int MAX_READ_BYTES = 8 << 20;

    private final BrokerNode node;
    private final Replicas replicas;
    private final CleanerGuard cleaner;

    ReadOps(BrokerNode node, Replicas replicas, CleanerGuard cleaner) {
        this.node = node;
        this.replicas = replicas;
        this.cleaner = cleaner;
    }

    Response.Description describe(List<TopicIdPartition> named, boolean light) throws BridgeException {
        // Read the offset first, so that the state that is described afterwards is at least as new.
        long viewOffset = node.fences().viewOffset();
        List<Response.PartitionDescription> partitions = new ArrayList<>();
        if (!named.isEmpty() && node.replicaManagerOrNull() != null) {
            Map<String, Map<TopicPartition, Long>> byLogDir = new HashMap<>();
            for (TopicIdPartition id : named) {
                Replica replica = findOrNull(id);
                Response.PartitionDescription description =
                        replica == null ? null : describe(id, replica, byLogDir, light);
                if (description != null) {
                    partitions.add(description);
                }
            }
        }
        return new Response.Description(viewOffset, fences(named), partitions);
    }

    /** Returns the fences of the named topics, or all if none is named. There may be thousands, and most requests are for one partition. */
    private Map<UUID, Fence> fences(List<TopicIdPartition> named) {
        if (named.isEmpty()) {
            return node.fences().fences();
        }
        Map<UUID, Fence> fences = new HashMap<>();
        for (TopicIdPartition partition : named) {
            Fence fence = node.fences().fence(partition.topicId());
            if (fence != null) {
                fences.put(partition.topicId(), fence);
            }
        }
        return fences;
    }

    private @Nullable Replica findOrNull(TopicIdPartition id) throws BridgeException {
        try {
            Replica replica = replicas.find(id);
            return replica.mayBeDescribed() ? replica : null;
        } catch (BridgeException e) {
            if (e.code() == ErrorCode.UNKNOWN_PARTITION || e.code() == ErrorCode.STORAGE_ERROR) {
                return null;
            }
            throw e;
        }
    }

    /** Returns null while the broker is still creating the log, because one such partition must not hide the others. */
    private Response.@Nullable PartitionDescription describe(
            TopicIdPartition id, Replica replica, Map<String, Map<TopicPartition, Long>> byLogDir, boolean light)
            throws BridgeException {
        Partition partition = replica.partition();
        Option<UnifiedLog> unlocked = partition.log();
        if (unlocked.isEmpty()) {
            return null;
        }
        String logDir = unlocked.get().parentDir();
        Map<TopicPartition, Long> cleaned = byLogDir.get(logDir);
        if (cleaned == null) {
            cleaned = cleaner.checkpoints(logDir);
            byLogDir.put(logDir, cleaned);
        }
        synchronized (replica.slot()) {
            Lock lock = replica.readLock();
            lock.lock();
            try {
                Option<UnifiedLog> present = partition.log();
                if (present.isEmpty()) {
                    return null;
                }
                UnifiedLog log = present.get();
                boolean leader = partition.isLeader();
                CutBarrier.Lagging lagging = leader ? replica.lagging() : CutBarrier.Lagging.NONE;
                return new Response.PartitionDescription(
                        id,
                        replica.name().topic(),
                        leader,
                        partition.getLeaderEpoch(),
                        partition.getPartitionEpoch(),
                        log.logStartOffset(),
                        log.logEndOffset(),
                        log.highWatermark(),
                        log.lastStableOffset(),
                        light ? epochsOfStop(replica, log) : replica.epochs(log),
                        leader ? replicaStates(replica, log) : List.of(),
                        cleaned.getOrDefault(replica.name(), -1L),
                        new File(log.parentDir()).getUsableSpace(),
                        log.config().segmentSize(),
                        log.config().compact,
                        replica.isMoving(),
                        !lagging.awaited().isEmpty(),
                        light ? oldestTransaction(log) : ProducerStates.openTransactions(log));
            } finally {
                lock.unlock();
            }
        }
    }

    private static List<Response.EpochEntry> epochsOfStop(Replica replica, UnifiedLog log) {
        Fence fence = replica.fence();
        return replica.line().epochsAround(log, fence == null ? -1 : fence.stopEpoch());
    }

    private static List<Response.OpenTransaction> oldestTransaction(UnifiedLog log) {
        return ProducerStates.firstOpenOffset(log).stream()
                .mapToObj(offset -> new Response.OpenTransaction(-1, (short) -1, offset, -1))
                .toList();
    }

    private List<Response.ReplicaState> replicaStates(Replica replica, UnifiedLog log) {
        List<Response.ReplicaState> states = new ArrayList<>();
        states.add(new Response.ReplicaState(node.nodeId(), log.logEndOffset(), System.currentTimeMillis(), true));
        for (CutBarrier.Seen follower : replica.followers()) {
            long lastFetch = ((org.apache.kafka.server.replica.ReplicaState) follower.state()).lastFetchTimeMs();
            states.add(
                    new Response.ReplicaState(follower.nodeId(), follower.fetchOffset(), lastFetch, follower.inSync()));
        }
        return states;
    }

    Response.CleanerLimits cleanerLimits(Request.DescribeCleanerLimits request) {
        return new Response.CleanerLimits(request.partitions().stream()
                .map(id -> node.fences().cleanerLimit(TopicRules.uuid(id.topicId()), id.partition()))
                .toList());
    }

    Response.EpochEnd endOffsetForEpoch(Request.EndOffsetForEpoch request) throws BridgeException {
        Replica replica = replicas.find(request.partition());
        replica.checkMirrored();
        Lock lock = replica.readLock();
        lock.lock();
        try {
            UnifiedLog log = replica.log();
            return Epochs.end(replica.epochs(log), request.epoch(), log.logEndOffset());
        } finally {
            lock.unlock();
        }
    }

    Response.Records read(Request.Read request) throws BridgeException {
        Replica replica = replicas.find(request.partition());
        replica.checkMirrored();
        UnifiedLog log = replica.log();
        long start = log.logStartOffset();
        long end = log.logEndOffset();
        if (request.offset() < start || request.offset() > end) {
            throw new BridgeException(
                    ErrorCode.INVALID_REQUEST,
                    end,
                    "read of " + replica.name() + " from offset " + request.offset() + "; accepted: " + start + " to "
                            + end);
        }
        TierGuard.checkLocal(replica, log, request.offset());
        int maxBytes = Math.max(1, Math.min(request.maxBytes(), MAX_READ_BYTES));
        try {
            ByteBuffer records = replica.line().read(log, request.offset(), maxBytes);
            records.limit(records.position() + BatchScan.wholeBytes(records));
            if (maxBytes == Request.Read.HEADER_ONLY && records.remaining() > maxBytes) {
                // A copy, so that the queued response does not retain the batch.
                records = ByteBuffer.allocate(maxBytes)
                        .put(records.limit(records.position() + maxBytes))
                        .flip();
            }
            return new Response.Records(log.highWatermark(), log.logEndOffset(), records);
        } catch (IOException e) {
            throw Failures.toRefusal(request, e);
        }
    }
}
