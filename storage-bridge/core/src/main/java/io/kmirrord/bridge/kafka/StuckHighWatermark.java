// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.bridge.kafka;

import java.util.concurrent.locks.Lock;
import kafka.cluster.Partition;
import org.apache.kafka.storage.internals.log.UnifiedLog;
import scala.Option;

/** Repeats Kafka's check of a high watermark, for partitions that get no appends (hazards.md#stuck-high-watermark). Thread-safe. */
public final class StuckHighWatermark {
    private StuckHighWatermark() {}

    /** Raises the high watermark as far as the replicas allow, if this node is the leader. The caller holds no lock. */
    public static void raise(Partition partition) {
        boolean raised;
        Lock lock = BrokerMembers.lock(partition).readLock();
        lock.lock();
        try {
            Option<UnifiedLog> log = partition.leaderLogIfLocal();
            raised = log.isDefined()
                    && log.get().highWatermark() < log.get().logEndOffset()
                    && BrokerMembers.maybeIncrementHighWatermark(partition, log.get(), System.currentTimeMillis());
        } finally {
            lock.unlock();
        }
        if (raised) {
            partition.tryCompleteDelayedRequests();
        }
    }
}
