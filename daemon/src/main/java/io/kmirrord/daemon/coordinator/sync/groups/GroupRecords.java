// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.sync.groups;

import io.kmirrord.daemon.coordinator.sync.groups.GroupPlan.OffsetStatus;
import io.kmirrord.daemon.coordinator.sync.groups.GroupPlan.Outcome;
import io.kmirrord.daemon.coordinator.sync.groups.GroupPlan.Pair;
import io.kmirrord.model.assessment.SyncReason;
import io.kmirrord.model.codec.RecordSize;
import io.kmirrord.model.view.CutOwed;
import io.kmirrord.model.view.RecordKey;
import io.kmirrord.model.view.RecordValue;
import io.kmirrord.model.view.Skipped;
import io.kmirrord.model.view.StateRecord;
import io.kmirrord.model.view.SyncedGroup;
import io.kmirrord.statemachine.StateName;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;

/**
 * Builds the records of a round; there are none in the steady state. Pure.
 *
 * <p>A partition has had its first round once its log was read. If a group could not be read then, the holder remembers that it may still
 * be rewound ({@link GroupMemory}); the next holder treats it like any other group.
 *
 * <p>A truncation is followed once all group coordinators have listed their groups and the log was read. Groups above it that have members,
 * were rejected, or were temporarily unreadable are named in the record. The truncation stays open for each of them until it is seen
 * clamped, below the truncation, equal to the source, with a later commit, or deleted. A group that our principal may not read on the
 * destination cannot be committed either, and does not count.
 */
final class GroupRecords {
    /** If more groups of a topic owe truncations, the newest truncations stay open for all groups, so that the record stays small. */
    private static final int MOST_OWED = 1_000;

    private static final Comparator<CutOwed> IN_ORDER =
            Comparator.comparing(CutOwed::group).thenComparingInt(CutOwed::partition);

    private final GroupRound round;
    private final GroupFacts facts;
    private final GroupPlan plan;
    private final LocalGroups locals;
    private final Map<String, CommitRefusal> refused;
    private final Map<TopicPartition, List<CutOwed>> owing = new HashMap<>();
    private final Map<String, Set<String>> own = new HashMap<>();
    private final List<Skipped> oversized = new ArrayList<>();

    /** @param refused the groups whose commits were rejected */
    GroupRecords(GroupRound round, GroupPlan plan, Map<String, CommitRefusal> refused, LocalGroups locals) {
        this.locals = locals;
        this.round = round;
        this.facts = round.facts();
        this.plan = plan;
        this.refused = refused;
        plan.outcomes().forEach(this::sort);
    }

    private void sort(Pair pair, Outcome outcome) {
        if (!isStorable(pair.group())) {
            return;
        }
        TopicPartition partition = pair.partition();
        if (outcome.cutTo() >= 0 && !done(pair, outcome)) {
            owing.computeIfAbsent(partition, name -> new ArrayList<>())
                    .add(new CutOwed(pair.group(), partition.partition(), outcome.cutTo(), seen(pair)));
        }
        if (outcome.theirs() >= 0 && hasOwnPlace(pair, outcome)) {
            own.computeIfAbsent(partition.topic(), name -> new HashSet<>()).add(pair.group());
        }
    }

    /** Old clients commit with an empty group id, which readers of the state topic reject. */
    private static boolean isStorable(String group) {
        return !group.isEmpty();
    }

    /** Returns whether the group has the planned offset. */
    private boolean done(Pair pair, Outcome outcome) {
        return outcome.status() != OffsetStatus.MEMBERS
                && (outcome.status() != OffsetStatus.COMMITTED || !refused.containsKey(pair.group()));
    }

    private boolean hasOwnPlace(Pair pair, Outcome outcome) {
        CommitRefusal refusal = refused.get(pair.group());
        return outcome.status() == OffsetStatus.MEMBERS
                || outcome.status() == OffsetStatus.AHEAD
                || (outcome.status() == OffsetStatus.COMMITTED && refusal != null && refusal.hasMembers());
    }

    /** Returns the records of the round's progress. */
    List<StateRecord> records(String mirror, GroupType type, OffsetOrigins origins, long nowMs) {
        Map<String, TreeSet<Integer>> mirroring = new TreeMap<>();
        facts.states().forEach((partition, state) -> {
            if (state == StateName.MIRRORING) {
                mirroring
                        .computeIfAbsent(partition.topic(), name -> new TreeSet<>())
                        .add(partition.partition());
            }
        });
        List<StateRecord> records = new ArrayList<>();
        mirroring.forEach((topic, partitions) -> {
            RecordValue.GroupSync before = facts.recorded(topic);
            RecordValue.GroupSync after = after(topic, partitions, before);
            List<SyncedGroup> groups = origins.entries(topic);
            if (!after.equals(before) || origins.isDue(topic, groups, round, nowMs)) {
                RecordKey key = type.key(mirror, topic, facts.generations().getOrDefault(topic, -1L));
                StateRecord whole = next(key, after, groups, nowMs);
                // Origins must not keep a truncation from being recorded.
                StateRecord withoutOrigins = next(key, after, List.of(), nowMs);
                if (RecordSize.fits(whole)) {
                    records.add(whole);
                } else if (!RecordSize.fits(withoutOrigins)) {
                    oversized.add(new Skipped(
                            "topic",
                            topic,
                            SyncReason.REFUSED.name(),
                            "the progress of its group sync cannot be recorded, because the ids of its groups that are in use on the destination"
                                    + " exceed the " + RecordSize.MAX_BYTES
                                    + " bytes of a state record; add those groups to groups.exclude"));
                } else if (!after.equals(before) || !before.groups().isEmpty()) {
                    records.add(withoutOrigins);
                }
            }
        });
        facts.outdated().forEach(key -> records.add(new StateRecord(key, null)));
        return records;
    }

    /** Returns the topics that {@link #records} has left out, because one oversized record would fail the write of all. */
    List<Skipped> oversized() {
        return oversized;
    }

    private static StateRecord next(RecordKey key, RecordValue.GroupSync sync, List<SyncedGroup> groups, long nowMs) {
        return new StateRecord(
                key,
                new RecordValue.GroupSync(
                        sync.revision() + 1,
                        sync.partitions(),
                        sync.cutsFollowed(),
                        sync.cutsOwed(),
                        sync.ownPlaces(),
                        groups,
                        nowMs,
                        sync.localGroups(),
                        sync.firstEnds()));
    }

    /** Returns the new record, with the revision, origins and time of the previous one. */
    private RecordValue.GroupSync after(String topic, Set<Integer> mirroring, RecordValue.GroupSync before) {
        TreeSet<Integer> begun = new TreeSet<>(before.partitions());
        List<String> followed = new ArrayList<>(before.cutsFollowed());
        Map<Integer, Long> firstEnds = new HashMap<>(before.firstEnds());
        TreeSet<CutOwed> owed = new TreeSet<>(IN_ORDER);
        before.cutsOwed().stream()
                .filter(one -> isStillOwed(topic, one))
                .map(one -> withSeen(topic, one))
                .forEach(owed::add);
        for (int number : mirroring) {
            TopicPartition partition = new TopicPartition(topic, number);
            // A truncation without a salvage ends with the first round, so that round counts only once it has followed
            // the truncation.
            if (!plan.undecided().contains(partition)
                    && (follow(partition, followed, owed)
                            || facts.cuts().getOrDefault(partition, List.of()).stream()
                                    .allMatch(cut -> cut.salvageId() != null))) {
                begun.add(number);
                Optional.ofNullable(plan.firstEnds().get(partition))
                        .ifPresent(end -> firstEnds.putIfAbsent(number, end));
            }
        }
        return new RecordValue.GroupSync(
                before.revision(),
                List.copyOf(begun),
                followed,
                List.copyOf(owed),
                ownPlaces(topic, before.ownPlaces()),
                before.groups(),
                before.atMs(),
                locals.entries(topic, before.localGroups()),
                firstEnds);
    }

    /** Returns whether a truncation is still owed. It stays owed if this round did not see the group. */
    private boolean isStillOwed(String topic, CutOwed one) {
        Pair pair = new Pair(one.group(), new TopicPartition(topic, one.partition()));
        Outcome outcome = plan.outcomes().get(pair);
        if (outcome != null) {
            return outcome.cutTo() >= 0 && !done(pair, outcome);
        }
        return round.isUnread(one.group()) || round.present(pair.group(), pair.partition()) != null;
    }

    private CutOwed withSeen(String topic, CutOwed one) {
        Pair pair = new Pair(one.group(), new TopicPartition(topic, one.partition()));
        // Without a decision, a changed offset is evidence that a later round still needs.
        return plan.outcomes().containsKey(pair)
                ? new CutOwed(one.group(), one.partition(), one.to(), seen(pair))
                : one;
    }

    private long seen(Pair pair) {
        CommittedOffset ours = round.present(pair.group(), pair.partition());
        // A client can commit any number, but the state topic stores only those that a log can reach.
        return ours == null || ours.offset() > 1L << 60 ? -1 : ours.offset();
    }

    /** Returns whether none of the partition's truncations stays open for all groups. */
    private boolean follow(TopicPartition partition, List<String> followed, Set<CutOwed> owed) {
        List<GroupFacts.Cut> cuts = facts.cuts().getOrDefault(partition, List.of());
        if (cuts.isEmpty() || !round.local().problems().isEmpty()) {
            return cuts.isEmpty();
        }
        TreeSet<CutOwed> then = new TreeSet<>(IN_ORDER);
        then.addAll(owing.getOrDefault(partition, List.of()));
        round.present().unreadNow().stream()
                .filter(GroupRecords::isStorable)
                .forEach(group -> then.add(
                        new CutOwed(group, partition.partition(), facts.cutTo(new Pair(group, partition)), -1)));
        owed.stream().filter(one -> !then.contains(one)).forEach(then::add);
        if (then.size() <= MOST_OWED) {
            owed.clear();
            owed.addAll(then);
            cuts.stream().flatMap(cut -> Stream.ofNullable(cut.salvageId())).forEach(followed::add);
        }
        return then.size() <= MOST_OWED;
    }

    private List<String> ownPlaces(String topic, List<String> before) {
        Set<String> now = own.getOrDefault(topic, Set.of());
        TreeSet<String> places = new TreeSet<>();
        before.stream()
                .filter(group -> now.contains(group) || staysOwn(topic, group))
                .forEach(places::add);
        new TreeSet<>(now)
                .stream()
                        .filter(group -> !places.contains(group))
                        .limit(RecordValue.GroupSync.MOST_OWN_PLACES - (long) places.size())
                        .forEach(places::add);
        return List.copyOf(places);
    }

    /** A group keeps its own offsets until all of them match the source's again, or are deleted. */
    private boolean staysOwn(String topic, String group) {
        if (round.isUnread(group)) {
            return true;
        }
        Set<TopicPartition> partitions = round.ofTopic(group, topic);
        return !partitions.stream().map(partition -> new Pair(group, partition)).allMatch(this::isAsAtSource);
    }

    private boolean isAsAtSource(Pair pair) {
        Outcome outcome = plan.outcomes().get(pair);
        return outcome != null
                && outcome.theirs() >= 0
                && outcome.status() != OffsetStatus.UNKNOWN
                && done(pair, outcome);
    }
}
