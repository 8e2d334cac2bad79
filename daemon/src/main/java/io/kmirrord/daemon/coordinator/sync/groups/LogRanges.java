// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.sync.groups;

import io.kmirrord.daemon.coordinator.sync.PartitionMaps;
import java.util.Map;
import org.apache.kafka.common.TopicPartition;

/**
 * First and last offsets of logs. Immutable.
 *
 * @param ranges by partition
 * @param failed why one could not be read, and the remedy, by partition
 */
public record LogRanges(Map<TopicPartition, LogRange> ranges, Map<TopicPartition, String> failed) {
    public LogRanges {
        ranges = PartitionMaps.copyOf(ranges);
        failed = PartitionMaps.copyOf(failed);
    }
}
