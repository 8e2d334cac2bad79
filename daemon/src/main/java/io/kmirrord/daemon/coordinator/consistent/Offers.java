// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.consistent;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Map;
import org.apache.kafka.common.TopicPartition;

/**
 * The loss figures for {@code --confirm-loss} that the coordinator has reported recently. While some partitions still replicate, a figure
 * is outdated before the operator can enter it. It stays valid for a while, because an immediate failover would not have kept the records
 * that arrive meanwhile either. Not thread-safe.
 */
final class Offers {
    static final Duration VALID = Duration.ofMinutes(5);

    /** Each has an entry for every partition. */
    static final int MOST = 8;

    /** The offsets that a plan truncates from a partition; {@code to} is its high watermark. */
    record Range(long from, long to) {}

    private record Offer(long figure, Map<TopicPartition, Range> ranges, long atNanos) {
        /** Returns how many of the records that existed at the time of this offer a later plan truncates. */
        private long lossOf(Map<TopicPartition, Range> plan) {
            long loss = 0;
            for (Map.Entry<TopicPartition, Range> partition : plan.entrySet()) {
                Range now = partition.getValue();
                long end = Math.min(
                        now.to(), ranges.getOrDefault(partition.getKey(), now).to());
                loss += Math.max(0, end - now.from());
            }
            return loss;
        }
    }

    private final Deque<Offer> newestFirst = new ArrayDeque<>();

    /** Records a reported figure; a negative one needs no confirmation. */
    void add(long figure, Map<TopicPartition, Range> plan, long nowNanos) {
        newestFirst.removeIf(offer -> offer.figure() == figure || isExpired(offer, nowNanos));
        if (figure >= 0) {
            newestFirst.addFirst(new Offer(figure, plan, nowNanos));
        }
        if (newestFirst.size() > MOST) {
            newestFirst.removeLast();
        }
    }

    /** Returns whether the figure was reported, and the plan exceeds it only by records that were replicated since. */
    boolean covers(long confirmed, Map<TopicPartition, Range> plan, long nowNanos) {
        return newestFirst.stream()
                .anyMatch(offer ->
                        offer.figure() == confirmed && !isExpired(offer, nowNanos) && offer.lossOf(plan) <= confirmed);
    }

    private static boolean isExpired(Offer offer, long nowNanos) {
        return nowNanos - offer.atNanos() > VALID.toNanos();
    }
}
