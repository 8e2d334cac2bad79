// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.sync.groups;

import io.kmirrord.daemon.coordinator.sync.PartitionMaps;
import io.kmirrord.daemon.coordinator.sync.groups.GroupPlan.OffsetStatus;
import io.kmirrord.daemon.coordinator.sync.groups.GroupPlan.Outcome;
import io.kmirrord.daemon.coordinator.sync.groups.GroupPlan.Pair;
import io.kmirrord.statemachine.GroupOffset;
import io.kmirrord.statemachine.StateName;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/**
 * Offsets and groups of both sides in a round. Immutable; all of it is pure.
 *
 * @param source groups on the source
 * @param log of the source, read before its offsets
 * @param committed on the source, of {@link #atSource}
 * @param local groups on the destination
 * @param present on the destination, of {@link #wanted}
 */
record GroupRound(
        GroupFacts facts,
        GroupScope scope,
        GroupList source,
        OffsetsLog log,
        GroupOffsets committed,
        GroupList local,
        GroupOffsets present) {

    /**
     * Groups of the source whose offsets are requested: those that it lists, and those that were synced before and are
     * not listed any more. A group that our principal may no longer describe is not listed, like one that was deleted:
     * only a request for the group distinguishes the two.
     *
     * @param before groups that were synced
     */
    static Set<String> atSource(GroupScope scope, GroupList source, Set<String> before) {
        Set<String> groups = new HashSet<>(scope.of(source));
        before.stream()
                .filter(group -> !source.groups().containsKey(group) && scope.means(group))
                .forEach(groups::add);
        return groups;
    }

    /**
     * Groups whose offsets on the destination are needed. After a truncation this includes groups that the source lacks. It always includes
     * those that a record names or whose origins are tracked.
     */
    static Set<String> wanted(
            GroupFacts facts, GroupScope scope, GroupOffsets committed, GroupList local, Set<String> tracked) {
        Set<String> groups = new HashSet<>(committed.offsets().keySet());
        facts.named().stream().filter(scope::means).forEach(groups::add);
        tracked.stream().filter(scope::means).forEach(groups::add);
        if (!facts.cuts().isEmpty()) {
            groups.addAll(scope.of(local));
        }
        return groups;
    }

    /** Groups of the source that have an offset in a MIRRORING partition. */
    Set<String> followed() {
        return committed.in(partition -> facts.states().get(partition) == StateName.MIRRORING);
    }

    /** The groups in scope that have members on the destination. */
    Set<String> active() {
        return scope.of(local).stream().filter(this::isActive).collect(Collectors.toSet());
    }

    /** Returns the source's offsets in replicating partitions that the destination lacks, except for groups with members there. */
    Map<Pair, CommittedOffset> differing() {
        Set<TopicPartition> replicating = facts.replicating();
        Map<Pair, CommittedOffset> differing = new HashMap<>();
        committed
                .offsets()
                .forEach((group, offsets) -> offsets.forEach((partition, offset) -> {
                    Pair pair = new Pair(group, partition);
                    if (replicating.contains(partition) && !isActive(group) && !settled(pair)) {
                        differing.put(pair, offset);
                    }
                }));
        return differing;
    }

    /** Followed groups whose configs are synced. A group that is in use on the destination keeps its own. */
    Set<String> configured() {
        Set<String> groups = followed();
        groups.retainAll(source.configurable());
        groups.removeIf(group -> local.groups().getOrDefault(group, GroupList.Kind.EMPTY) != GroupList.Kind.EMPTY);
        return groups;
    }

    /** Partitions in which a group matches the source, so that only the log start offset can require a commit. */
    Set<TopicPartition> settled() {
        return mirroring(this::settled);
    }

    /**
     * Partitions that may need a commit.
     *
     * @param starts of {@link #settled()}; a failed one is not requested again
     */
    Set<TopicPartition> needed(LogStarts starts) {
        Set<TopicPartition> needed = mirroring(pair -> !isLeft(pair, starts));
        needed.removeAll(starts.failed().keySet());
        return needed;
    }

    /** Partitions that start above a group's source offset. The source may still have the records in between. */
    Set<TopicPartition> passed(LogRanges logs) {
        return mirroring(pair -> {
            CommittedOffset theirs = committed(pair.group(), pair.partition());
            LogRange range = logs.ranges().get(pair.partition());
            return theirs != null && range != null && theirs.offset() < range.start();
        });
    }

    private Set<TopicPartition> mirroring(Predicate<Pair> of) {
        Set<TopicPartition> found = new HashSet<>();
        for (String group : groups()) {
            for (TopicPartition partition : partitions(group)) {
                if (facts.states().get(partition) == StateName.MIRRORING && of.test(new Pair(group, partition))) {
                    found.add(partition);
                }
            }
        }
        return found;
    }

    private boolean settled(Pair pair) {
        CommittedOffset theirs = committed(pair.group(), pair.partition());
        return theirs != null && theirs.equals(present(pair.group(), pair.partition())) && facts.cutTo(pair) < 0;
    }

    /** Returns whether the offset is settled, and retention on the destination has not passed it. */
    private boolean isLeft(Pair pair, LogStarts starts) {
        CommittedOffset theirs = committed(pair.group(), pair.partition());
        return theirs != null && settled(pair) && starts.starts().getOrDefault(pair.partition(), 0L) <= theirs.offset();
    }

    /**
     * @param starts of {@link #settled()}
     * @param logs of the destination, of {@link #needed}
     * @param kept the first source offsets that the destination's retention would keep, of {@link #passed}
     * @param memory of the offsets synced before
     */
    void plan(
            GroupPlanner planner,
            LogStarts starts,
            LogRanges logs,
            LogStarts kept,
            GroupMemory memory,
            Advance advance) {
        failures(planner);
        starts.failed().forEach(planner::logUnread);
        logs.failed().forEach(planner::logUnread);
        kept.failed().forEach(planner::sourceUnread);
        for (String group : groups()) {
            for (TopicPartition partition : partitions(group)) {
                Pair pair = new Pair(group, partition);
                StateName state = facts.states().get(partition);
                LogRange range = logs.ranges().get(partition);
                if (local.groups().get(group) == GroupList.Kind.OTHER) {
                    planner.otherKind(group);
                } else if (state != StateName.MIRRORING) {
                    planner.notMirroring(partition, state);
                } else if (isLeft(pair, starts)) {
                    planner.outcome(pair, outcome(pair, isActive(group) ? OffsetStatus.UNKNOWN : OffsetStatus.SOURCE));
                } else if (range != null && !kept.failed().containsKey(partition)) {
                    decide(planner, pair, reached(pair.partition(), range, kept), memory, advance);
                }
            }
        }
    }

    /**
     * Returns the valid range for groups, including any records that a mirror partition lost at its start. They may be replicated again,
     * and a group that was moved forward past them would skip them permanently. A stop moves groups into the log.
     */
    private LogRange reached(TopicPartition partition, LogRange range, LogStarts kept) {
        long first = Math.max(
                kept.starts().getOrDefault(partition, range.start()),
                facts.chosenStarts().getOrDefault(partition, 0L));
        return new LogRange(Math.min(first, range.start()), range.end());
    }

    private boolean isActive(String group) {
        return local.groups().get(group) == GroupList.Kind.ACTIVE;
    }

    private void decide(GroupPlanner planner, Pair pair, LogRange range, GroupMemory memory, Advance advance) {
        CommittedOffset theirs = committed(pair.group(), pair.partition());
        CommittedOffset ours = present(pair.group(), pair.partition());
        boolean progressed = ours != null && facts.progressed(pair, ours.offset(), range.end());
        long last = theirs == null ? -1 : memory.last(facts, pair, theirs, ours);
        GroupOffset decision = GroupOffset.decide(new GroupOffset.Situation(
                StateName.MIRRORING,
                range.start(),
                range.end(),
                value(theirs),
                value(ours),
                progressed && theirs != null && last < 0 ? theirs.offset() : last,
                isActive(pair.group()),
                progressed ? -1 : facts.cutTo(pair)));
        if (theirs != null && theirs.offset() > range.end()) {
            planner.aheadOfCopy(pair, theirs.offset() - range.end());
        }
        if (decision.equals(new GroupOffset.Leave(GroupOffset.Reason.LOG_MOVED))) {
            planner.logMoved(pair.partition());
            return;
        }
        OffsetStatus status = switch (decision) {
            case GroupOffset.Commit commit -> commit(planner, pair, commit.offset(), range, advance);
            case GroupOffset.Leave(GroupOffset.Reason reason)
            when reason == GroupOffset.Reason.UP_TO_DATE && ours != null ->
                commit(planner, pair, ours.offset(), range, advance);
            case GroupOffset.Leave(GroupOffset.Reason reason) -> leave(planner, pair, reason);
        };
        boolean discards = ours != null
                && !progressed
                && !isActive(pair.group())
                && status != OffsetStatus.COMMITTED
                && hasStaleState(pair);
        if (discards) {
            planner.commit(pair, Objects.requireNonNull(ours).withoutMetadata().toCommit());
        }
        planner.outcome(pair, outcome(pair, discards ? OffsetStatus.COMMITTED : status));
        if (progressed) {
            planner.owesNoCut(pair);
        }
    }

    /** Moves a group towards an offset, as far as it may advance. */
    private OffsetStatus commit(GroupPlanner planner, Pair pair, long offset, LogRange range, Advance advance) {
        CommittedOffset theirs = committed(pair.group(), pair.partition());
        CommittedOffset ours = present(pair.group(), pair.partition());
        CommittedOffset wanted = theirs == null ? new CommittedOffset(offset, -1, "") : theirs.at(offset);
        CommittedOffset floor = null;
        if (ours != null) {
            long cut = facts.progressed(pair, ours.offset(), range.end()) ? -1 : facts.cutTo(pair);
            floor = ours.at(range.within(cut < 0 ? ours.offset() : Math.min(cut, ours.offset())));
        }
        // A clamped offset that is already there keeps its epoch.
        boolean same = ours != null && ours.offset() == offset && !wanted.equals(theirs);
        CommittedOffset allowed = same ? ours : advance.limit(pair, wanted, floor, range);
        boolean behind = allowed == null || allowed.offset() < offset;
        if (behind && !advance.isLocal().test(pair)) {
            planner.heldBack();
        }
        if (allowed != null && !allowed.equals(ours)) {
            planner.commit(pair, allowed.toCommit());
            return OffsetStatus.COMMITTED;
        }
        return behind ? OffsetStatus.UNKNOWN : OffsetStatus.SOURCE;
    }

    private OffsetStatus leave(GroupPlanner planner, Pair pair, GroupOffset.Reason reason) {
        CommittedOffset theirs = committed(pair.group(), pair.partition());
        CommittedOffset ours = present(pair.group(), pair.partition());
        return switch (reason) {
            case GROUP_ACTIVE -> {
                planner.active(pair);
                yield OffsetStatus.MEMBERS;
            }
            case LOCAL_AHEAD -> {
                planner.ahead(pair);
                boolean further = theirs != null && ours != null && theirs.offset() < ours.offset();
                yield further ? OffsetStatus.AHEAD : OffsetStatus.UNKNOWN;
            }
            case UP_TO_DATE, LOG_MOVED, NOT_AT_SOURCE, NOT_MIRRORING, WITHIN_LOG -> OffsetStatus.UNKNOWN;
        };
    }

    /** A consumer's commit that the source has too refers to the source's records. */
    private boolean hasStaleState(Pair pair) {
        CommittedOffset ours = present(pair.group(), pair.partition());
        return ours != null
                && facts.hasStaleState(pair, ours)
                && (facts.type() == GroupType.SHARE || !ours.equals(committed(pair.group(), pair.partition())));
    }

    private Outcome outcome(Pair pair, OffsetStatus status) {
        CommittedOffset theirs = committed(pair.group(), pair.partition());
        CommittedOffset ours = present(pair.group(), pair.partition());
        long cut = facts.cutTo(pair);
        return new Outcome(
                status,
                theirs == null ? -1 : theirs.offset(),
                ours != null && cut >= 0 && (cut < ours.offset() || hasStaleState(pair)) ? cut : -1);
    }

    /** Returns whether the source has an offset of a group in a partition, or did not respond for it. */
    boolean mayBeAtSource(Pair pair) {
        return committed.failed().containsKey(pair.group())
                || !source.isComplete()
                || committed(pair.group(), pair.partition()) != null;
    }

    /** Returns whether a group has the source's offset, and is not recorded to have offsets of its own in the topic. */
    boolean isAsOnSource(Pair pair) {
        return settled(pair) && !facts.ownPlace(pair.group(), pair.partition().topic());
    }

    /** Returns whether a group's offset on the destination is unknown: the group is no longer synced, or could not be read. */
    boolean isUnread(String group) {
        return !scope.means(group) || present.failed().containsKey(group);
    }

    /** Partitions of a topic in which a group has an offset on either side. */
    Set<TopicPartition> ofTopic(String group, String topic) {
        Set<TopicPartition> partitions =
                new HashSet<>(committed.offsets().getOrDefault(group, Map.of()).keySet());
        partitions.addAll(present.offsets().getOrDefault(group, Map.of()).keySet());
        partitions.removeIf(partition -> !partition.topic().equals(topic));
        return partitions;
    }

    private void failures(GroupPlanner planner) {
        committed.failed().forEach((group, why) -> planner.unreadable(group, "the source", why));
        present.failed().forEach((group, why) -> planner.unreadable(group, "the destination", why));
        source.problems().forEach(why -> planner.unlisted("the source", why));
        source.hidden().forEach(planner::hidden);
        local.problems().forEach(why -> planner.unlisted("the destination", why));
    }

    private static GroupOffset.@Nullable Committed value(@Nullable CommittedOffset offset) {
        return offset == null ? null : new GroupOffset.Committed(offset.offset(), offset.leaderEpoch());
    }

    private Set<String> groups() {
        Set<String> groups = new TreeSet<>(committed.offsets().keySet());
        groups.addAll(present.offsets().keySet());
        groups.removeAll(present.failed().keySet());
        return groups;
    }

    /** Returns the group's partitions in the mirror. Those without a source offset are included only after a truncation. */
    private Set<TopicPartition> partitions(String group) {
        Set<TopicPartition> partitions =
                new HashSet<>(committed.offsets().getOrDefault(group, Map.of()).keySet());
        for (TopicPartition partition :
                present.offsets().getOrDefault(group, Map.of()).keySet()) {
            if (facts.cutTo(new Pair(group, partition)) >= 0) {
                partitions.add(partition);
            }
        }
        partitions.removeIf(partition -> !facts.generations().containsKey(partition.topic()));
        return partitions;
    }

    @Nullable
    CommittedOffset committed(String group, TopicPartition partition) {
        return committed.offsets().getOrDefault(group, Map.of()).get(partition);
    }

    /** Returns a group's offsets on the destination in some partitions, in order. */
    Map<TopicPartition, Long> presentIn(String group, Set<TopicPartition> partitions) {
        Map<TopicPartition, Long> offsets = new TreeMap<>(PartitionMaps.BY_NAME);
        present.offsets().getOrDefault(group, Map.of()).forEach((partition, offset) -> {
            if (partitions.contains(partition)) {
                offsets.put(partition, offset.offset());
            }
        });
        return offsets;
    }

    @Nullable
    CommittedOffset present(String group, TopicPartition partition) {
        return present.offsets().getOrDefault(group, Map.of()).get(partition);
    }
}
