// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.node.rpo;

import io.kmirrord.bridge.rpo.Confirmations;
import io.kmirrord.bridge.rpo.Limit;
import io.kmirrord.model.view.DaemonRequest;
import io.kmirrord.model.view.RpoLimit;
import io.kmirrord.model.view.RpoOutcome;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;
import org.apache.kafka.common.TopicPartition;

/**
 * Remembers what the responses of the source's leaders prove, also after a partition has stopped or moved. Confined to one thread; times
 * are monotonic.
 */
final class Witness {
    /**
     * @param enforcedMs when the first response under the enforced limit had arrived
     * @param metMs when the last request was sent that confirmed everything from before the enforcement, and met the limit
     */
    private record Seen(RpoLimit limit, long enforcedMs, OptionalLong metMs) {}

    private final Map<TopicPartition, Seen> seen = new HashMap<>();

    void saw(TopicPartition partition, RpoLimit limit, Confirmations.Standing standing, long sentMs, long nowMs) {
        if (!standing.enforced() || standing.attempt() != limit.attempt()) {
            return;
        }
        Seen last = seen.get(partition);
        if (last == null || last.limit().attempt() != limit.attempt()) {
            last = new Seen(limit, nowMs, OptionalLong.empty());
        }
        // Under a time limit, the age alone bounds the records from before the enforcement.
        boolean met = standing.status() == Confirmations.Status.CONFIRMED
                && !standing.exposure().nears(limit.maxMs())
                && (limit.maxMs() > 0 || sentMs - standing.exposure().ageMs() > last.enforcedMs());
        seen.put(partition, new Seen(limit, last.enforcedMs(), met ? OptionalLong.of(sentMs) : last.metMs()));
    }

    /** Discards the data of all attempts except the recorded ones. */
    void retain(Map<String, RpoLimit> recorded) {
        seen.entrySet().removeIf(one -> {
            RpoLimit limit = recorded.get(one.getKey().topic());
            return limit == null || limit.attempt() != one.getValue().limit().attempt();
        });
    }

    /** Returns the partitions that have met a pending limit, by topic. */
    Map<String, Set<Integer>> met() {
        Map<String, Set<Integer>> met = new HashMap<>();
        seen.forEach((partition, last) -> {
            if (last.limit().pending() && last.metMs().isPresent()) {
                met.computeIfAbsent(partition.topic(), key -> new TreeSet<>()).add(partition.partition());
            }
        });
        return met;
    }

    /**
     * Returns the details for {@link DaemonRequest.RpoCheck#UNRELEASED}. A leader releases only after rejecting writes for the whole
     * period. The one that responded was open, and its successors are younger than its last contact with the controller.
     */
    RpoOutcome.Unreleased unreleased(long nowMs) {
        List<RpoOutcome.Partition> unreleased = new ArrayList<>();
        seen.forEach((partition, last) -> {
            if (last.metMs().isPresent()
                    && nowMs - last.metMs().getAsLong() < last.limit().releaseAfterMs() - Limit.LEADERSHIP_MS) {
                unreleased.add(new RpoOutcome.Partition(
                        partition.topic(), partition.partition(), last.limit().attempt()));
            }
        });
        return new RpoOutcome.Unreleased(unreleased);
    }
}
