// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.bridge.kafka;

import io.kmirrord.bridge.timers.LongTimers;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.storage.internals.log.UnifiedLog;
import org.jspecify.annotations.Nullable;

/**
 * The offsets of the mirrored batches that a {@link ProducerReset} removed from the producer state. An offset is only a
 * hint, which {@link Retries} checks against the log. Thread-safe.
 */
final class ForgottenBatches {
    /** Far above the 2 minutes for which producers retry by default. */
    static final long KEEP_MS = LongTimers.of(Duration.ofHours(1)).toMillis();

    private static final long SWEEP_MS = TimeUnit.MINUTES.toMillis(1);

    private record Kept(Map<BatchId, Long> offsets, long untilMs) {}

    private final Map<TopicPartition, Kept> kept = new ConcurrentHashMap<>();
    private final LongSupplier clockMs;
    private volatile long sweptMs;

    /** @param clockMs a monotonic clock */
    ForgottenBatches(LongSupplier clockMs) {
        this.clockMs = clockMs;
        this.sweptMs = clockMs.getAsLong();
    }

    /** Notes the batches below the mark, before the reset. The caller holds the log's lock. */
    void keep(UnifiedLog log, long mark) {
        Map<BatchId, Long> offsets = new HashMap<>();
        log.producerStateManager()
                .activeProducers()
                .values()
                .forEach(entry -> BatchId.forEach(entry, (id, offset) -> {
                    if (offset < mark) {
                        offsets.put(id, offset);
                    }
                }));
        // The reset in a later leader epoch finds nothing, and must not replace the result of the first.
        if (!offsets.isEmpty()) {
            kept.put(log.topicPartition(), new Kept(offsets, clockMs.getAsLong() + KEEP_MS));
        }
    }

    @Nullable
    Long offsetOf(TopicPartition partition, BatchId id) {
        Kept found = kept.get(partition);
        return found == null ? null : found.offsets().get(id);
    }

    /** Frees the entries that are older than {@link #KEEP_MS}. Cheap enough to call for every metadata image. */
    void expire() {
        long nowMs = clockMs.getAsLong();
        if (nowMs - sweptMs >= SWEEP_MS) {
            sweptMs = nowMs;
            kept.values().removeIf(one -> nowMs - one.untilMs() >= 0);
        }
    }
}
