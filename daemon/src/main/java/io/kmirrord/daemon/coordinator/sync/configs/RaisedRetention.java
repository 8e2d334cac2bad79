// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.sync.configs;

import io.kmirrord.daemon.coordinator.sync.SourceClosedException;
import io.kmirrord.daemon.threads.Calls;
import io.kmirrord.daemon.threads.NoAnswerException;
import io.kmirrord.model.settings.ConfigSettings;
import io.kmirrord.model.view.FormerMirror;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.kafka.common.config.TopicConfig;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Makes a former source retain as much as the active cluster before the first append, which precedes the first sync. It only raises
 * limits, so a start that fails afterwards has removed nothing. Idempotent; thread-safe; blocks.
 *
 * @param formerMirrors reads which of some topics the source has mirrored from this cluster
 */
public record RaisedRetention(
        String mirror,
        Supplier<ClusterConfigs> source,
        Function<Map<String, UUID>, Map<String, FormerMirror>> formerMirrors,
        ClusterConfigs destination) {
    /** Suspends a cleanup policy until the sync replaces it. No log reaches this limit, and any coordinator recognizes it as ours. */
    static final String SUSPENDED = "999999999999999998";

    private static final Logger LOG = LoggerFactory.getLogger(RaisedRetention.class);

    /** Raises the limits of existing topics. A failure does not prevent their start: the sync retries, and reports any loss. */
    public void apply(Map<String, UUID> topics, ConfigSettings settings) {
        if (topics.isEmpty()) {
            return;
        }
        try {
            Map<String, ConfigChange> changes =
                    Calls.again(SourceClosedException.class, () -> changes(topics, settings));
            if (!changes.isEmpty()) {
                LOG.info("mirror {}: raising the retention before the start: {}", mirror, changes);
                destination
                        .alter(changes)
                        .forEach((topic, refusal) -> LOG.warn(
                                "mirror {}: cannot raise the retention of topic {}: {}",
                                mirror,
                                topic,
                                refusal.text()));
            }
        } catch (NoAnswerException e) {
            LOG.warn("mirror {}: topics keep their retention until the first sync: {}", mirror, e.getMessage());
        }
    }

    private Map<String, ConfigChange> changes(Map<String, UUID> topics, ConfigSettings settings) {
        ClusterConfigs active = source.get();
        Map<String, TopicConfigs> there = read(active, topics.keySet());
        Map<String, TopicConfigs> here = read(destination, there.keySet());
        Map<String, UUID> shorter = new HashMap<>(topics);
        shorter.keySet()
                .removeIf(topic -> !here.containsKey(topic)
                        || RetentionConfigs.less(here.get(topic), Objects.requireNonNull(there.get(topic)))
                                .isEmpty());
        Map<String, ConfigChange> changes = new TreeMap<>();
        if (!shorter.isEmpty()) {
            formerMirrors
                    .apply(shorter)
                    .forEach((topic, former) -> changes.put(
                            topic,
                            change(
                                    Objects.requireNonNull(there.get(topic)),
                                    Objects.requireNonNull(here.get(topic)),
                                    settings,
                                    former)));
        }
        changes.values().removeIf(ConfigChange::isEmpty);
        return changes;
    }

    private static Map<String, TopicConfigs> read(ClusterConfigs cluster, Set<String> topics) {
        Map<String, TopicConfigs> found = new HashMap<>();
        cluster.read(topics).forEach((topic, answer) -> {
            if (answer.configs() != null) {
                found.put(topic, answer.configs());
            }
        });
        return found;
    }

    private static ConfigChange change(
            TopicConfigs there, TopicConfigs here, ConfigSettings settings, FormerMirror former) {
        Map<String, String> set = new HashMap<>();
        ConfigAdoption.raised(there, here, settings, former).stream()
                .filter(RetentionConfigs.KEYS::contains)
                .forEach(key -> set.put(key, String.valueOf(there.effective(key))));
        // The policy itself waits for the truncation, because it could remove records before they are salvaged (I9).
        if (set.remove(ConfigValues.CLEANUP) != null) {
            if (here.isDeleting() && !there.isDeleting()) {
                ExpectedConfigs.LIMITS.stream()
                        .filter(key -> !"-1".equals(here.effective(key)))
                        .forEach(key -> set.put(key, SUSPENDED));
            }
            if (here.isCompacted() && !there.isCompacted()) {
                set.put(TopicConfig.MIN_COMPACTION_LAG_MS_CONFIG, SUSPENDED);
            }
        }
        set.keySet()
                .removeIf(key -> !settings.takes(key) || settings.overrides().containsKey(key));
        return new ConfigChange(set, Set.of());
    }
}
