// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.sync.configs;

import io.kmirrord.model.settings.ConfigSettings;
import io.kmirrord.model.settings.MirrorSettings;
import io.kmirrord.model.view.ConfigDrift;
import io.kmirrord.model.view.FormerMirror;
import io.kmirrord.model.view.RecordValue.ConfigSync;
import io.kmirrord.model.view.Skipped;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Input and decision of a round. Immutable; pure.
 *
 * @param plans by topic, of those that are synced and whose configs are known on both sides
 * @param situations from which the plans were made
 * @param skipped topics that were skipped, with reasons, in order
 */
record ConfigRound(
        ConfigFacts facts,
        Map<String, ConfigPlan> plans,
        Map<String, ConfigSituation> situations,
        List<Skipped> skipped) {
    ConfigRound {
        plans = Map.copyOf(plans);
        situations = Map.copyOf(situations);
        skipped = skipped.stream()
                .sorted(Comparator.comparing(Skipped::name).thenComparing(Skipped::reason))
                .toList();
    }

    /** Returns the records of topics whose remote storage now blocks them, or no longer does. They are written first. */
    static Map<String, ConfigSync> remoteStorage(
            ConfigFacts facts, Map<String, ConfigAnswer> here, boolean supported, long nowMs) {
        Map<String, ConfigSync> changed = new TreeMap<>();
        facts.topics().forEach((name, topic) -> {
            TopicConfigs configs = configs(here.get(name));
            ConfigSync memory = topic.memory();
            boolean remote = !supported && configs != null && configs.isTrue(ConfigSettings.REMOTE_STORAGE);
            if (configs != null && remote != memory.remoteStorage()) {
                changed.put(
                        name,
                        new ConfigSync(
                                memory.revision() + 1,
                                memory.set(),
                                memory.shrinks(),
                                remote,
                                nowMs,
                                memory.origins(),
                                new ConfigDrift(memory.drift().expected(), topic.removals())));
            }
        });
        return changed;
    }

    /** Topics whose configs on the source are needed. */
    static Set<String> requested(ConfigFacts facts, Map<String, ConfigAnswer> here) {
        Set<String> requested = new TreeSet<>();
        facts.topics().forEach((name, topic) -> {
            if (topic.followed() && !topic.memory().remoteStorage() && configs(here.get(name)) != null) {
                requested.add(name);
            }
        });
        return requested;
    }

    /** Returns the first records of the topics that existed before their start, and whose configs are known on both sides. */
    static Map<String, ConfigSync> adopted(
            ConfigFacts facts,
            ConfigSettings settings,
            Map<String, ConfigAnswer> here,
            Map<String, ConfigAnswer> source,
            Map<String, FormerMirror> former) {
        Map<String, ConfigSync> adopted = new TreeMap<>();
        facts.topics().forEach((name, topic) -> {
            TopicConfigs local = configs(here.get(name));
            TopicConfigs there = configs(source.get(name));
            if (topic.adoption() != null && local != null && there != null) {
                adopted.put(name, topic.adoption().memory(name, there, local, settings, former.get(name)));
            }
        });
        return adopted;
    }

    /** @param refused the values that the destination recently rejected, by topic and key */
    static ConfigRound of(
            ConfigFacts facts,
            MirrorSettings settings,
            Map<String, ConfigAnswer> here,
            Map<String, ConfigAnswer> source,
            Map<String, Map<String, RefusedValue>> refused,
            long nowMs) {
        Map<String, ConfigPlan> plans = new HashMap<>();
        List<Skipped> skipped = new ArrayList<>();
        Map<String, ConfigSituation> compared = new HashMap<>();
        facts.elsewhere().forEach((topic, mirror) -> skipped.add(ConfigNotes.elsewhere(topic, mirror)));
        new TreeMap<>(facts.topics()).forEach((name, topic) -> {
            ConfigRefusal unreadable = refusal(here.get(name));
            ConfigRefusal denied = refusal(source.get(name));
            TopicConfigs local = configs(here.get(name));
            TopicConfigs there = configs(source.get(name));
            // A topic that is missing in either cluster is reported by its partitions.
            if (unreadable != null && unreadable.kind() != ConfigRefusal.Kind.MISSING) {
                skipped.add(ConfigNotes.notReadable(name, unreadable));
            } else if (topic.memory().remoteStorage()) {
                skipped.add(ConfigNotes.remoteStorage(name));
            } else if (denied != null && denied.kind() != ConfigRefusal.Kind.MISSING) {
                skipped.add(ConfigNotes.notReadableThere(name, settings.topicNames(), denied));
            } else if (local != null && there != null) {
                ConfigSituation now = new ConfigSituation(
                        name,
                        there,
                        local,
                        settings.configs(),
                        settings.supportUncleanElection(),
                        topic.memory(),
                        topic.largeBatches(),
                        refused.getOrDefault(name, Map.of()),
                        nowMs);
                ConfigPlan plan = ConfigPlan.of(now);
                compared.put(name, now);
                plans.put(name, plan);
                skipped.addAll(plan.skipped());
            }
        });
        InheritedConfig.of(compared.values()).forEach(config -> skipped.add(ConfigNotes.inherited(config)));
        return new ConfigRound(facts, plans, compared, skipped);
    }

    /** Returns this round with the changes that the destination rejected. */
    ConfigRound with(List<Skipped> more) {
        List<Skipped> all = new ArrayList<>(skipped);
        all.addAll(more);
        return new ConfigRound(facts, plans, situations, all);
    }

    /** The topics that need a record or a change, in order. */
    List<String> due() {
        return plans.keySet().stream()
                .filter(name -> !plan(name).change().isEmpty()
                        || memory(name) != null
                        || !expected(name).equals(plan(name).memory().drift().expected()))
                .sorted()
                .toList();
    }

    ConfigPlan plan(String topic) {
        return Objects.requireNonNull(plans.get(topic));
    }

    /** Returns the record to write for a topic, or null. */
    @Nullable
    ConfigSync memory(String name) {
        ConfigFacts.Topic topic = facts.topics().get(name);
        ConfigSync memory = plan(name).memory();
        return topic == null || memory.equals(topic.memory()) ? null : memory;
    }

    /** Returns the configs expected of a topic from now on. */
    Map<String, String> expected(String topic) {
        ConfigSituation now = Objects.requireNonNull(situations.get(topic));
        return ExpectedConfigs.of(
                        now.source(),
                        now.here(),
                        now.settings(),
                        plan(topic).memory().origins())
                .values();
    }

    /**
     * Returns the values that this round has replaced because the expectation changed, by key.
     *
     * @param rejected the names of the items about changes that were not made
     */
    Map<String, String> replaced(String topic, Set<String> rejected) {
        ConfigSituation now = Objects.requireNonNull(situations.get(topic));
        Map<String, String> replaced = new HashMap<>();
        expected(topic).forEach((key, value) -> {
            if (plan(topic).change().concerns(key)
                    && !ConfigValues.same(value, now.memory().drift().expected().get(key))
                    && !rejected.contains(topic)
                    && !rejected.contains(topic + " " + key)) {
                replaced.put(key, String.valueOf(now.here().effective(key)));
            }
        });
        return replaced;
    }

    static @Nullable TopicConfigs configs(@Nullable ConfigAnswer answer) {
        return answer == null ? null : answer.configs();
    }

    private static @Nullable ConfigRefusal refusal(@Nullable ConfigAnswer answer) {
        return answer == null ? null : answer.refusal();
    }
}
