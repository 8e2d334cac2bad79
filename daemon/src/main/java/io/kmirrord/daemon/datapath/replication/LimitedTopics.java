// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.datapath.replication;

import io.kmirrord.bridge.wire.TopicIdPartition;
import java.time.Duration;
import java.util.Map;
import java.util.UUID;
import java.util.function.BiConsumer;

/** The topics with an RPO limit. The source's producers depend on their replication, so it takes precedence. Thread-safe. */
public final class LimitedTopics {
    /** The longest wait before a retry, so that the source reopens soon after a repair. */
    public static final long RETRY_MS = 3_000;

    private volatile Map<UUID, Long> limitsMs = Map.of();
    private volatile BiConsumer<TopicIdPartition, LogEnd> listener = (partition, log) -> {};

    /**
     * Replaces the limits.
     *
     * @param onCommit called on a shard's queue when the high watermark rises at limit 0; must not block
     */
    public void set(Map<UUID, Long> limitsMsByTopic, BiConsumer<TopicIdPartition, LogEnd> onCommit) {
        listener = onCommit;
        limitsMs = Map.copyOf(limitsMsByTopic);
    }

    public boolean contains(UUID topicId) {
        return limitsMs.containsKey(topicId);
    }

    Duration retryDelay(UUID topicId, long usualMs) {
        return Duration.ofMillis(contains(topicId) ? Math.min(usualMs, RETRY_MS) : usualMs);
    }

    boolean isSynchronous(UUID topicId) {
        return limitsMs.getOrDefault(topicId, -1L) == 0;
    }

    void committed(TopicIdPartition partition, LogEnd log) {
        listener.accept(partition, log);
    }
}
