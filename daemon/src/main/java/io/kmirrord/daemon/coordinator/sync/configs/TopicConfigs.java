// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.sync.configs;

import java.lang.ref.WeakReference;
import java.util.Map;
import java.util.WeakHashMap;
import org.apache.kafka.common.config.TopicConfig;
import org.jspecify.annotations.Nullable;

/**
 * Configs of a topic in one cluster. Immutable.
 *
 * @param own set on the topic itself
 * @param inherited the default that applies if the topic sets no value, for every key that the cluster knows; empty for a value that it
 *     does not report
 */
public record TopicConfigs(Map<String, String> own, Map<String, String> inherited) {
    /** Nearly all topics of a cluster have the same defaults, and a copy for each would take 5 KB. */
    private static final Map<Map<String, String>, WeakReference<Map<String, String>>> DEFAULTS = new WeakHashMap<>();

    public TopicConfigs {
        own = Map.copyOf(own);
        inherited = shared(inherited);
    }

    private static synchronized Map<String, String> shared(Map<String, String> defaults) {
        WeakReference<Map<String, String>> known = DEFAULTS.get(defaults);
        Map<String, String> shared = known == null ? null : known.get();
        if (shared == null) {
            shared = Map.copyOf(defaults);
            DEFAULTS.put(shared, new WeakReference<>(shared));
        }
        return shared;
    }

    /** Returns whether a topic of the cluster can have this key. */
    public boolean knows(String key) {
        return inherited.containsKey(key);
    }

    /** Returns the effective value, null for a key that the cluster does not know. */
    public @Nullable String effective(String key) {
        String value = own.get(key);
        return value == null ? inherited.get(key) : value;
    }

    /** Returns whether the log cleaner removes superseded records. */
    public boolean isCompacted() {
        String policy = effective(TopicConfig.CLEANUP_POLICY_CONFIG);
        return policy != null && policy.contains(TopicConfig.CLEANUP_POLICY_COMPACT);
    }

    /** Returns whether retention by time or size applies. */
    public boolean isDeleting() {
        String policy = effective(TopicConfig.CLEANUP_POLICY_CONFIG);
        return policy != null && policy.contains(TopicConfig.CLEANUP_POLICY_DELETE);
    }

    /** Returns whether a boolean config is true. */
    public boolean isTrue(String key) {
        return Boolean.parseBoolean(effective(key));
    }
}
