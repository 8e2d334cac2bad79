// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.sync.groups;

import io.kmirrord.daemon.coordinator.sync.PartitionMaps;
import java.util.Map;
import org.apache.kafka.common.TopicPartition;

/**
 * First offsets of logs. Immutable.
 *
 * @param starts first offsets, by partition
 * @param failed why one could not be read, and the remedy, by partition
 */
public record LogStarts(Map<TopicPartition, Long> starts, Map<TopicPartition, String> failed) {
    static final LogStarts NONE = new LogStarts(Map.of(), Map.of());

    public LogStarts {
        starts = PartitionMaps.copyOf(starts);
        failed = PartitionMaps.copyOf(failed);
    }
}
