// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.sync.groups;

import java.util.Map;
import org.apache.kafka.common.utils.Utils;

/**
 * The end offsets of a cluster's {@code __consumer_offsets}. Kafka appends a tombstone for every offset that is deleted or
 * expires, so offsets that disappear while their partition does not grow were lost. Immutable.
 *
 * @param partitions 0 if the topic does not exist, -1 if that is unknown
 * @param ends by partition, as far as they could be read
 */
public record OffsetsLog(int partitions, Map<Integer, Long> ends) {
    public static final OffsetsLog UNKNOWN = new OffsetsLog(-1, Map.of());
    public static final OffsetsLog ABSENT = new OffsetsLog(0, Map.of());

    public OffsetsLog {
        ends = Map.copyOf(ends);
    }

    /** Returns whether the topic was described, but the partition that stores a group did not respond. */
    boolean isUnread(String group) {
        return partitions > 0 && end(group) < 0;
    }

    /** Returns the end offset of the partition that stores a group; -1 if it is unknown. */
    long end(String group) {
        return partitions <= 0 ? partitions : ends.getOrDefault(Utils.abs(group.hashCode()) % partitions, -1L);
    }
}
