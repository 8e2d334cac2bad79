// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.sync;

import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import org.apache.kafka.common.TopicPartition;

/** Maps by partition: their order, and copies of them. Stateless. */
public final class PartitionMaps {
    /** By topic, then number. */
    public static final Comparator<TopicPartition> BY_NAME =
            Comparator.comparing(TopicPartition::topic).thenComparingInt(TopicPartition::partition);

    private PartitionMaps() {}

    /**
     * Returns an unmodifiable copy. {@code Map.copyOf} probes its table slot by slot, and the hash codes of partitions whose topics have
     * numbered names are neighbours: with thousands of them it takes quadratic time.
     */
    public static <K, V> Map<K, V> copyOf(Map<K, V> byPartition) {
        return Collections.unmodifiableMap(new HashMap<>(byPartition));
    }
}
