// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.bridge.kafka;

import io.kmirrord.bridge.link.Hook;
import io.kmirrord.bridge.wire.BridgeException;
import java.util.concurrent.locks.Lock;
import kafka.cluster.Partition;
import kafka.server.ReplicaManager;
import org.apache.kafka.storage.internals.log.UnifiedLog;
import org.jspecify.annotations.Nullable;
import scala.Option;

/**
 * Truncates logs so that no checkpointed recovery point stays above a log end (hazards.md#stale-recovery-point). Kafka rewrites the
 * checkpoint of the whole log directory for each truncation, so a failback would take time quadratic in its partition count. Thread-safe.
 */
public final class RecoveryPoints {
    private final BrokerNode node;

    /**
     * Whether the checkpoints have every recovery point that was lowered. False at first: a broker that loads a log which ends below its
     * recovery point lowers it in memory only. Guarded by this.
     */
    private boolean checkpointed;

    RecoveryPoints(BrokerNode node) {
        this.node = node;
    }

    /** The caller holds the partition's write lock, so nothing is appended before the checkpoint is on disk. */
    public void truncate(Partition partition, UnifiedLog log, long offset) throws BridgeException {
        ReplicaManager replicaManager = node.replicaManager();
        if (offset < log.activeSegment().baseOffset()) {
            // Segments are deleted, so Kafka also has to pause the cleaner and lower its checkpoint.
            partition.truncateTo(offset, false);
            return;
        }
        truncateActiveSegment(replicaManager, log, offset);
    }

    /**
     * Takes over a truncation within the active segment of a fenced log, with the result of {@link HookTarget#beforeTruncation}. A
     * follower's fetcher is the caller or has been removed, so nothing is appended before the checkpoint is on disk.
     */
    @Nullable
    Object truncateFollower(Partition partition, long offset) {
        ReplicaManager replicaManager = node.replicaManagerOrNull();
        // Keeps a move between log directories from replacing the log.
        Lock lock = BrokerMembers.lock(partition).readLock();
        lock.lock();
        try {
            Option<UnifiedLog> log = partition.log();
            if (replicaManager == null
                    || log.isEmpty()
                    || !isFenced(log.get())
                    || offset < log.get().activeSegment().baseOffset()
                    || offset >= log.get().logEndOffset()) {
                return null;
            }
            try {
                truncateActiveSegment(replicaManager, log.get(), offset);
                return true;
            } catch (Throwable e) {
                HookFailures.count(Hook.TRUNCATION);
                // Kafka must not repeat it: it could find nothing left to truncate, and miss the failure.
                return e;
            }
        } finally {
            lock.unlock();
        }
    }

    private void truncateActiveSegment(ReplicaManager replicaManager, UnifiedLog log, long offset) {
        boolean lowered;
        synchronized (BrokerMembers.lock(log)) {
            lowered = log.recoveryPoint() > offset;
            log.truncateTo(offset);
        }
        checkpoint(replicaManager, lowered);
    }

    /** Also waits for another thread that has lowered the caller's recovery point and is still writing it. */
    private synchronized void checkpoint(ReplicaManager replicaManager, boolean lowered) {
        if (checkpointed && !lowered) {
            return;
        }
        checkpointed = false;
        PartitionLine line = node.line().partition();
        for (UnifiedLog log : line.logs(replicaManager)) {
            if (isFenced(log)) {
                lowerToActiveSegment(log);
            }
        }
        line.checkpointRecoveryPoints(replicaManager);
        checkpointed = true;
    }

    private boolean isFenced(UnifiedLog log) {
        MirroredPart part = node.fences().mirrored(log);
        return part != null && part.isFenced();
    }

    /** Kafka recovers whole segments, so this adds nothing to the next recovery, and spares the log's own truncation a checkpoint. */
    private static void lowerToActiveSegment(UnifiedLog log) {
        synchronized (BrokerMembers.lock(log)) {
            // A log that was deleted since it was listed has no segment.
            if (log.numberOfSegments() > 0
                    && log.recoveryPoint() > log.activeSegment().baseOffset()) {
                BrokerMembers.localLog(log)
                        .updateRecoveryPoint(log.activeSegment().baseOffset());
            }
        }
    }
}
