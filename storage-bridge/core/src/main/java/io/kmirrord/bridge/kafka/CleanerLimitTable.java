// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.bridge.kafka;

import io.kmirrord.bridge.kafka.KnownReplicasText.Chunk;
import io.kmirrord.bridge.wire.Fence;
import io.kmirrord.bridge.wire.Response.CleanerLimits;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.Uuid;
import org.jspecify.annotations.Nullable;

/** The cleaner limits of all topics at one metadata offset, including those that are no longer in force. Immutable. */
record CleanerLimitTable(Map<Chunk, Value> values) {
    static final CleanerLimitTable EMPTY = new CleanerLimitTable(Map.of());

    /** A stored value and its meaning, which is null if the value cannot be read. */
    record Value(String text, @Nullable CleanerLimit limit) {}

    CleanerLimitTable {
        values = Map.copyOf(values);
    }

    /**
     * Reads the configuration of the fence resource. Values with unchanged text are not parsed again.
     *
     * @param problems receives one line per key or value that cannot be read
     */
    CleanerLimitTable read(Map<String, String> configs, List<String> problems) {
        Map<Chunk, Value> next = new HashMap<>();
        configs.forEach((key, text) -> {
            if (!key.startsWith(CleanerLimit.CONFIG_PREFIX)) {
                return;
            }
            Chunk chunk = Chunk.parse(CleanerLimit.CONFIG_PREFIX, key);
            if (chunk == null) {
                problems.add("config key '" + key + "' does not end with a topic id and a number and is ignored");
                return;
            }
            Value before = values.get(chunk);
            next.put(chunk, before != null && before.text.equals(text) ? before : parse(key, text, problems));
        });
        return new CleanerLimitTable(next);
    }

    private static Value parse(String key, String text, List<String> problems) {
        try {
            return new Value(text, CleanerLimit.parse(text));
        } catch (IllegalArgumentException e) {
            problems.add("the partitions in " + key + " are not compacted until their cleaner limit is written again or"
                    + " their mirror stops: " + e.getMessage());
            return new Value(text, null);
        }
    }

    /** Returns the limit in force, or {@link CleanerLimits#NONE}. If the limit or the fence cannot be read, it is 0. */
    long of(Uuid topicId, int partition, @Nullable FenceEntry entry) {
        if (entry == null || entry.isOpen(partition)) {
            return CleanerLimits.NONE;
        }
        Fence fence = entry.fence();
        Value own = values.get(Chunk.of(topicId, partition));
        if (own != null && own.limit != null && fence != null && own.limit.ref().equals(fence.ref())) {
            return own.limit.of(partition);
        }
        return mayApply(own, fence) || mayApply(values.get(new Chunk(topicId, 0)), fence) ? 0 : CleanerLimits.NONE;
    }

    private static boolean mayApply(@Nullable Value value, @Nullable Fence fence) {
        return value != null
                && (value.limit == null || fence == null || value.limit.ref().equals(fence.ref()));
    }
}
