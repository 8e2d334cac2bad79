// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.fake;

import io.kmirrord.daemon.coordinator.sync.configs.ClusterConfigs;
import io.kmirrord.daemon.coordinator.sync.configs.ConfigAnswer;
import io.kmirrord.daemon.coordinator.sync.configs.ConfigChange;
import io.kmirrord.daemon.coordinator.sync.configs.ConfigRefusal;
import io.kmirrord.daemon.coordinator.sync.configs.TopicConfigs;
import io.kmirrord.daemon.threads.Calls;
import io.kmirrord.testkit.process.Observations;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Topic configs of a cluster in memory. A topic without an entry has no configs of its own. Thread-safe by one lock. */
public final class FakeConfigs implements ClusterConfigs {
    /** The configs that the cluster supports, with the defaults that apply unless a topic overrides them. */
    public static final Map<String, String> INHERITED = Map.ofEntries(
            Map.entry("retention.ms", "604800000"),
            Map.entry("retention.bytes", "-1"),
            Map.entry("cleanup.policy", "delete"),
            Map.entry("min.compaction.lag.ms", "0"),
            Map.entry("max.compaction.lag.ms", "9223372036854775807"),
            Map.entry("delete.retention.ms", "86400000"),
            Map.entry("min.cleanable.dirty.ratio", "0.5"),
            Map.entry("max.message.bytes", "1048588"),
            Map.entry("segment.bytes", "1073741824"),
            Map.entry("segment.ms", "604800000"),
            Map.entry("flush.ms", "9223372036854775807"),
            Map.entry("min.insync.replicas", "1"),
            Map.entry("unclean.leader.election.enable", "false"),
            Map.entry("remote.storage.enable", "false"));

    private final Map<String, Map<String, String>> own = new TreeMap<>();
    private final Map<String, ConfigRefusal> refusals = new HashMap<>();
    private final Map<String, ConfigRefusal> refusedChanges = new HashMap<>();
    private final Map<String, String> refusedKeys = new HashMap<>();
    private final List<Map<String, ConfigChange>> altered = new ArrayList<>();
    private final Map<String, String> inherited = new HashMap<>(INHERITED);
    private @Nullable RuntimeException failure;

    /** Sets a config, as an operator does; null removes it. */
    public synchronized void set(String topic, String key, @Nullable String value) {
        Map<String, String> configs = own.computeIfAbsent(topic, name -> new TreeMap<>());
        if (value == null) {
            configs.remove(key);
        } else {
            configs.put(key, value);
        }
    }

    /** Sets the default that applies unless a topic overrides it, like a broker config. */
    public synchronized void inherit(String key, String value) {
        inherited.put(key, value);
    }

    /** Returns a topic's overrides. */
    public synchronized Map<String, String> own(String topic) {
        return Observations.saw("configs of " + topic, Map.copyOf(own.getOrDefault(topic, Map.of())));
    }

    /** Rejects further requests to describe a topic's configs; null accepts them again. */
    public synchronized void refuse(String topic, @Nullable ConfigRefusal refusal) {
        if (refusal == null) {
            refusals.remove(topic);
        } else {
            refusals.put(topic, refusal);
        }
    }

    /** Rejects further changes of a topic's configs. */
    public synchronized void refuseChanges(String topic, ConfigRefusal refusal) {
        refusedChanges.put(topic, refusal);
    }

    /** Rejects any change that sets a key. */
    public synchronized void refuseKey(String key, String text) {
        refusedKeys.put(key, text);
    }

    /** Sets the exception that every request fails with; null for none. */
    public synchronized void fail(@Nullable RuntimeException reason) {
        failure = reason;
    }

    /** The requests for changes so far, in order. */
    public synchronized List<Map<String, ConfigChange>> altered() {
        return List.copyOf(altered);
    }

    @Override
    public synchronized Map<String, ConfigAnswer> read(Set<String> topics) {
        if (failure != null) {
            throw Calls.failure("a request", failure);
        }
        Map<String, ConfigAnswer> answers = new HashMap<>();
        for (String topic : topics) {
            ConfigRefusal refusal = refusals.get(topic);
            answers.put(
                    topic,
                    refusal == null
                            ? new ConfigAnswer(new TopicConfigs(own(topic), inherited), null)
                            : new ConfigAnswer(null, refusal));
        }
        return answers;
    }

    @Override
    public synchronized Map<String, ConfigRefusal> alter(Map<String, ConfigChange> changes) {
        altered.add(Map.copyOf(changes));
        Map<String, ConfigRefusal> refused = new HashMap<>();
        changes.forEach((topic, change) -> {
            ConfigRefusal refusal = refusedChanges.get(topic);
            String bad = change.set().keySet().stream()
                    .filter(refusedKeys::containsKey)
                    .findFirst()
                    .orElse(null);
            if (refusal != null) {
                refused.put(topic, refusal);
            } else if (bad != null) {
                refused.put(topic, new ConfigRefusal(ConfigRefusal.Kind.INVALID, refusedKeys.getOrDefault(bad, "bad")));
            } else {
                change.set().forEach((key, value) -> set(topic, key, value));
                change.removed().forEach(key -> set(topic, key, null));
            }
        });
        return refused;
    }
}
