// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.sync.configs;

import io.kmirrord.model.settings.ConfigSettings;
import io.kmirrord.model.view.RecordValue;
import io.kmirrord.model.view.StateView;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.apache.kafka.common.config.TopicConfig;

/** Compares the retention of two topics, and selects the configs that make the destination retain as much as the source. Pure. */
public final class RetentionConfigs {
    /** The configs by which Kafka advances the log start offset. */
    private static final List<String> DELETING =
            List.of(ConfigValues.CLEANUP, TopicConfig.RETENTION_BYTES_CONFIG, TopicConfig.RETENTION_MS_CONFIG);

    /** The configs that decide which records a topic keeps. */
    public static final List<String> KEYS = ConfigValues.INHERITED.stream()
            .filter(key -> !key.equals(ConfigValues.MAX_BYTES))
            .toList();

    private RetentionConfigs() {}

    /**
     * Returns the values that a source topic inherits from its brokers, where the destination's default retains less or is unknown.
     *
     * @param defaults of the destination's topics
     * @param followed selects the keys for which the source's default applies on the destination
     */
    public static Map<String, String> inherited(
            TopicConfigs source, Map<String, String> defaults, ConfigSettings settings, Predicate<String> followed) {
        String policy = settings.overrides().getOrDefault(ConfigValues.CLEANUP, source.effective(ConfigValues.CLEANUP));
        Map<String, String> configs = new HashMap<>();
        for (String key : KEYS) {
            String value = source.inherited().getOrDefault(key, "");
            String here = defaults.getOrDefault(key, "");
            // An empty policy means no cleanup; any other empty value is one that the cluster does not report.
            if ((!value.isEmpty() || (key.equals(ConfigValues.CLEANUP) && source.knows(key) && !here.isEmpty()))
                    && !source.own().containsKey(key)
                    && settings.takes(key)
                    && !settings.overrides().containsKey(key)
                    && followed.test(key)
                    && (here.isEmpty() || ConfigValues.isLess(key, value, here, policy))) {
                configs.put(key, value);
            }
        }
        return configs;
    }

    /** Returns the keys by which the first topic retains less than the second, in order. */
    public static List<String> less(TopicConfigs topic, TopicConfigs other) {
        return KEYS.stream()
                .filter(key -> ConfigValues.isLess(
                        key, other.effective(key), topic.effective(key), topic.effective(ConfigValues.CLEANUP)))
                .toList();
    }

    /** Returns whether retention advances the log start offset of the first topic sooner than that of the second. */
    static boolean deletesSooner(TopicConfigs topic, TopicConfigs other) {
        return topic.isDeleting() && less(topic, other).stream().anyMatch(DELETING::contains);
    }

    /** Returns whether a mirror's topics get the source's default retention. Reads a view, on its thread. */
    public static boolean areFollowedBy(StateView view, String mirror) {
        // A mirror that an earlier release started keeps the destination's defaults: its disks may be sized for them.
        return view.configSyncs(mirror).values().stream()
                        .map(RecordValue.ConfigSync::origins)
                        .anyMatch(origins -> origins.followsDefaults())
                || view.partitions().stream()
                        .noneMatch(id ->
                                id.mirror().equals(mirror) && view.partition(id).isPresent());
    }
}
