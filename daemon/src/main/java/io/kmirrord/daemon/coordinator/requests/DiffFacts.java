// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.requests;

import io.kmirrord.daemon.coordinator.job.MirrorFacts;
import io.kmirrord.daemon.coordinator.sync.PartitionMaps;
import io.kmirrord.daemon.coordinator.sync.PresentStates;
import io.kmirrord.daemon.coordinator.sync.configs.ConfigPlan;
import io.kmirrord.daemon.coordinator.sync.configs.ConfigSync;
import io.kmirrord.daemon.coordinator.sync.groups.GroupType;
import io.kmirrord.model.settings.MirrorSettings;
import io.kmirrord.model.view.RecordKey;
import io.kmirrord.model.view.RecordValue;
import io.kmirrord.model.view.StateView;
import io.kmirrord.model.view.StateView.DesiredTopic;
import io.kmirrord.statemachine.Desired;
import io.kmirrord.statemachine.StateName;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/**
 * Input of a comparison from the state topic, copied out of the view. Immutable.
 *
 * @param settings null if the mirror's settings cannot be used
 * @param states of the partitions of the mirror's topics, in their current generation
 * @param memories the configs that were synced for each topic in its current generation
 * @param configNotes reports of the last round about configs, by topic and key
 * @param groupNotes reports of the last round about groups, by group, and by group and partition
 */
record DiffFacts(
        MirrorFacts mirror,
        @Nullable MirrorSettings settings,
        Map<TopicPartition, StateName> states,
        Map<String, RecordValue.ConfigSync> memories,
        Map<String, String> configNotes,
        Map<String, String> groupNotes) {
    DiffFacts {
        states = PartitionMaps.copyOf(states);
        memories = Map.copyOf(memories);
        configNotes = Map.copyOf(configNotes);
        groupNotes = Map.copyOf(groupNotes);
    }

    /** Reads a view, on its thread; empty if the mirror does not exist. */
    static Optional<DiffFacts> read(StateView view, String mirror, long nowMs) {
        return MirrorFacts.read(view, mirror, nowMs).map(facts -> {
            Map<String, RecordValue.ConfigSync> memories = new HashMap<>();
            Map<RecordKey.ConfigSync, RecordValue.ConfigSync> all = view.configSyncs(mirror);
            facts.own().forEach((topic, desired) -> {
                RecordValue.ConfigSync memory = all.get(new RecordKey.ConfigSync(mirror, topic, desired.generation()));
                if (memory != null) {
                    memories.put(topic, memory);
                }
            });
            Map<String, RecordValue.SyncReport> reports = view.newestSyncReports(mirror);
            return new DiffFacts(
                    facts,
                    MirrorSettings.usable(facts.definition().config()).orElse(null),
                    PresentStates.of(view, mirror, facts.own()),
                    memories,
                    notes(reports.get(ConfigSync.SUBJECT)),
                    notes(reports.get(GroupType.CONSUMER.subject())));
        });
    }

    private static Map<String, String> notes(RecordValue.@Nullable SyncReport report) {
        Map<String, String> notes = new HashMap<>();
        if (report != null) {
            report.skipped().forEach(one -> notes.put(one.name(), one.reason() + ": " + one.text()));
        }
        return notes;
    }

    /** Returns the selected topics that should be mirror topics. */
    Set<String> mirrored(Predicate<String> meant) {
        Set<String> names = new TreeSet<>();
        mirror.own().forEach((name, desired) -> {
            if (desired.state() != Desired.STOPPED && meant.test(name)) {
                names.add(name);
            }
        });
        return names;
    }

    /** Returns the topics whose configs are currently synced. */
    Set<String> followed() {
        Set<String> names = new TreeSet<>();
        states.forEach((partition, state) -> {
            DesiredTopic desired = mirror.own().get(partition.topic());
            if (state == StateName.MIRRORING && desired != null && desired.state() == Desired.MIRRORING) {
                names.add(partition.topic());
            }
        });
        return names;
    }

    /** Returns the record of the configs that were synced for a topic. */
    RecordValue.ConfigSync memory(String topic) {
        return memories.getOrDefault(topic, ConfigPlan.NOTHING_TAKEN);
    }
}
