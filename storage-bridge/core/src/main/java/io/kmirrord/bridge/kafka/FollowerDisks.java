// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.bridge.kafka;

import io.kmirrord.bridge.wire.LowDisk;
import io.kmirrord.bridge.wire.Phase;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import kafka.cluster.Partition;
import kafka.server.ReplicaManager;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.DescribeLogDirsResponseData.DescribeLogDirsResult;
import org.apache.kafka.common.protocol.types.RawTaggedField;
import org.apache.kafka.metadata.PartitionRegistration;
import org.apache.kafka.storage.internals.log.UnifiedLog;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import scala.Option;

/**
 * Keeps mirrored records from filling a follower's log directory (hazards.md#full-disk). Only the follower can do that: it replicates
 * from several leaders, and after an outage or a reassignment it fetches what they appended long ago.
 *
 * <p>A follower discards fetched records that do not fit, so it leaves the partition's ISR like any slow replica. It keeps fetching at
 * intervals, because responses also carry truncations and the log start offset, which free space. Thread-safe.
 */
final class FollowerDisks {
    private static final Logger LOG = LoggerFactory.getLogger("io.kmirrord.bridge.replicas");

    /** Position of the partition leader epoch in a record batch. */
    private static final int EPOCH_POSITION = 12;

    private static final long MIN_PAUSE_NANOS = TimeUnit.SECONDS.toNanos(1);

    /** Limits the broker to ten discarded fetches per second. */
    private static final long PAUSE_NANOS_PER_PARTITION = TimeUnit.MILLISECONDS.toNanos(100);

    private static final long WARNING_NANOS = TimeUnit.MINUTES.toNanos(1);

    private record Waiting(Partition partition, int leaderEpoch, long bytes, long retryNanos) {}

    private final BrokerNode node;
    private final Map<TopicPartition, Waiting> waiting = new ConcurrentHashMap<>();
    private final Map<String, Long> warnedNanos = new ConcurrentHashMap<>();

    FollowerDisks(BrokerNode node) {
        this.node = node;
    }

    /** See {@link HookTarget#beforeFollowerAppend}. */
    @Nullable
    Object reserve(Partition partition, Object records) {
        Option<UnifiedLog> local = partition.log();
        FenceEntry fence = local.isEmpty() || partition.isLeader() ? null : fenceOf(local.get());
        if (fence == null) {
            return null;
        }
        ByteBuffer batches = node.line().partition().bytes(records);
        if (batches.remaining() < EPOCH_POSITION + Integer.BYTES) {
            return null;
        }
        // Markers of the stop and the records of applications have later epochs, and are never held back.
        boolean mirrored =
                fence.stopEpoch() < 0 || batches.getInt(batches.position() + EPOCH_POSITION) < fence.stopEpoch();
        long bytes = mirrored ? batches.remaining() : 0;
        UnifiedLog log = local.get();
        if (!mirrored || node.disks().reserve(log.parentDir(), bytes, level(log))) {
            waiting.remove(log.topicPartition());
            return bytes;
        }
        long pauseNanos = Math.max(MIN_PAUSE_NANOS, waiting.size() * PAUSE_NANOS_PER_PARTITION);
        waiting.put(
                log.topicPartition(),
                new Waiting(partition, partition.getLeaderEpoch(), bytes, System.nanoTime() + pauseNanos));
        warn(log);
        return Option.empty();
    }

    private @Nullable FenceEntry fenceOf(UnifiedLog log) {
        MirroredPart part = node.fences().mirrored(log);
        return part == null ? null : part.fence();
    }

    /** A failover matters more than the floor. Without the minimum ISR it would never end. */
    private DiskSpace.Level level(UnifiedLog log) {
        int number = log.topicPartition().partition();
        FenceEntry fence = fenceOf(log);
        if (fence == null || (fence.stopEpoch() < 0 && fence.phaseOf(number).compareTo(Phase.STOPPING) < 0)) {
            return DiskSpace.Level.FOLLOWER;
        }
        PartitionRegistration state =
                node.fences().topics().getPartition(log.topicId().orElse(Uuid.ZERO_UUID), number);
        boolean needed = state != null
                && Arrays.stream(state.isr).filter(id -> id != node.nodeId()).count()
                        < Math.min(log.config().minInSyncReplicas, state.replicas.length);
        return needed ? DiskSpace.Level.NEEDED_FOLLOWER : DiskSpace.Level.FOLLOWER;
    }

    private void warn(UnifiedLog log) {
        Long last = warnedNanos.get(log.parentDir());
        if (last == null || System.nanoTime() - last >= WARNING_NANOS) {
            warnedNanos.put(log.parentDir(), System.nanoTime());
            LOG.warn(
                    "log directory {} has reached disk.floor.bytes ({}), so its followers, such as {}, replicate no mirrored records."
                            + " Free disk space, or reassign them",
                    log.parentDir(),
                    node.disks().volume(log.parentDir()).floorBytes(),
                    log.topicPartition());
        }
    }

    /** Returns whether the next fetch must leave a partition out. */
    boolean pauses(TopicPartition name) {
        Waiting one = waiting.get(name);
        return one != null && System.nanoTime() - one.retryNanos() < 0 && lacksRoom(one);
    }

    private boolean lacksRoom(Waiting one) {
        Option<UnifiedLog> log = one.partition().log();
        return log.isDefined() && node.disks().volume(log.get().parentDir()).room(level(log.get())) < one.bytes();
    }

    /** Forgets the replicas that were removed or have a new leader. */
    void expire() {
        waiting.values()
                .removeIf(one ->
                        one.partition().log().isEmpty() || one.partition().getLeaderEpoch() != one.leaderEpoch());
    }

    /** Adds {@link LowDisk} to the entry of a directory that has no room for its leaders or followers. */
    void describe(ReplicaManager replicas, DescribeLogDirsResult dir) {
        boolean low = node.disks().isLow(dir.logDir());
        if (!low && waiting.isEmpty()) {
            return;
        }
        Set<String> mirrors = new HashSet<>();
        for (UnifiedLog log : node.line().partition().logs(replicas)) {
            FenceEntry fence = log.parentDir().equals(dir.logDir()) ? fenceOf(log) : null;
            Waiting one = waiting.get(log.topicPartition());
            if (fence != null
                    && ((low && !fence.isOpen(log.topicPartition().partition())) || (one != null && lacksRoom(one)))) {
                mirrors.add(fence.mirror());
            }
        }
        if (!mirrors.isEmpty()) {
            LowDisk disk = new LowDisk(node.disks().volume(dir.logDir()).floorBytes(), mirrors);
            dir.unknownTaggedFields().add(new RawTaggedField(LowDisk.TAG, disk.toBytes()));
        }
    }
}
