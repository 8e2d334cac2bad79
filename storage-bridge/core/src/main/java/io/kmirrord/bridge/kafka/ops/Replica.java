// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.bridge.kafka.ops;

import io.kmirrord.bridge.kafka.BrokerMembers;
import io.kmirrord.bridge.kafka.BrokerNode;
import io.kmirrord.bridge.kafka.KnownReplicas;
import io.kmirrord.bridge.kafka.PartitionLine;
import io.kmirrord.bridge.wire.BridgeException;
import io.kmirrord.bridge.wire.ErrorCode;
import io.kmirrord.bridge.wire.Fence;
import io.kmirrord.bridge.wire.MirrorRef;
import io.kmirrord.bridge.wire.Phase;
import io.kmirrord.bridge.wire.Response.EpochEntry;
import io.kmirrord.bridge.wire.TopicIdPartition;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.locks.Lock;
import kafka.cluster.Partition;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.server.replica.ReplicaState;
import org.apache.kafka.storage.internals.log.UnifiedLog;
import org.jspecify.annotations.Nullable;

/** A local replica, as one request sees it. Not kept beyond the request. */
final class Replica {
    private static final long RECENT_FETCH_MS = 3_000;

    private final BrokerNode node;
    private final AllowedTopics allowed;
    private final Partition partition;
    private final TopicIdPartition id;
    private final PartitionSlot slot;

    Replica(BrokerNode node, AllowedTopics allowed, Partition partition, TopicIdPartition id, PartitionSlot slot) {
        this.node = node;
        this.allowed = allowed;
        this.partition = partition;
        this.id = id;
        this.slot = slot;
    }

    Partition partition() {
        return partition;
    }

    TopicIdPartition id() {
        return id;
    }

    PartitionSlot slot() {
        return slot;
    }

    PartitionLine line() {
        return node.line().partition();
    }

    TopicPartition name() {
        return partition.topicPartition();
    }

    /** Returns the log; the caller holds one of the partition's locks if the log must not be swapped. */
    UnifiedLog log() {
        return partition.localLogOrException();
    }

    List<EpochEntry> epochs(UnifiedLog log) {
        return line().epochs(log);
    }

    Lock readLock() {
        return BrokerMembers.lock(partition).readLock();
    }

    Lock writeLock() {
        return BrokerMembers.lock(partition).writeLock();
    }

    Object futureLogLock() {
        return BrokerMembers.futureLogLock(partition);
    }

    /**
     * Raises the high watermark of a leader as far as the replicas allow; the caller holds one of the partition's locks. Kafka waits up to
     * replica.lag.time.max.ms for a replica that left the ISR, and then checks again only on an append or when a follower fetches new data.
     * In a mirror whose source is unreachable, that never happens.
     *
     * @return true if it was raised, in which case the caller must complete delayed requests with no lock held
     */
    boolean maybeIncrementHighWatermark(UnifiedLog log) {
        return BrokerMembers.maybeIncrementHighWatermark(partition, log, System.currentTimeMillis());
    }

    /** Checks leadership; the caller holds one of the partition's locks. */
    void checkLeads(int leaderEpoch) throws BridgeException {
        if (!partition.isLeader()) {
            throw new BridgeException(
                    ErrorCode.NOT_LEADER,
                    partition.getLeaderEpoch(),
                    "node " + node.nodeId() + " does not lead " + name() + "; refresh the metadata");
        }
        if (partition.getLeaderEpoch() != leaderEpoch) {
            throw new BridgeException(
                    ErrorCode.FENCED_LEADER_EPOCH,
                    partition.getLeaderEpoch(),
                    "leader epoch " + leaderEpoch + " of " + name() + " is stale; the current epoch is "
                            + partition.getLeaderEpoch() + "; refresh the metadata");
        }
    }

    @Nullable
    Fence fence() {
        return node.fences().fence(id.topicId());
    }

    /** Returns the cleaner limit in force, or {@link Response.CleanerLimits#NONE}. */
    long cleanerLimit() {
        return node.fences().cleanerLimit(TopicRules.uuid(id.topicId()), id.partition());
    }

    /** Checks that the partition is fenced for a mirror and in one of the phases (hazards.md#unmirrored-topics). */
    void checkFence(MirrorRef ref, Set<Phase> accepted) throws BridgeException {
        TopicRules.checkPhase(fence(), ref, name().topic(), id.partition(), accepted);
    }

    /** Checks that records of the topic may be written and removed on this node. A stop skips this check, because it must always work. */
    void checkAllowed() throws BridgeException {
        allowed.check(name().topic());
    }

    /** Checks that the partition belongs to any mirror that has not ended. */
    void checkMirrored() throws BridgeException {
        TopicRules.checkMirrored(fence(), name().topic(), id.partition());
    }

    /** Returns whether the topic is or may be mirrored. Other topics are not disclosed. */
    boolean mayBeDescribed() {
        return fence() != null || allowed.allows(name().topic());
    }

    boolean isMoving() throws BridgeException {
        return partition.futureLog().isDefined() || node.replicaManager().futureLogExists(name());
    }

    /** Returns the remote replicas as the leader sees them; the caller holds one of the partition's locks. */
    List<CutBarrier.Seen> followers() {
        List<CutBarrier.Seen> seen = new ArrayList<>();
        scala.collection.immutable.Set<Object> isr = partition.inSyncReplicaIds();
        scala.collection.Iterator<org.apache.kafka.server.replica.Replica> remote =
                partition.remoteReplicas().iterator();
        while (remote.hasNext()) {
            org.apache.kafka.server.replica.Replica replica = remote.next();
            ReplicaState state = replica.stateSnapshot();
            seen.add(new CutBarrier.Seen(
                    replica.brokerId(), state, state.logEndOffset(), isr.contains(replica.brokerId())));
        }
        return seen;
    }

    /** Returns every replica, this one included; the caller holds one of the partition's locks. */
    Set<Integer> assigned() {
        Set<Integer> assigned = new HashSet<>();
        assigned.add(node.nodeId());
        followers().forEach(follower -> assigned.add(follower.nodeId()));
        return assigned;
    }

    /** Returns the replicas with valid logs according to this node's metadata, null if it has no record of them. */
    @Nullable
    KnownReplicas known() {
        return node.fences().replicas(TopicRules.uuid(id.topicId()), id.partition());
    }

    /** Returns the followers that are assigned and not in sync. */
    List<Integer> outOfSync() {
        return followers().stream()
                .filter(follower -> !follower.inSync())
                .map(CutBarrier.Seen::nodeId)
                .toList();
    }

    /** Returns the followers that have fetched in the last seconds, whether or not they are in sync. */
    List<Integer> fetching() {
        long sinceMs = System.currentTimeMillis() - RECENT_FETCH_MS;
        return followers().stream()
                .filter(follower -> ((ReplicaState) follower.state()).lastFetchTimeMs() > sinceMs)
                .map(CutBarrier.Seen::nodeId)
                .toList();
    }

    /** Returns the highest truncated epoch of a pending barrier, or -1 if there is none. Needs the same locks as {@link #lagging}. */
    int pendingHighestEpochCut() {
        lagging();
        CutBarrier pending = slot.barrier();
        return pending == null ? -1 : pending.highestEpochCut();
    }

    /**
     * Starts the barrier of a truncation. The caller holds the slot's monitor and the partition's write lock.
     *
     * @param removes whether the log loses offsets now
     */
    void startBarrier(CutBarrier.Kind kind, long offset, int highestEpochCut, boolean awaitsAll, boolean removes) {
        int epoch = partition.getLeaderEpoch();
        CutBarrier pending = slot.barrier();
        int staleEpoch = removes ? epoch : Math.max(epoch - 1, pending == null ? -1 : pending.staleEpoch());
        slot.barrier(new CutBarrier(kind, offset, highestEpochCut, awaitsAll, epoch, staleEpoch, followers()));
    }

    boolean isStopping() {
        Fence fence = fence();
        return fence != null && fence.phaseOf(id.partition()) == Phase.STOPPING;
    }

    /**
     * Checks whether the barrier is passed, and forgets it once every assigned replica has. The caller holds the slot's
     * monitor and one of the partition's locks.
     */
    CutBarrier.Lagging lagging() {
        CutBarrier barrier = slot.barrier();
        if (barrier == null || barrier.isOver(partition.getLeaderEpoch())) {
            slot.barrier(null);
            return CutBarrier.Lagging.NONE;
        }
        CutBarrier.Lagging lagging = barrier.lagging(known(), followers());
        if (lagging.all().isEmpty()) {
            slot.barrier(null);
        }
        return lagging;
    }
}
