// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.sync.groups;

import io.kmirrord.daemon.coordinator.sync.PartitionMaps;
import io.kmirrord.daemon.coordinator.sync.PresentStates;
import io.kmirrord.daemon.coordinator.sync.RemovalDelay;
import io.kmirrord.daemon.coordinator.sync.SyncReports;
import io.kmirrord.daemon.coordinator.sync.groups.GroupPlan.Pair;
import io.kmirrord.daemon.datapath.salvage.SalvageSubject;
import io.kmirrord.model.assessment.UnfinishedSwitchover;
import io.kmirrord.model.settings.GroupSettings;
import io.kmirrord.model.settings.MirrorSettings;
import io.kmirrord.model.view.CutOwed;
import io.kmirrord.model.view.RecordKey;
import io.kmirrord.model.view.RecordValue;
import io.kmirrord.model.view.Skipped;
import io.kmirrord.model.view.StateView;
import io.kmirrord.model.view.StateView.DesiredTopic;
import io.kmirrord.statemachine.Cuts;
import io.kmirrord.statemachine.Desired;
import io.kmirrord.statemachine.DiscardedStop;
import io.kmirrord.statemachine.Recorded;
import io.kmirrord.statemachine.StateName;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/**
 * Input of a mirror's group sync from the state topic, copied out of the view. Immutable.
 *
 * @param settings of groups, null if the mirror's settings cannot be used
 * @param generations of the mirror's topics
 * @param states of its partitions in the topic's current generation
 * @param chosenStarts the start offsets that operators chose for partitions that are not replicated in full
 * @param cuts the current generation's truncations that no round has followed; groups that a round could not clamp are in {@code owed}
 * @param owed for a group that has not yet followed the truncations of a partition, the lowest truncation offset
 * @param synced the records of topics in their current generation
 * @param outdated keys of earlier generations, which are no longer needed
 * @param reports about groups that are not synced, one from each daemon that ever coordinated the mirror
 * @param topics their desired states
 * @param partitions their recorded states in the topic's current generation
 * @param switching topics that an unfinished switchover has closed on the source; all during a drill, whose applications read the others too
 * @param reversed topics whose source has mirrored them from this cluster, or may have
 */
record GroupFacts(
        @Nullable GroupSettings settings,
        Map<String, Long> generations,
        Map<TopicPartition, StateName> states,
        Map<TopicPartition, Long> chosenStarts,
        Map<TopicPartition, List<Cut>> cuts,
        Map<Pair, CutOwed> owed,
        Map<String, RecordValue.GroupSync> synced,
        List<RecordKey> outdated,
        Map<RecordKey.SyncReport, RecordValue.SyncReport> reports,
        RemovalDelay delay,
        GroupType type,
        Map<String, DesiredTopic> topics,
        Map<TopicPartition, Recorded> partitions,
        Set<String> switching,
        Set<String> reversed) {

    static final GroupFacts NONE = new GroupFacts(
            null,
            Map.of(),
            Map.of(),
            Map.of(),
            Map.of(),
            Map.of(),
            Map.of(),
            List.of(),
            Map.of(),
            RemovalDelay.KEEP,
            GroupType.CONSUMER,
            Map.of(),
            Map.of(),
            Set.of(),
            Set.of());

    GroupFacts {
        generations = Map.copyOf(generations);
        states = PartitionMaps.copyOf(states);
        chosenStarts = PartitionMaps.copyOf(chosenStarts);
        cuts = PartitionMaps.copyOf(cuts);
        owed = PartitionMaps.copyOf(owed);
        synced = Map.copyOf(synced);
        outdated = List.copyOf(outdated);
        reports = Map.copyOf(reports);
        topics = Map.copyOf(topics);
        partitions = PartitionMaps.copyOf(partitions);
        switching = Set.copyOf(switching);
        reversed = Set.copyOf(reversed);
    }

    /** Returns whether any of its groups is to be synced. */
    boolean mirrors() {
        return settings != null && states.containsValue(StateName.MIRRORING);
    }

    /** Returns these facts without the states of some topics, whose names now belong to other topics. */
    GroupFacts without(Set<String> replaced) {
        if (replaced.isEmpty()) {
            return this;
        }
        Map<TopicPartition, StateName> left = new HashMap<>(states);
        left.keySet().removeIf(partition -> replaced.contains(partition.topic()));
        return new GroupFacts(
                settings,
                generations,
                left,
                chosenStarts,
                cuts,
                owed,
                synced,
                outdated,
                reports,
                delay,
                type,
                topics,
                partitions,
                switching,
                reversed);
    }

    /**
     * Returns the partitions that are expected to receive the source's records. The desired state decides, because the partitions of a
     * stop or a resume change their states one after the other.
     */
    Set<TopicPartition> replicating() {
        Set<TopicPartition> replicating = new HashSet<>();
        states.forEach((partition, state) -> {
            DesiredTopic topic = topics.get(partition.topic());
            if (topic != null
                    && topic.state() == Desired.MIRRORING
                    && (state == StateName.MIRRORING
                            || (begun(partition) && state != StateName.FAILED && !isStopped(partition)))) {
                replicating.add(partition);
            }
        });
        return replicating;
    }

    boolean isStopped(TopicPartition partition) {
        StateName state = states.get(partition);
        return state == StateName.STOPPING || state == StateName.STOPPED;
    }

    /** Returns how far a partition with this high watermark is replicated, including the offsets that have no record on the source. */
    long reached(TopicPartition partition, long highWatermark) {
        Recorded state = partitions.get(partition);
        return state == null ? highWatermark : state.memory().gaps().reached(highWatermark);
    }

    /** Returns when a topic was started or resumed, wall clock. */
    long startedMs(String topic) {
        DesiredTopic desired = topics.get(topic);
        return desired == null ? 0 : desired.atMs();
    }

    /** Returns whether a topic's logs are known to have been empty and never open before this generation. */
    boolean isCreated(String topic) {
        Recorded first = partitions.get(new TopicPartition(topic, 0));
        return first != null
                && first.memory().contactMs() < 0
                && first.memory().lastStop() == null
                && first.memory().reversedStart() == 0
                && first.memory().cuts().count() == 0;
    }

    /** A truncation that moved the log end offset from {@code end} to {@code to}. A {@link DiscardedStop} has no salvage id. */
    record Cut(@Nullable String salvageId, long to, long end) {}

    /** Returns the lowest offset of the truncations that a group has not followed in a partition; -1 if there is none. */
    long cutTo(Pair pair) {
        long open = cuts.getOrDefault(pair.partition(), List.of()).stream()
                .mapToLong(Cut::to)
                .min()
                .orElse(Long.MAX_VALUE);
        CutOwed owes = owed.get(pair);
        long to = owes == null ? open : Math.min(open, owes.to());
        return to == Long.MAX_VALUE ? -1 : to;
    }

    /**
     * Returns whether a group has unfollowed truncations but committed its offset after all of them, so that it is the group's progress in
     * the current log: the log had never reached the offset before, or the offset has changed since a round read it. An offset above the
     * high watermark is a position in the truncated records.
     */
    boolean progressed(Pair pair, long offset, long highWatermark) {
        CutOwed owes = owed.get(pair);
        return cutTo(pair) >= 0
                && offset <= highWatermark
                && (owes == null || (owes.seen() >= 0 && owes.seen() != offset))
                && cuts.getOrDefault(pair.partition(), List.of()).stream().allMatch(cut -> offset > cut.end());
    }

    /**
     * Returns whether a group's state besides its offset can refer to records that an unfollowed truncation removed: a consumer's metadata
     * can mark later offsets as processed, and so do the acknowledgements of a share group. A commit of the offset alone discards both.
     */
    boolean hasStaleState(Pair pair, CommittedOffset offset) {
        return (type == GroupType.SHARE || !offset.metadata().isEmpty())
                && (owed.containsKey(pair)
                        || cuts.getOrDefault(pair.partition(), List.of()).stream()
                                .anyMatch(cut -> cut.salvageId() != null));
    }

    /** Returns the group sync record of a topic. */
    RecordValue.GroupSync recorded(String topic) {
        return synced.getOrDefault(topic, RecordValue.GroupSync.NONE);
    }

    /** Returns whether a partition had its first round, after which its groups are rewound only if they were rewound on the source. */
    boolean begun(TopicPartition partition) {
        return recorded(partition.topic()).partitions().contains(partition.partition());
    }

    /** Returns whether a group is recorded to have offsets of its own in a topic on the destination. */
    boolean ownPlace(String group, String topic) {
        List<String> own = recorded(topic).ownPlaces();
        return own.size() >= RecordValue.GroupSync.MOST_OWN_PLACES || own.contains(group);
    }

    /** The groups that a record names. Only their offsets on the destination show whether they must stay in it. */
    Set<String> named() {
        Set<String> named = new HashSet<>();
        owed.keySet().forEach(pair -> named.add(pair.group()));
        synced.values().forEach(sync -> named.addAll(sync.ownPlaces()));
        synced.values().forEach(sync -> named.addAll(sync.localGroups()));
        return named;
    }

    /** Reads a view, on its thread; empty if the mirror does not exist. */
    static Optional<GroupFacts> read(StateView view, String mirror, GroupType type) {
        return view.mirror(mirror).map(definition -> {
            Map<String, DesiredTopic> desiredStates = view.topics(mirror);
            Map<String, Long> generations = new HashMap<>();
            desiredStates.forEach((topic, desired) -> generations.put(topic, desired.generation()));
            SyncRecords records = SyncRecords.read(view, mirror, type);
            Map<String, RecordValue.GroupSync> synced = records.current();
            Map<TopicPartition, Recorded> recorded = PresentStates.recorded(view, mirror, desiredStates);
            Map<TopicPartition, List<Cut>> cuts = cuts(view, mirror, generations, recorded, synced);
            Map<TopicPartition, StateName> states = new HashMap<>();
            recorded.forEach((partition, state) -> {
                states.put(partition, state.state());
                // The partition's first round follows it.
                DiscardedStop.of(state.memory())
                        .filter(stop -> !synced.getOrDefault(partition.topic(), RecordValue.GroupSync.NONE)
                                .partitions()
                                .contains(partition.partition()))
                        .ifPresent(stop -> cuts.computeIfAbsent(partition, name -> new ArrayList<>())
                                .add(new Cut(null, stop.lmo(), stop.end())));
            });
            Map<Pair, CutOwed> owed = owed(synced);
            // A consistent failover has set the offsets of consumer groups again, after every truncation.
            Predicate<String> reset = topic -> type == GroupType.CONSUMER
                    && Optional.ofNullable(desiredStates.get(topic))
                            .map(one -> one.desired().rewind())
                            .isPresent();
            cuts.keySet().removeIf(partition -> reset.test(partition.topic()));
            owed.keySet().removeIf(pair -> reset.test(pair.partition().topic()));
            return new GroupFacts(
                    MirrorSettings.usable(definition.config())
                            .map(MirrorSettings::groups)
                            .orElse(null),
                    generations,
                    states,
                    PresentStates.chosenStarts(desiredStates.values()),
                    cuts,
                    owed,
                    synced,
                    records.outdated(),
                    SyncReports.of(view, mirror, type.subject()),
                    RemovalDelay.of(definition),
                    type,
                    desiredStates,
                    recorded,
                    !view.drilled(mirror).isEmpty()
                            ? desiredStates.keySet()
                            : SyncReports.of(view, mirror, UnfinishedSwitchover.SUBJECT).values().stream()
                                    .flatMap(report -> report.skipped().stream())
                                    .map(Skipped::name)
                                    .collect(Collectors.toSet()),
                    desiredStates.values().stream()
                            .filter(topic -> mayBeReversed(view, topic))
                            .map(DesiredTopic::topic)
                            .collect(Collectors.toSet()));
        });
    }

    /** A start that creates the topic always writes the record of its configs. */
    private static boolean mayBeReversed(StateView view, DesiredTopic topic) {
        return view.get(new RecordKey.ConfigSync(topic.mirror(), topic.topic(), topic.generation()))
                .map(sync -> ((RecordValue.ConfigSync) sync).origins().reversal() != null)
                .orElse(true);
    }

    private static Map<Pair, CutOwed> owed(Map<String, RecordValue.GroupSync> synced) {
        Map<Pair, CutOwed> owed = new HashMap<>();
        synced.forEach((topic, sync) -> sync.cutsOwed()
                .forEach(one -> owed.merge(
                        new Pair(one.group(), new TopicPartition(topic, one.partition())),
                        one,
                        (first, second) -> first.to() <= second.to() ? first : second)));
        return owed;
    }

    /**
     * A partition's state has a truncation before the log changes, but only the last few. The inventory has all of them, but lists a salvage
     * seconds later, and only until it is pruned.
     */
    private static Map<TopicPartition, List<Cut>> cuts(
            StateView view,
            String mirror,
            Map<String, Long> generations,
            Map<TopicPartition, Recorded> states,
            Map<String, RecordValue.GroupSync> synced) {
        Map<TopicPartition, List<Cut>> cuts = new HashMap<>();
        Set<String> known = new HashSet<>();
        synced.values().forEach(sync -> known.addAll(sync.cutsFollowed()));
        BiConsumer<TopicPartition, Cut> add = (partition, cut) -> {
            if (known.add(cut.salvageId())) {
                cuts.computeIfAbsent(partition, name -> new ArrayList<>()).add(cut);
            }
        };
        view.salvages().forEach((key, salvage) -> {
            if (key.mirror().equals(mirror) && generations.getOrDefault(salvage.topic(), -1L) == salvage.generation()) {
                add.accept(
                        new TopicPartition(salvage.topic(), salvage.partition()),
                        new Cut(key.salvageId(), salvage.fromOffset(), salvage.endOffset()));
            }
        });
        states.forEach((partition, state) -> {
            for (Cuts.Cut cut : state.memory().cuts().newest()) {
                String id = SalvageSubject.id(partition.topic(), partition.partition(), cut.id());
                add.accept(partition, new Cut(id, cut.from(), cut.end()));
            }
        });
        return cuts;
    }
}
