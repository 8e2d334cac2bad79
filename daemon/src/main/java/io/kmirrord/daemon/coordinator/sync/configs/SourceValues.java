// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.sync.configs;

import java.math.BigInteger;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;

/**
 * Reads the topic configs of a source as Apache Kafka 4 expresses them. Other implementations, and earlier versions, report values that
 * Kafka rejects. Each is replaced by the accepted value with the nearest effect; a value that Kafka accepts is never changed. Thread-safe.
 */
public record SourceValues(ClusterConfigs source) implements ClusterConfigs {
    /**
     * 100 years. The cleaner adds this config to its clock and stores the sum as a batch's base timestamp, so the highest value would
     * overflow and expire tombstones immediately. Clients that convert timestamp deltas to nanoseconds overflow after 292 years.
     */
    private static final long TOMBSTONES_FOREVER_MS = 100 * 365 * 86_400_000L;

    /**
     * The numbers that Kafka accepts for a config.
     *
     * @param disabled has the effect of a negative number below {@code min}, by which a source turns the config off
     */
    private record Range(long min, long max, long disabled) {
        String nearest(BigInteger value) {
            if (value.signum() < 0 && value.compareTo(BigInteger.valueOf(min)) < 0) {
                return Long.toString(disabled);
            }
            return value.max(BigInteger.valueOf(min))
                    .min(BigInteger.valueOf(max))
                    .toString();
        }
    }

    private static final Range LIMIT = new Range(0, Long.MAX_VALUE, Long.MAX_VALUE);
    private static final Range POSITIVE_LIMIT = new Range(1, Long.MAX_VALUE, Long.MAX_VALUE);
    private static final Range DELAY = new Range(0, Long.MAX_VALUE, 0);

    private static final Map<String, Range> RANGES = Map.ofEntries(
            Map.entry("delete.retention.ms", new Range(0, Long.MAX_VALUE, TOMBSTONES_FOREVER_MS)),
            Map.entry("flush.messages", POSITIVE_LIMIT),
            Map.entry("flush.ms", LIMIT),
            Map.entry("max.compaction.lag.ms", POSITIVE_LIMIT),
            Map.entry("max.message.bytes", new Range(0, Integer.MAX_VALUE, Integer.MAX_VALUE)),
            Map.entry("message.timestamp.after.max.ms", LIMIT),
            Map.entry("message.timestamp.before.max.ms", LIMIT),
            Map.entry("message.timestamp.difference.max.ms", LIMIT),
            Map.entry("min.cleanable.dirty.ratio", new Range(0, 1, 0)),
            Map.entry("min.compaction.lag.ms", DELAY),
            Map.entry("retention.bytes", new Range(Long.MIN_VALUE, Long.MAX_VALUE, -1)),
            Map.entry("retention.ms", new Range(-1, Long.MAX_VALUE, -1)),
            Map.entry("segment.bytes", new Range(1 << 20, Integer.MAX_VALUE, Integer.MAX_VALUE)),
            Map.entry("segment.jitter.ms", DELAY),
            Map.entry("segment.ms", POSITIVE_LIMIT));

    /** Kafka's values for {@code none}. An empty policy means no cleanup. */
    private static final Map<String, String> NONE =
            Map.of(ConfigValues.CLEANUP, "", "compression.type", "uncompressed");

    @Override
    public Map<String, ConfigAnswer> read(Set<String> topics) {
        Map<String, ConfigAnswer> translated = new HashMap<>(source.read(topics));
        translated.replaceAll((topic, response) -> {
            TopicConfigs configs = response.configs();
            return configs == null
                    ? response
                    : new ConfigAnswer(
                            new TopicConfigs(translated(configs.own()), translated(configs.inherited())), null);
        });
        return translated;
    }

    @Override
    public Map<String, ConfigRefusal> alter(Map<String, ConfigChange> changes) {
        return source.alter(changes);
    }

    private static Map<String, String> translated(Map<String, String> configs) {
        Map<String, String> translated = new HashMap<>(configs);
        translated.replaceAll(SourceValues::translated);
        return translated;
    }

    static String translated(String key, String value) {
        Range range = RANGES.get(key);
        if (range != null && value.matches("-?[0-9]{1,30}")) {
            return range.nearest(new BigInteger(value));
        }
        return value.equals("none") ? NONE.getOrDefault(key, value) : value;
    }
}
