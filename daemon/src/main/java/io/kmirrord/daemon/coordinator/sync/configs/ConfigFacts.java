// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.sync.configs;

import io.kmirrord.daemon.coordinator.sync.PresentStates;
import io.kmirrord.daemon.coordinator.sync.SyncReports;
import io.kmirrord.model.assessment.SyncReason;
import io.kmirrord.model.settings.MirrorSettings;
import io.kmirrord.model.verify.VerifyPass;
import io.kmirrord.model.view.ConfigDrift;
import io.kmirrord.model.view.RecordKey;
import io.kmirrord.model.view.RecordValue;
import io.kmirrord.model.view.Skipped;
import io.kmirrord.model.view.StateView;
import io.kmirrord.model.view.StateView.DesiredTopic;
import io.kmirrord.statemachine.Desired;
import io.kmirrord.statemachine.StateName;
import io.kmirrord.statemachine.decision.Failure;
import io.kmirrord.statemachine.decision.FailureCode;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Input of a mirror's config sync from the state topic, copied out of the view. Immutable.
 *
 * @param settings null if the mirror's settings cannot be used
 * @param topics the mirror's desired topics, by name, except those that another mirror now owns
 * @param elsewhere the names of the other mirrors that now own some of this mirror's desired topics, by topic
 * @param outdated keys of other generations, which are no longer needed
 * @param reports about configs, one from each daemon that ever coordinated the mirror
 * @param driftReports the same for the {@link DriftWatch}
 */
record ConfigFacts(
        @Nullable MirrorSettings settings,
        Map<String, Topic> topics,
        Map<String, String> elsewhere,
        List<RecordKey> outdated,
        Map<RecordKey.SyncReport, RecordValue.SyncReport> reports,
        Map<RecordKey.SyncReport, RecordValue.SyncReport> driftReports) {
    static final ConfigFacts NONE = new ConfigFacts(null, Map.of(), Map.of(), List.of(), Map.of(), Map.of());

    ConfigFacts {
        topics = Map.copyOf(topics);
        elsewhere = Map.copyOf(elsewhere);
        outdated = List.copyOf(outdated);
        reports = Map.copyOf(reports);
        driftReports = Map.copyOf(driftReports);
    }

    /**
     * A topic.
     *
     * @param followed its desired state is MIRRORING and some partition is in that state: false while it is PAUSED, or while all partitions
     *     are FAILED, as when the source has another topic of that name
     * @param largeBatches a partition is FAILED because a batch is larger than a segment on the destination
     * @param adoption null once the generation has a record
     * @param verified the last verification of each partition; empty unless all have one and the topic has removals
     */
    record Topic(
            UUID id,
            long generation,
            boolean followed,
            boolean largeBatches,
            RecordValue.ConfigSync memory,
            @Nullable ConfigAdoption adoption,
            List<VerifyPass> verified) {
        Topic with(RecordValue.ConfigSync other) {
            return new Topic(id, generation, followed, largeBatches, other, null, verified);
        }

        List<ConfigDrift.Removal> removals() {
            return adoption == null ? memory.drift().removals() : adoption.removals();
        }

        boolean isDisproved(ConfigDrift.Removal removal) {
            return !verified.isEmpty() && verified.stream().allMatch(pass -> TopicDrift.disproves(pass, removal));
        }
    }

    /** Returns these facts with the records written since. */
    ConfigFacts with(Map<String, RecordValue.ConfigSync> recorded) {
        Map<String, Topic> now = new HashMap<>(topics);
        recorded.forEach((name, memory) -> now.computeIfPresent(name, (same, topic) -> topic.with(memory)));
        return new ConfigFacts(settings, now, elsewhere, outdated, reports, driftReports);
    }

    /** Returns the keys whose broker defaults the sync reports, once for all topics. */
    Set<String> reportedDefaults() {
        return reports.values().stream()
                .flatMap(report -> report.skipped().stream())
                .filter(item -> item.reason().equals(SyncReason.INHERITED_LESS.name()))
                .map(Skipped::name)
                .collect(Collectors.toSet());
    }

    /** Returns whether a topic is still to be synced as before. */
    boolean stillFollows(String name, @Nullable Topic before) {
        Topic topic = topics.get(name);
        return topic != null && before != null && topic.followed() && topic.generation() == before.generation();
    }

    /** Reads a view, on its thread; empty if the mirror does not exist. */
    static Optional<ConfigFacts> read(StateView view, String mirror) {
        return view.mirror(mirror).map(definition -> {
            Map<String, DesiredTopic> desiredStates = view.topics(mirror);
            Map<String, Other> others = elsewhere(view, mirror);
            Map<String, String> elsewhere = new TreeMap<>();
            Set<String> mirroring = new HashSet<>();
            Set<String> largeBatches = new HashSet<>();
            Map<String, Integer> partitions = new HashMap<>();
            PresentStates.recorded(view, mirror, desiredStates).forEach((partition, recorded) -> {
                partitions.merge(partition.topic(), partition.partition() + 1, Math::max);
                Failure failure = recorded.failure();
                if (recorded.state() == StateName.MIRRORING) {
                    mirroring.add(partition.topic());
                } else if (failure != null && failure.code() == FailureCode.RECORD_TOO_LARGE) {
                    largeBatches.add(partition.topic());
                }
            });
            mirroring.addAll(largeBatches);
            Map<RecordKey.ConfigSync, RecordValue.ConfigSync> memories = view.configSyncs(mirror);
            Map<String, RecordValue.ConfigSync> newest = newest(memories);
            boolean followsDefaults = RetentionConfigs.areFollowedBy(view, mirror);
            Map<String, Topic> topics = new TreeMap<>();
            desiredStates.forEach((name, desired) -> {
                UUID id = desired.topicId();
                long generation = desired.generation();
                if (id == null || desired.state() == Desired.STOPPED) {
                    return;
                }
                Other other = others.get(name);
                if (other != null && other.generation() >= generation) {
                    elsewhere.put(name, other.mirror());
                } else {
                    RecordValue.ConfigSync memory = memories.get(new RecordKey.ConfigSync(mirror, name, generation));
                    topics.put(
                            name,
                            new Topic(
                                    id,
                                    generation,
                                    desired.state() == Desired.MIRRORING && mirroring.contains(name),
                                    largeBatches.contains(name),
                                    memory == null ? ConfigPlan.NOTHING_TAKEN : memory,
                                    memory == null ? new ConfigAdoption(newest.get(name), followsDefaults) : null,
                                    memory == null || memory.drift().removals().isEmpty()
                                            ? List.of()
                                            : verified(view, desired, id, partitions.getOrDefault(name, 0))));
                }
            });
            return new ConfigFacts(
                    MirrorSettings.usable(definition.config()).orElse(null),
                    topics,
                    elsewhere,
                    outdated(memories.keySet(), desiredStates),
                    SyncReports.of(view, mirror, ConfigSync.SUBJECT),
                    SyncReports.of(view, mirror, DriftWatch.SUBJECT));
        });
    }

    private static List<VerifyPass> verified(StateView view, DesiredTopic desired, UUID id, int partitions) {
        List<VerifyPass> passes = new ArrayList<>();
        for (int partition = 0; partition < partitions; partition++) {
            view.get(new RecordKey.Verification(desired.mirror(), id, partition))
                    .map(stored -> ((RecordValue.Verification) stored).last())
                    .filter(pass -> pass.generation() == desired.generation())
                    .ifPresent(passes::add);
        }
        return passes.size() == partitions ? passes : List.of();
    }

    private static Map<String, RecordValue.ConfigSync> newest(
            Map<RecordKey.ConfigSync, RecordValue.ConfigSync> memories) {
        Map<String, RecordValue.ConfigSync> newest = new HashMap<>();
        memories.entrySet().stream()
                .sorted(Comparator.comparingLong(entry -> entry.getKey().generation()))
                .forEach(entry -> newest.put(entry.getKey().topic(), entry.getValue()));
        return newest;
    }

    /** The record of an earlier generation is needed until the current one has its own. */
    private static List<RecordKey> outdated(Set<RecordKey.ConfigSync> keys, Map<String, DesiredTopic> desiredStates) {
        List<RecordKey> outdated = new ArrayList<>();
        for (RecordKey.ConfigSync key : keys) {
            DesiredTopic desired = desiredStates.get(key.topic());
            if (desired == null
                    || (desired.generation() != key.generation()
                            && keys.contains(
                                    new RecordKey.ConfigSync(key.mirror(), key.topic(), desired.generation())))) {
                outdated.add(key);
            }
        }
        return outdated;
    }

    /** Another mirror that has a topic. */
    private record Other(String mirror, long generation) {
        Other newer(Other than) {
            return generation >= than.generation() ? this : than;
        }
    }

    /** Returns the topics that another mirror owns, according to the newest desired state. */
    private static Map<String, Other> elsewhere(StateView view, String mirror) {
        Map<String, Other> taken = new HashMap<>();
        view.mirrors().stream()
                .filter(other -> !other.equals(mirror))
                .sorted()
                .forEach(other -> view.topics(other).forEach((topic, desired) -> {
                    if (desired.state() != Desired.STOPPED) {
                        taken.merge(topic, new Other(other, desired.generation()), Other::newer);
                    }
                }));
        return taken;
    }
}
