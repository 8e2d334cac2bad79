// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.sync.configs;

import io.kmirrord.model.assessment.SyncReason;
import io.kmirrord.model.settings.ConfigSettings;
import io.kmirrord.model.settings.StreamsTopics;
import io.kmirrord.model.view.ConfigDrift;
import io.kmirrord.model.view.ConfigOrigins;
import io.kmirrord.model.view.FormerMirror;
import io.kmirrord.model.view.RecordValue;
import io.kmirrord.model.view.Shrink;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Decides how the sync starts for a topic that existed before its start, as that of a former source does. Immutable; pure.
 *
 * @param previous the record of the topic's previous generation in this mirror, null if there is none
 * @param mirrorFollowsDefaults see {@link RetentionConfigs#areFollowedBy}
 */
record ConfigAdoption(RecordValue.@Nullable ConfigSync previous, boolean mirrorFollowsDefaults) {
    /** As the start of a delay: the longest one has elapsed. */
    static final long ALREADY_DUE = -(1L << 52);

    /**
     * Returns the first record of the generation.
     *
     * @param former null unless the source has mirrored the topic from this cluster
     */
    RecordValue.ConfigSync memory(
            String topic,
            TopicConfigs source,
            TopicConfigs here,
            ConfigSettings settings,
            @Nullable FormerMirror former) {
        ConfigOrigins.Reversal reversal = former == null
                ? null
                : new ConfigOrigins.Reversal(
                        sourceOwn(source, here, settings, former),
                        !StreamsTopics.isPurged(topic) && RetentionConfigs.deletesSooner(source, here),
                        former.declared());
        boolean follows = previous == null
                ? mirrorFollowsDefaults || (former != null && former.followsDefaults())
                : previous.origins().followsDefaults();
        Map<String, String> set = inheritedEarlier(source, here);
        Map<String, Shrink> shrinks = new HashMap<>();
        List<ConfigDrift.Removal> removals = new ArrayList<>(removals());
        Set<String> raised = former == null ? Set.of() : raised(source, here, settings, former);
        here.own().forEach((key, value) -> {
            if (raised.contains(key) || value.equals(RaisedRetention.SUSPENDED)) {
                set.put(key, value);
            }
        });
        String policy = ConfigValues.CLEANUP;
        if (raised.contains(policy)) {
            // During a delay, the old policy would remove records that the active cluster retains. It may have done so.
            shrinks.put(policy, new Shrink(source.own().get(policy), ALREADY_DUE));
            if (here.isDeleting() && !source.isDeleting()) {
                removals.add(new ConfigDrift.Removal(policy, String.valueOf(here.effective(policy)), false, 0));
            }
        }
        ConfigOrigins origins = new ConfigOrigins(
                follows,
                Map.of(),
                reversal,
                MinInSyncRules.adopted(
                        previous == null ? null : previous.origins().minInSync(), former));
        // Until the sync has decided, only the values on which both clusters agree are expected.
        ConfigDrift drift = new ConfigDrift(
                ExpectedConfigs.of(here, here, settings, origins)
                        .without(key -> settings.overrides().containsKey(key)
                                || !ConfigValues.same(here.effective(key), source.effective(key)))
                        .values(),
                removals);
        return new RecordValue.ConfigSync(0, set, shrinks, false, 0, origins, drift);
    }

    /** A new generation continues the log, so it lacks the same records as the previous one. */
    List<ConfigDrift.Removal> removals() {
        return previous == null ? List.of() : previous.drift().removals();
    }

    /** Returns whether a config makes the destination retain or accept less than the source. */
    static boolean fallsShort(String key, TopicConfigs source, TopicConfigs here, ConfigSettings settings) {
        return shortfalls(source, here, settings).anyMatch(harm -> harm.key().equals(key));
    }

    /** A policy under which this topic retains everything is not a shortfall: replacing it would only remove history. */
    private static Stream<ExpectedConfigs.Harm> shortfalls(
            TopicConfigs source, TopicConfigs here, ConfigSettings settings) {
        return ExpectedConfigs.of(source, here, settings, ConfigOrigins.NONE).harms(here).stream()
                .filter(harm -> !harm.key().equals(ConfigValues.CLEANUP) || harm.reason() == SyncReason.RETAINS_LESS);
    }

    /** Returns the keys that were set or removed on the active cluster after the failover, and in which this topic falls short. */
    static Set<String> raised(TopicConfigs source, TopicConfigs here, ConfigSettings settings, FormerMirror former) {
        return shortfalls(source, here, settings)
                .map(ExpectedConfigs.Harm::key)
                .filter(key -> !settings.overrides().containsKey(key))
                .filter(key -> source.own().containsKey(key)
                        ? !ConfigValues.same(
                                source.own().get(key), former.ownConfigs().get(key))
                        : former.synced().containsKey(key) && here.own().containsKey(key))
                .collect(Collectors.toSet());
    }

    /**
     * The other configs of the source are synced, because they were changed while it was the active cluster. A change that only retains
     * less is never synced from a reversal: it would delete this cluster's history (I15).
     */
    private static Map<String, String> sourceOwn(
            TopicConfigs source, TopicConfigs here, ConfigSettings settings, FormerMirror former) {
        Map<String, String> own = new HashMap<>();
        Set<String> raised = raised(source, here, settings, former);
        source.own().forEach((key, value) -> {
            String effective = here.effective(key);
            boolean foreign = ConfigValues.same(value, former.ownConfigs().get(key))
                    || ConfigValues.same(value, effective)
                    || ConfigValues.shrinks(key, effective, value, source.effective(ConfigValues.CLEANUP));
            if (foreign
                    && !raised.contains(key)
                    && !RaisedRetention.SUSPENDED.equals(effective)
                    && settings.takes(key)
                    && !ConfigValues.same(value, here.own().get(key))) {
                own.put(key, value);
            }
        });
        return own;
    }

    /** Defaults of the source that the previous generation set on the topic stay under sync. */
    private Map<String, String> inheritedEarlier(TopicConfigs source, TopicConfigs here) {
        Map<String, String> set = new HashMap<>(previous == null ? Map.of() : previous.set());
        set.entrySet()
                .removeIf(config -> source.own().containsKey(config.getKey())
                        || !(RetentionConfigs.KEYS.contains(config.getKey())
                                || TimestampConfigs.KEYS.contains(config.getKey()))
                        || !ConfigValues.same(config.getValue(), here.own().get(config.getKey()))
                        || !ConfigValues.same(config.getValue(), source.effective(config.getKey())));
        return set;
    }
}
