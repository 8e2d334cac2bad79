// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.source;

import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.admin.DescribeProducersOptions;
import org.apache.kafka.common.TopicPartition;

/** Lists the producers of many partitions in turn, because DescribeProducers has no filter and no size limit. Does not block. */
final class ProducerChunks {
    private static final int GROWTH = 8;

    /** About 7 MB of a response. */
    private static final long PRODUCERS_PER_CHUNK = 200_000;

    /** Requests the producers of some partitions, keeps what it needs, and returns how many there were. */
    interface Listing {
        CompletableFuture<Integer> list(List<TopicPartition> partitions, DescribeProducersOptions options);
    }

    private ProducerChunks() {}

    /** Fails if a chunk does. The timeout covers all chunks. */
    static CompletableFuture<Void> forEach(Collection<TopicPartition> partitions, Duration timeout, Listing listing) {
        return next(List.copyOf(partitions), GROWTH, System.nanoTime() + timeout.toNanos(), listing);
    }

    private static CompletableFuture<Void> next(
            List<TopicPartition> remaining, long most, long endNs, Listing listing) {
        if (remaining.isEmpty()) {
            return CompletableFuture.completedFuture(null);
        }
        int count = (int) Math.max(1, Math.min(most, remaining.size()));
        int leftMs = (int) Math.max(1, TimeUnit.NANOSECONDS.toMillis(endNs - System.nanoTime()));
        return listing.list(remaining.subList(0, count), new DescribeProducersOptions().timeoutMs(leftMs))
                .thenCompose(producers -> next(
                        remaining.subList(count, remaining.size()),
                        Math.min((long) GROWTH * count, count * PRODUCERS_PER_CHUNK / Math.max(1, producers)),
                        endNs,
                        listing));
    }
}
