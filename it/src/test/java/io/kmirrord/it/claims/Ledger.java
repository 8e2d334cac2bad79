// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.claims;

import java.util.HashMap;
import java.util.Map;
import org.apache.kafka.common.TopicPartition;

/** The writes that the source acknowledged to the applications. Thread-safe. */
final class Ledger {
    /** The place of a record. */
    record Position(TopicPartition partition, long offset) {
        @Override
        public String toString() {
            return partition + "@" + offset;
        }
    }

    /** The place of a committed offset. */
    record GroupPartition(String group, TopicPartition partition) {}

    private final Map<Position, String> records = new HashMap<>();
    private final Map<GroupPartition, Long> offsets = new HashMap<>();

    /** The records of a transaction are added when its commit is acknowledged. */
    synchronized void acknowledged(Map<Position, String> values) {
        records.putAll(values);
    }

    synchronized void committed(GroupPartition place, long offset) {
        offsets.put(place, offset);
    }

    synchronized Map<Position, String> records() {
        return Map.copyOf(records);
    }

    synchronized Map<GroupPartition, Long> offsets() {
        return Map.copyOf(offsets);
    }
}
