// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.sync.configs;

import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.config.TopicConfig;
import org.jspecify.annotations.Nullable;

/**
 * Completes the destination's default of {@code retention.ms}. For a topic that sets it, Kafka reports the default only if the
 * brokers set {@code log.retention.ms}, and not if they use {@code log.retention.hours}, as they do by default. Thread-safe.
 *
 * @param plainTopic a topic that does not set {@code retention.ms}, and therefore shows the default
 */
public record DestinationConfigs(ClusterConfigs cluster, String plainTopic) implements ClusterConfigs {
    private static final String KEY = TopicConfig.RETENTION_MS_CONFIG;

    @Override
    public Map<String, ConfigAnswer> read(Set<String> topics) {
        Map<String, ConfigAnswer> answers = cluster.read(topics);
        return answers.values().stream().anyMatch(DestinationConfigs::lacksDefault)
                ? completed(answers, cluster.read(Set.of(plainTopic)).get(plainTopic))
                : answers;
    }

    private static boolean lacksDefault(ConfigAnswer answer) {
        return answer.configs() != null
                && "".equals(answer.configs().inherited().get(KEY));
    }

    private static Map<String, ConfigAnswer> completed(
            Map<String, ConfigAnswer> answers, @Nullable ConfigAnswer plain) {
        TopicConfigs defaults = ConfigRound.configs(plain);
        Map<String, ConfigAnswer> completed = new HashMap<>(answers);
        answers.forEach((topic, answer) -> {
            if (defaults != null && answer.configs() != null) {
                completed.put(topic, new ConfigAnswer(completed(answer.configs(), defaults), null));
            }
        });
        return completed;
    }

    /** Returns a topic's configs with the default that the plain topic shows, if they lack it. */
    public static TopicConfigs completed(TopicConfigs configs, TopicConfigs plain) {
        Map<String, String> inherited = new HashMap<>(configs.inherited());
        return inherited.replace(KEY, "", plain.inherited().getOrDefault(KEY, ""))
                ? new TopicConfigs(configs.own(), inherited)
                : configs;
    }

    @Override
    public Map<String, ConfigRefusal> alter(Map<String, ConfigChange> changes) {
        return cluster.alter(changes);
    }
}
