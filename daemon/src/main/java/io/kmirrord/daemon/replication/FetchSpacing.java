// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.replication;

import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import java.util.function.BiConsumer;
import org.apache.kafka.common.TopicIdPartition;

/**
 * Spaces the requests of a {@link FetchLane} that receives little data for many partitions. The source visits every partition of a
 * session for each request, and each response wakes the daemon, the broker and its followers. Confined to the shard's queue.
 */
final class FetchSpacing {
    private static final long NANOS_PER_PARTITION = 400_000;
    private static final long MAX_NANOS = 25_000_000;

    /** A timer costs more than a shorter pause saves. */
    private static final long MIN_PAUSE_NANOS = 1_000_000;

    private static final int LARGE_RESPONSE_BYTES = 64 << 10;

    private final BiConsumer<Runnable, Duration> timer;
    private final Runnable resume;
    private final Set<TopicIdPartition> synchronous = new HashSet<>();
    private boolean pausing;

    /** @param resume called through {@code timer} when a pause ends */
    FetchSpacing(BiConsumer<Runnable, Duration> timer, Runnable resume) {
        this.timer = timer;
        this.resume = resume;
    }

    /** Records whether the source's producers wait for the lane's fetch of a partition. */
    void synchronous(TopicIdPartition partition, boolean awaited) {
        if (awaited) {
            synchronous.add(partition);
        } else {
            synchronous.remove(partition);
        }
    }

    /** Returns whether the next request has to wait. */
    boolean delays() {
        return pausing && synchronous.isEmpty();
    }

    /** Starts a pause after a response with records. The duration of the request counts towards it, so a distant source has none. */
    void responded(long bytes, int partitions, long requestNanos) {
        long nanos = Math.min(MAX_NANOS, partitions * NANOS_PER_PARTITION) - requestNanos;
        if (pausing || bytes >= LARGE_RESPONSE_BYTES || nanos < MIN_PAUSE_NANOS) {
            return;
        }
        pausing = true;
        timer.accept(
                () -> {
                    pausing = false;
                    resume.run();
                },
                Duration.ofNanos(nanos));
    }
}
