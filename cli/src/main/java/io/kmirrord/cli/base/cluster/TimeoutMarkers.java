// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.base.cluster;

import io.kmirrord.bridge.wire.MarkerQuery;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiFunction;
import org.apache.kafka.common.TopicPartition;

/**
 * A cluster that returns aborts its timed-out transactions, and a search by time finds those markers like records. An operator may not read
 * the logs, so the storage bridges tell them apart.
 */
final class TimeoutMarkers {
    private TimeoutMarkers() {}

    /**
     * Returns the offsets without a {@code firstSince} that only markers follow. Those of a partition without a response stay.
     *
     * @param query sends a {@link MarkerQuery} for partitions, with its keys
     */
    static Map<TopicPartition, LogOffsets> without(
            Map<TopicPartition, LogOffsets> logs,
            BiFunction<Set<TopicPartition>, List<String>, Map<TopicPartition, Boolean>> query) {
        Map<TopicPartition, String> keys = new HashMap<>();
        logs.forEach((partition, log) -> {
            if (log.firstSince() >= 0) {
                keys.put(partition, MarkerQuery.key(partition.topic(), partition.partition(), log.firstSince()));
            }
        });
        if (keys.isEmpty()) {
            return logs;
        }
        Map<TopicPartition, Boolean> onlyMarkers = query.apply(keys.keySet(), List.copyOf(keys.values()));
        Map<TopicPartition, LogOffsets> found = new HashMap<>(logs);
        found.replaceAll((partition, log) -> onlyMarkers.getOrDefault(partition, false)
                ? new LogOffsets(log.start(), log.end(), -1, log.leaderEpoch())
                : log);
        return found;
    }
}
