// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.bridge.kafka;

import io.kmirrord.bridge.kafka.KnownReplicasText.Chunk;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.apache.kafka.common.Uuid;
import org.jspecify.annotations.Nullable;

/** The known replicas of all mirrored topics at one metadata offset. Immutable. */
record KnownReplicasTable(Map<Chunk, Value> values) {
    static final KnownReplicasTable EMPTY = new KnownReplicasTable(Map.of());

    /** A stored value and its parsed content, which is empty if the value cannot be read. */
    record Value(String text, @Nullable String missed, Map<Integer, KnownReplicas> partitions) {}

    KnownReplicasTable {
        values = Map.copyOf(values);
    }

    /**
     * Reads the configuration of the fence resource; values with unchanged text are reused.
     *
     * @param problems receives one line per key or value that cannot be read
     */
    KnownReplicasTable read(Map<String, String> configs, List<String> problems) {
        Map<Chunk, Value> next = new HashMap<>();
        configs.forEach((key, text) -> {
            Chunk orphan = Chunk.parse(MissedTruncationsText.CONFIG_PREFIX, key);
            if (orphan != null && !configs.containsKey(orphan.key())) {
                // An older controller has deleted the topic. Listing the chunk causes the key to be removed.
                next.put(orphan, new Value("", text, Map.of()));
            }
            if (!key.startsWith(KnownReplicasText.CONFIG_PREFIX)) {
                return;
            }
            Chunk chunk = Chunk.parse(key);
            if (chunk == null) {
                problems.add("config key '" + key + "' does not end with a topic id and a number and is ignored");
                return;
            }
            Value before = values.get(chunk);
            String missed = configs.get(MissedTruncationsText.key(chunk));
            boolean same = before != null && before.text.equals(text) && Objects.equals(before.missed, missed);
            next.put(chunk, before != null && same ? before : parse(key, text, missed, problems));
        });
        return new KnownReplicasTable(next);
    }

    private static Value parse(String key, String text, @Nullable String missed, List<String> problems) {
        SortedMap<Integer, KnownReplicas> partitions = new TreeMap<>();
        try {
            partitions = KnownReplicasText.parse(text);
            return new Value(text, missed, MissedTruncationsText.addTo(partitions, missed));
        } catch (IllegalArgumentException e) {
            problems.add("the replicas in " + key + " are unknown, so truncations that depend on them are rejected: "
                    + e.getMessage());
            return new Value(text, missed, partitions);
        }
    }

    /** Returns the record of a partition, or null if there is none. */
    @Nullable
    KnownReplicas of(Uuid topicId, int partition) {
        Value value = values.get(Chunk.of(topicId, partition));
        return value == null ? null : value.partitions.get(partition);
    }

    /** Returns the chunks of all topics. */
    Set<Chunk> chunks() {
        return values.keySet();
    }
}
