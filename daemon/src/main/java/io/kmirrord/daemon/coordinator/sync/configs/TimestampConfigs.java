// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.sync.configs;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.config.TopicConfig;

/**
 * Selects the timestamp configs that make a destination topic treat producers as the source topic does. They are set while the
 * topic is fenced, so that a failover needs neither the source nor a config change. They have no effect until it opens: the
 * bridge appends as a follower, which neither validates nor assigns timestamps. Pure.
 */
public final class TimestampConfigs {
    private static final String TYPE = TopicConfig.MESSAGE_TIMESTAMP_TYPE_CONFIG;

    /** The keys that Kafka 4 has. */
    public static final List<String> KEYS = List.of(
            TYPE,
            TopicConfig.MESSAGE_TIMESTAMP_BEFORE_MAX_MS_CONFIG,
            TopicConfig.MESSAGE_TIMESTAMP_AFTER_MAX_MS_CONFIG);

    /** The limit for both directions before Kafka 3.6, and until 4.0 for a direction without a limit of its own. */
    private static final String DIFFERENCE = "message.timestamp.difference.max.ms";

    private static final String UNLIMITED = Long.toString(Long.MAX_VALUE);

    private TimestampConfigs() {}

    /**
     * Returns the configs of a source topic, together with the timestamp configs that it inherits from its brokers where the
     * destination's defaults differ.
     *
     * @param defaults of the destination's topics
     * @param local keys that an operator set on the destination topic; a default of the source does not replace them
     */
    public static Map<String, String> withInherited(
            TopicConfigs source, Map<String, String> defaults, Set<String> local) {
        Map<String, String> configs = new HashMap<>(source.own());
        for (String key : KEYS) {
            String own = source.effective(key);
            boolean replaced = !key.equals(TYPE) && source.knows(DIFFERENCE) && (own == null || own.equals(UNLIMITED));
            String origin = replaced ? DIFFERENCE : key;
            String value = source.effective(origin);
            boolean differs = !ConfigValues.same(value, defaults.get(key)) && !local.contains(key);
            if (value != null
                    && !value.isEmpty()
                    && defaults.containsKey(key)
                    && (source.own().containsKey(origin) || differs)) {
                configs.put(key, value);
            }
        }
        return configs;
    }
}
