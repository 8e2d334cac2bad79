// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.bridge.kafka;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.storage.internals.log.UnifiedLog;

/**
 * Keeps the cleaner from starting a round on a replica between the check of a truncation and the truncation
 * (hazards.md#cut-after-compaction). Thread-safe; does not block.
 */
public final class SuspendedCleaning {
    /** A follower that takes longer to truncate has left the ISR, and checks its log itself. */
    private static final long EXPIRY_NANOS = TimeUnit.MINUTES.toNanos(2);

    private final Map<TopicPartition, Truncation> pending = new ConcurrentHashMap<>();

    private record Truncation(long offset, int epoch, long expiresNanos) {}

    SuspendedCleaning() {}

    /** Suspends compaction while the log has a batch of that leader epoch at that offset. */
    public void suspend(TopicPartition partition, long offset, int epoch) {
        pending.put(partition, new Truncation(offset, epoch, System.nanoTime() + EXPIRY_NANOS));
    }

    /** Returns whether the compaction of a log is suspended. */
    public boolean applies(UnifiedLog log) {
        Truncation truncation = pending.get(log.topicPartition());
        return truncation != null
                && log.logEndOffset() > truncation.offset()
                && epochAt(log, truncation.offset()) == truncation.epoch();
    }

    /** Returns the leader epoch of an offset, or -1. */
    public static int epochAt(UnifiedLog log, long offset) {
        return log.leaderEpochCache().epochForOffset(offset).orElse(-1);
    }

    void expire() {
        long now = System.nanoTime();
        pending.values().removeIf(truncation -> now - truncation.expiresNanos() >= 0);
    }
}
