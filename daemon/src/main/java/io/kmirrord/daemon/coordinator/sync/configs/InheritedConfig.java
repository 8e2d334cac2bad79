// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.sync.configs;

import io.kmirrord.model.settings.ConfigSettings;
import io.kmirrord.model.settings.NameList;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * A topic config that both clusters leave to broker defaults, where the destination's default retains or accepts less than the source's.
 * These are the defaults that {@link RetentionConfigs} does not apply, so they have to be reported. Immutable.
 *
 * @param there the effective value on the source
 * @param here the effective value on the destination
 * @param topics in order, at least one
 */
public record InheritedConfig(String key, String there, String here, List<String> topics) {
    /** The maximum number of topics that are named. */
    private static final int SHOWN = 5;

    private static final Comparator<InheritedConfig> ORDER = Comparator.comparing(InheritedConfig::key)
            .thenComparing(InheritedConfig::there)
            .thenComparing(InheritedConfig::here);

    public InheritedConfig {
        topics = List.copyOf(topics);
    }

    /** Finds all such differences, in order, with one entry for all topics that share a difference. Pure. */
    public static List<InheritedConfig> of(Collection<ConfigSituation> situations) {
        Map<InheritedConfig, List<String>> found = new TreeMap<>(ORDER);
        situations.stream()
                .sorted(Comparator.comparing(ConfigSituation::topic))
                .forEach(now -> ConfigValues.INHERITED.stream()
                        .filter(key -> isLess(now.source(), now.here(), now.settings(), key))
                        .filter(key -> !ConfigPlan.of(now).change().set().containsKey(key))
                        .forEach(key -> found.computeIfAbsent(
                                        new InheritedConfig(
                                                key,
                                                now.source().inherited().getOrDefault(key, ""),
                                                now.here().inherited().getOrDefault(key, ""),
                                                List.of()),
                                        same -> new ArrayList<>())
                                .add(now.topic())));
        return found.entrySet().stream()
                .map(entry -> new InheritedConfig(
                        entry.getKey().key(),
                        entry.getKey().there(),
                        entry.getKey().here(),
                        entry.getValue()))
                .toList();
    }

    /** Compares inherited values only. A topic's own config is synced or reported by {@link DriftWatch}; an excluded one may differ. */
    private static boolean isLess(TopicConfigs source, TopicConfigs here, ConfigSettings settings, String key) {
        return settings.takes(key)
                && !settings.overrides().containsKey(key)
                && !source.own().containsKey(key)
                && !here.own().containsKey(key)
                && ConfigValues.isLess(
                        key,
                        source.inherited().get(key),
                        here.inherited().get(key),
                        here.effective(ConfigValues.CLEANUP));
    }

    /** Lists the topics, such as {@code orders, pay}; if there are many, the first ones and the number of the rest. */
    public String names() {
        return NameList.first(topics, SHOWN).text();
    }

    /** Returns the effect of the difference, for operators. */
    public String consequence() {
        return key.equals(ConfigValues.MAX_BYTES)
                ? "the destination would reject larger records after a failover"
                : "the destination retains less data than the source";
    }

    /** Returns the remedy, for operators. */
    public String whatToDo() {
        return "set topic.config." + key + "=" + there
                + " on the mirror for all of its topics, or set the config on these destination topics (the sync"
                + " keeps it); to accept the difference, add " + key
                + " to topic.properties.exclude";
    }
}
