// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.bridge.kafka;

import java.util.concurrent.locks.Lock;
import java.util.function.BooleanSupplier;
import kafka.cluster.Partition;
import org.apache.kafka.storage.internals.log.UnifiedLog;
import scala.Option;

/**
 * Removes an epoch cache entry at the end of a mirrored log. An entry for one of this cluster's epochs that has no batch would make a
 * follower indefinitely query its leader for an epoch that the leader does not know (hazards.md#empty-leader-epoch). Stateless.
 */
final class EpochTrim {
    private EpochTrim() {}

    /**
     * Waits until all in-flight appends have completed, and trims the partition's log.
     *
     * @param fenced evaluated under the lock; false to wait only
     */
    static void barrier(Partition partition, BooleanSupplier fenced) {
        Lock lock = BrokerMembers.lock(partition).writeLock();
        lock.lock();
        try {
            Option<UnifiedLog> log = partition.log();
            if (!log.isEmpty() && fenced.getAsBoolean()) {
                trim(log.get());
            }
        } finally {
            lock.unlock();
        }
    }

    /**
     * A follower appends under the log's lock only, and records the epochs of its batches before it advances the log end offset. Between
     * these two steps, the entries would be mistaken for entries without a batch.
     */
    private static void trim(UnifiedLog log) {
        synchronized (BrokerMembers.lock(log)) {
            log.leaderEpochCache().truncateFromEndAsyncFlush(log.logEndOffset());
        }
    }
}
