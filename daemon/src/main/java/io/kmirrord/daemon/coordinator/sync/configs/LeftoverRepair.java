// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.sync.configs;

import io.kmirrord.daemon.coordinator.sync.MirrorState;
import io.kmirrord.model.settings.ConfigSettings;
import io.kmirrord.model.view.RecordValue;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Removes {@link LeftoverConfigs} from mirror topics. The controller does not know them and ignores their deletion, so each is first set
 * to its default. Confined to one thread; blocks.
 */
record LeftoverRepair(
        MirrorState state,
        ClusterConfigs destination,
        Function<Set<String>, Map<String, ReplicaViews>> replicas,
        ReplicaDrift drift,
        ConfigWrites writes) {
    private static final Logger LOG = LoggerFactory.getLogger(LeftoverRepair.class);

    /** Returns whether any topic was changed. */
    boolean run(DriftWatch.Checked checked, ConfigSettings settings) {
        ConfigFacts facts = checked.facts();
        Set<String> suspects = suspects(checked);
        if (suspects.isEmpty()) {
            return false;
        }
        Map<String, ConfigChange> defaults = new TreeMap<>();
        replicas.apply(suspects)
                .forEach((name, views) -> defaults.put(
                        name, new ConfigChange(ReplicaDrift.removable(topic(facts, name), views, settings), Set.of())));
        defaults.values().removeIf(ConfigChange::isEmpty);
        writes.removeOthers(facts, defaults);

        // Recorded as synced, so that the next round deletes the overrides if this one ends after setting them.
        Map<String, RecordValue.ConfigSync> memories = new HashMap<>();
        defaults.forEach((name, change) ->
                memories.put(name, with(topic(facts, name).memory(), change.set())));
        writes.record(facts, memories);
        alter(defaults);
        Map<String, ConfigChange> deletions = new TreeMap<>();
        defaults.forEach((name, change) ->
                deletions.put(name, new ConfigChange(Map.of(), change.set().keySet())));
        alter(deletions);
        deletions.forEach((name, change) -> {
            drift.repaired(name, change.removed());
            LOG.warn(
                    "mirror {}: topic {}: removed {}, which brokers had kept from a deleted topic of the same name",
                    state.mirror(),
                    name,
                    change.removed());
        });
        return !memories.isEmpty();
    }

    private Set<String> suspects(DriftWatch.Checked checked) {
        Set<String> known = drift.withLeftovers();
        Set<String> suspects = new HashSet<>();
        checked.facts().topics().forEach((name, topic) -> {
            TopicConfigs watched = ConfigRound.configs(checked.here().get(name));
            if (topic.followed()
                    && topic.adoption() == null
                    && (known.contains(name) || (watched != null && LeftoverConfigs.blocksWrites(watched)))) {
                suspects.add(name);
            }
        });
        return suspects;
    }

    private static ConfigFacts.Topic topic(ConfigFacts facts, String name) {
        return Objects.requireNonNull(facts.topics().get(name));
    }

    private RecordValue.ConfigSync with(RecordValue.ConfigSync memory, Map<String, String> configs) {
        Map<String, String> set = new HashMap<>(memory.set());
        set.putAll(configs);
        return new RecordValue.ConfigSync(
                memory.revision() + 1,
                set,
                memory.shrinks(),
                memory.remoteStorage(),
                state.nowMs(),
                memory.origins(),
                memory.drift());
    }

    /** Removes the rejected changes from the map. The next round retries them. */
    private void alter(Map<String, ConfigChange> changes) {
        destination.alter(changes).forEach((name, rejection) -> {
            changes.remove(name);
            LOG.warn(
                    "mirror {}: topic {}: cannot remove the configs of a deleted topic of the same name: {}",
                    state.mirror(),
                    name,
                    rejection.text());
        });
    }
}
