// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.source;

import io.kmirrord.statetopic.kafka.Deadline;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import org.apache.kafka.common.TopicPartition;

/** Lists the producers of many partitions in turn, because DescribeProducers has no filter and no size limit. Blocks. */
final class ProducerChunks {
    private static final int GROWTH = 8;

    /** About 7 MB of a response. */
    private static final long PRODUCERS_PER_CHUNK = 200_000;

    /** Requests the producers of some partitions, keeps what it needs, and returns how many there were. */
    interface Listing {
        int list(List<TopicPartition> partitions, Duration timeout);
    }

    private ProducerChunks() {}

    /** The timeout covers all chunks. */
    static void forEach(Collection<TopicPartition> partitions, Duration timeout, Listing listing) {
        Deadline deadline = Deadline.in(timeout);
        List<TopicPartition> remaining = List.copyOf(partitions);
        long most = GROWTH;
        while (!remaining.isEmpty()) {
            int count = Math.clamp(most, 1, remaining.size());
            int producers =
                    listing.list(remaining.subList(0, count), deadline.left().plusMillis(1));
            most = Math.min((long) GROWTH * count, count * PRODUCERS_PER_CHUNK / Math.max(1, producers));
            remaining = remaining.subList(count, remaining.size());
        }
    }
}
