// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.sync.diff;

import io.kmirrord.daemon.coordinator.sync.configs.ConfigPlan;
import io.kmirrord.daemon.coordinator.sync.configs.ConfigSituation;
import io.kmirrord.daemon.coordinator.sync.configs.ConfigValues;
import io.kmirrord.daemon.coordinator.sync.configs.ExpectedConfigs;
import io.kmirrord.daemon.coordinator.sync.configs.InheritedConfig;
import io.kmirrord.daemon.coordinator.sync.configs.MinInSyncRules;
import io.kmirrord.daemon.coordinator.sync.configs.TimestampConfigs;
import io.kmirrord.model.assessment.SyncReason;
import io.kmirrord.model.diff.Difference;
import io.kmirrord.model.diff.Subject;
import io.kmirrord.model.view.ConfigOrigins;
import io.kmirrord.model.view.Skipped;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * Compares topic-level configs, using the sync's plan to determine which differences are intended. Also compares the broker defaults of
 * topics without such configs, where the destination retains or accepts less. Pure.
 */
public final class ConfigComparison {
    private static final Set<SyncReason> INTENDED =
            EnumSet.of(SyncReason.SHRINK_DELAYED, SyncReason.SHRINK_KEPT, SyncReason.LARGE_BATCHES);

    private ConfigComparison() {}

    /** Report on a key. */
    private record Note(String text, boolean intended) {}

    /**
     * Compares one topic's configs.
     *
     * @param now the input from which a sync round would plan the topic
     * @param followed whether rounds currently sync the topic
     * @param reported reports of the last round on keys, by topic and key as {@link Skipped#name} has them
     */
    public static List<Difference> of(ConfigSituation now, boolean followed, Map<String, String> reported) {
        Map<String, String> there = now.source().own();
        Map<String, String> own = now.here().own();
        SortedSet<String> keys = new TreeSet<>(there.keySet());
        keys.addAll(own.keySet());
        keys.removeIf(key -> ConfigValues.same(there.get(key), own.get(key)));
        ConfigPlan plan = ConfigPlan.of(now);
        // A config that was set to the source's default has the same value on both sides.
        keys.removeIf(key -> !there.containsKey(key)
                && !now.settings().overrides().containsKey(key)
                && (TimestampConfigs.KEYS.contains(key)
                        || ConfigValues.same(now.source().effective(key), own.get(key)))
                && !plan.change().removed().contains(key)
                && ConfigValues.same(plan.memory().set().get(key), own.get(key)));
        // A default of the source that the sync has not set yet, or that the destination rejects.
        Map<String, String> shown = new HashMap<>(there);
        plan.change().set().forEach((key, value) -> {
            if (!own.containsKey(key)
                    && !now.settings().overrides().containsKey(key)
                    && (TimestampConfigs.KEYS.contains(key)
                            || ConfigValues.same(now.source().effective(key), value))) {
                keys.add(key);
                shown.putIfAbsent(key, value);
            }
        });
        if (keys.isEmpty()) {
            return List.of();
        }
        List<Difference> found = new ArrayList<>();
        List<ExpectedConfigs.Harm> harms = ExpectedConfigs.of(
                        now.source(), now.here(), now.settings(), plan.memory().origins())
                .harms(now.here());
        for (String key : keys) {
            String name = now.topic() + " " + key;
            Note note = note(now, plan, followed, key, Optional.ofNullable(reported.get(name)));
            for (ExpectedConfigs.Harm harm : harms) {
                if (harm.key().equals(key)) {
                    note = new Note(note.text() + " (" + harm.reason() + ")", false);
                    break;
                }
            }
            found.add(Difference.of(Subject.CONFIGS, name, shown.get(key), own.get(key), note.text(), note.intended()));
        }
        return Collections.unmodifiableList(found);
    }

    /** Compares the defaults that topics inherit, with one difference for all topics that share it. */
    public static List<Difference> inherited(Collection<ConfigSituation> situations) {
        return InheritedConfig.of(situations).stream()
                .map(config -> Difference.of(
                        Subject.CONFIGS,
                        config.names() + " " + config.key(),
                        config.there(),
                        config.here(),
                        SyncReason.INHERITED_LESS + ": " + config.consequence() + "; " + config.whatToDo(),
                        false))
                .toList();
    }

    private static Note note(
            ConfigSituation now, ConfigPlan plan, boolean followed, String key, Optional<String> reported) {
        String override = now.settings().overrides().get(key);
        if (override != null && ConfigValues.same(override, now.here().own().get(key))) {
            return new Note("topic.config." + key + " of the mirror", true);
        }
        boolean changes =
                plan.change().set().containsKey(key) || plan.change().removed().contains(key);
        Optional<Skipped> skipped = plan.skipped().stream()
                .filter(one -> one.name().equals(now.topic() + " " + key))
                .findFirst();
        if (skipped.isPresent()) {
            return new Note(
                    skipped.get().reason() + ": " + skipped.get().text(),
                    INTENDED.stream()
                            .anyMatch(
                                    reason -> reason.name().equals(skipped.get().reason())));
        }
        if (changes) {
            return new Note(
                    reported.orElse(
                            followed
                                    ? "the next sync applies the source's value"
                                    : "not synced while no partition of the topic is MIRRORING"),
                    false);
        }
        ConfigOrigins origins = plan.memory().origins();
        if (ExpectedConfigs.isDeclaredForSource(key, now.source(), origins)) {
            return new Note("topic.config." + key + " of the mirror that was reversed", true);
        }
        if (!now.settings().takes(key)) {
            return new Note(
                    now.settings().excludes().contains(key)
                            ? "not synced: topic.properties.exclude"
                            : key.equals(MinInSyncRules.KEY)
                                    ? "follows the source only after a move"
                                    : "never synced from a source",
                    true);
        }
        if (ConfigValues.same(now.source().effective(key), now.here().effective(key))) {
            return new Note("the same value is in effect on both clusters", true);
        }
        ConfigOrigins.Reversal reversal = origins.reversal();
        String cause = reversal != null && reversal.sourceOwn().containsKey(key)
                ? "each cluster keeps its own value since the mirror was reversed"
                : "set only on the destination";
        return new Note(
                cause
                        + "; topic.properties.exclude declares it, but stops syncing the key for every topic of the mirror",
                false);
    }
}
