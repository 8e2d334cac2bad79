// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.sync.diff;

import io.kmirrord.daemon.coordinator.sync.configs.ConfigSituation;
import io.kmirrord.daemon.coordinator.sync.configs.ConfigValues;
import io.kmirrord.daemon.coordinator.sync.configs.ExpectedConfigs;
import io.kmirrord.daemon.coordinator.sync.configs.ReplicaViews;
import io.kmirrord.daemon.coordinator.sync.configs.TopicConfigs;
import io.kmirrord.model.diff.Difference;
import io.kmirrord.model.diff.Subject;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Finds the configs of a topic that only some destination brokers apply. Pure. */
public final class ReplicaComparison {
    private ReplicaComparison() {}

    /**
     * Adds those configs to the differences that one broker showed, and replaces the differences in the same keys.
     *
     * @param now has the configs of that broker, which need not have a replica
     */
    public static List<Difference> with(List<Difference> found, ConfigSituation now, ReplicaViews replicas) {
        Map<String, Difference> partial = new TreeMap<>();
        for (TopicConfigs view : replicas.views()) {
            for (String key : view.own().keySet()) {
                if (replicas.disagreeOn(key) || !now.here().own().containsKey(key)) {
                    partial.put(
                            key,
                            difference(
                                    now,
                                    replicas,
                                    key,
                                    view,
                                    "probably kept from a deleted topic of the same name."
                                            + " If it remains, set the config with kafka-configs.sh, and then delete it"));
                }
            }
        }
        for (TopicConfigs view : replicas.views()) {
            ExpectedConfigs expected = ExpectedConfigs.of(
                    now.source(), view, now.settings(), now.memory().origins());
            for (ExpectedConfigs.Harm harm : expected.harms(view)) {
                if (!view.own().containsKey(harm.key()) && !isShared(now, replicas, harm)) {
                    partial.putIfAbsent(
                            harm.key(),
                            difference(
                                    now,
                                    replicas,
                                    harm.key(),
                                    view,
                                    "a broker default (" + harm.reason()
                                            + "). Correct the default, or set the config on the topic"));
                }
            }
        }
        Set<String> names = partial.values().stream().map(Difference::name).collect(Collectors.toSet());
        List<Difference> all = new ArrayList<>(found);
        all.removeIf(difference -> names.contains(difference.name()));
        all.addAll(partial.values());
        return all;
    }

    private static boolean isShared(ConfigSituation now, ReplicaViews replicas, ExpectedConfigs.Harm harm) {
        return ConfigValues.same(harm.value(), now.here().effective(harm.key()))
                && replicas.where(view -> !ConfigValues.same(harm.value(), view.effective(harm.key())))
                        .isEmpty();
    }

    private static Difference difference(
            ConfigSituation now, ReplicaViews replicas, String key, TopicConfigs view, String cause) {
        String value = view.effective(key);
        Set<Integer> brokers = replicas.where(other -> ConfigValues.same(value, other.effective(key)));
        return Difference.of(
                Subject.CONFIGS,
                now.topic() + " " + key,
                now.source().effective(key),
                value,
                brokers.stream()
                        .map(broker -> "broker " + broker)
                        .collect(Collectors.joining(", ", "only on ", ": " + cause)),
                false);
    }
}
