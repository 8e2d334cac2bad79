// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.model.settings;

import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Settings of the config sync (KIP-1279 8.4). Immutable.
 *
 * @param overrides values of mirror topics by key, regardless of the source's values and of exclusions
 * @param excludes keys that are not synced from the source, in addition to those that never are
 * @param intervalMs between two rounds
 * @param onShrink reaction to a config of the source that reduces the mirror topic's retention (hazards.md#source-data-loss)
 * @param shrinkDelayMs how long the source must have held such a config
 */
public record ConfigSettings(
        Map<String, String> overrides, Set<String> excludes, long intervalMs, OnShrink onShrink, long shrinkDelayMs) {
    /** The config of a topic whose records may be in remote storage. */
    public static final String REMOTE_STORAGE = "remote.storage.enable";

    /** Configs that are never synced: those of the source cluster, those that Kafka 4 removed, and Redpanda's own. */
    private static final Set<String> NEVER = Set.of(
            "flush.bytes",
            "follower.replication.throttled.replicas",
            "leader.replication.throttled.replicas",
            "message.downconversion.enable",
            "message.format.version",
            "message.timestamp.difference.max.ms",
            "min.insync.replicas",
            "unclean.leader.election.enable",
            "write.caching");

    /** Prefixes of the configs of other vendors, of mirroring itself, and of tiered storage. */
    private static final List<String> NEVER_PREFIXES = List.of(
            "confluent.",
            "initial.retention.local.",
            "local.retention.",
            "mirror.",
            "redpanda.",
            "remote.",
            "retention.local.");

    /** Reactions to a config of the source that reduces the mirror topic's retention. */
    public enum OnShrink {
        /** It is applied once the source has held it for the delay. */
        DELAY,
        /** It is applied immediately. */
        APPLY,
        /** It is never applied. */
        KEEP
    }

    public ConfigSettings {
        overrides = Map.copyOf(overrides);
        excludes = Set.copyOf(excludes);
    }

    static ConfigSettings from(SettingsReader reader) {
        Map<String, String> overrides = reader.get(MirrorSetting.TOPIC_CONFIG);
        reader.suggestPrefix(MirrorSetting.TOPIC_CONFIG.key().replace("KEY", ""), "a topic config");
        String remote = overrides.get(REMOTE_STORAGE);
        if (remote != null && !remote.equals("false") && !remote.equals("true")) {
            reader.problem(
                    TopicConfigValues.PREFIX + REMOTE_STORAGE,
                    "topic.config." + REMOTE_STORAGE + " = '" + remote + "'; accepted: true or false");
        }
        return new ConfigSettings(
                overrides,
                reader.get(MirrorSetting.TOPIC_PROPERTIES_EXCLUDE),
                reader.get(MirrorSetting.CONFIGS_INTERVAL),
                reader.get(MirrorSetting.ON_SOURCE_SHRINK),
                reader.get(MirrorSetting.SOURCE_SHRINK_DELAY));
    }

    /**
     * Returns how long the mirror topic keeps records that the source has deleted: 0 for not at all, {@link Long#MAX_VALUE} indefinitely.
     */
    public long shrinkWaitMs() {
        return switch (onShrink) {
            case APPLY -> 0;
            case DELAY -> shrinkDelayMs;
            case KEEP -> Long.MAX_VALUE;
        };
    }

    /** Returns whether new topics get tiered storage, unless they are compacted. */
    public boolean createsTiered() {
        return "true".equals(overrides.get(REMOTE_STORAGE));
    }

    public static boolean isOfTiering(String key) {
        return key.startsWith("remote.") || key.startsWith("local.retention.");
    }

    /** Returns whether a config is synced from the source, unless it is overridden. */
    public boolean takes(String key) {
        return !isNeverSynced(key) && !excludes.contains(key);
    }

    /** Returns whether a config is excluded from the sync in every mirror. */
    public static boolean isNeverSynced(String key) {
        return NEVER.contains(key) || NEVER_PREFIXES.stream().anyMatch(key::startsWith);
    }

    /** Returns the desired configs of a mirror topic whose source has these configs. No other key is synced. */
    public Map<String, String> wanted(Map<String, String> source) {
        Map<String, String> wanted = new HashMap<>(source);
        wanted.keySet().removeIf(key -> !takes(key));
        wanted.putAll(overrides);
        if (createsTiered() && wanted.getOrDefault("cleanup.policy", "").contains("compact")) {
            // Kafka cannot tier a compacted topic.
            wanted.keySet().removeIf(ConfigSettings::isOfTiering);
        }
        return wanted;
    }

    static Set<String> keys(String text) {
        Set<String> keys = Arrays.stream(text.split(",", -1)).map(String::trim).collect(Collectors.toSet());
        if (!keys.stream().allMatch(key -> key.matches("[a-z0-9._-]+"))) {
            throw new IllegalArgumentException(
                    "'" + text + "'; accepted: keys of topic configs, comma-separated, such as segment.bytes");
        }
        return keys;
    }

    /** Returns whether an open topic gets its source's {@code min.insync.replicas}, which an exclusion or an override prevents. */
    public boolean raisesMinInSync() {
        String key = "min.insync.replicas";
        return !excludes.contains(key) && !overrides.containsKey(key);
    }
}
