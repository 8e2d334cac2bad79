// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.sync.groups;

import io.kmirrord.daemon.coordinator.sync.groups.GroupPlan.Pair;
import io.kmirrord.model.settings.Printable;
import io.kmirrord.model.view.RecordValue;
import io.kmirrord.model.view.StateView;
import io.kmirrord.statemachine.StateName;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/**
 * Finds the groups that clients of the destination have used in a topic since its start. The sync does not advance them, because they
 * would skip the records that only their namesake on the source has read. A group stays local until its offsets in the topic are deleted
 * on the destination, or a move ends the mirroring of the topic ({@link SyncRecords}).
 *
 * <p>Kafka does not report who committed an offset, or when. The evidence is a member that is assigned the topic, or an offset that changes
 * between two rounds to a value that the sync did not send. Confined to one thread at a time.
 */
public final class LocalGroups {
    /**
     * For this long, commits are taken for the last ones of consumers that are moving, or of the previous coordinator. Above the default
     * session timeout.
     */
    static final long GRACE_MS = 60_000;

    private final Map<String, Topic> topics = new HashMap<>();

    /** Until when the use of each topic belongs to a switchover, which may be aborted. */
    private final Map<String, Long> switchingUntilMs = new HashMap<>();

    /**
     * The reading in which each group of the destination was first listed; 0 if it may be older, or the sync has written to it. Readings
     * count from 1.
     */
    private final Map<String, Long> appearedAt = new HashMap<>();

    private long reading;
    private boolean listedAll;

    private static final class Topic {
        final long generation;
        final long firstReading;
        final long graceEndMs;

        /** Another coordinator has synced this generation. */
        final boolean inherited;

        /** The start created the log, so no commit is older. */
        final boolean created;

        /** Groups that have had members ever since the first round or a switchover. A member that has moved stays until its timeout. */
        final Set<String> lingering = new HashSet<>();

        /**
         * Members linger only for the grace period, because no move explains them, and the previous coordinator may have run a release that
         * records no local groups.
         */
        boolean lingersBriefly;

        /** Partitions that were MIRRORING in an earlier round. Before that, the end of a drill restores their offsets. */
        final Set<TopicPartition> watched = new HashSet<>();

        final SortedSet<String> local;
        final Map<String, Seen> seen = new HashMap<>();

        Topic(GroupRound round, String name, long reading, long nowMs) {
            firstReading = reading;
            RecordValue.GroupSync recorded = round.facts().recorded(name);
            generation = round.facts().generations().getOrDefault(name, -1L);
            graceEndMs = nowMs + GRACE_MS;
            inherited = !recorded.partitions().isEmpty();
            created = !inherited && round.facts().isCreated(name);
            local = new TreeSet<>(recorded.localGroups());
            lingersBriefly = inherited && !round.facts().reversed().contains(name);
        }
    }

    /** A group in a topic at the last round. */
    private static final class Seen {
        final Map<TopicPartition, CommittedOffset> offsets = new HashMap<>();

        /** Commits that were not read back yet. One that failed may have taken effect. */
        final Map<TopicPartition, CommittedOffset> sent = new HashMap<>();

        boolean joined;
    }

    /** Returns by group the topics in which it is recorded as local. Reads a view, on its thread. */
    public static Map<String, Set<String>> recorded(StateView view, String mirror, GroupType type) {
        Map<String, Set<String>> found = new TreeMap<>();
        SyncRecords.read(view, mirror, type)
                .current()
                .forEach((topic, sync) -> sync.localGroups()
                        .forEach(group -> found.computeIfAbsent(group, _ -> new TreeSet<>())
                                .add(topic)));
        return found;
    }

    /**
     * Returns whether a local group also runs on the source. One that has moved to the destination does not: it has no members on the
     * source, has read what it had read there, and has members or later offsets on the destination.
     */
    public static boolean runsOnBoth(
            String topic,
            boolean activeOnSource,
            Map<TopicPartition, CommittedOffset> source,
            boolean activeOnDestination,
            Map<TopicPartition, CommittedOffset> destination) {
        long[] leads = source.entrySet().stream()
                .filter(one -> one.getKey().topic().equals(topic))
                .mapToLong(one -> {
                    CommittedOffset ours = destination.get(one.getKey());
                    return ours == null ? -1 : ours.offset() - one.getValue().offset();
                })
                .sorted()
                .toArray();
        return leads.length > 0
                && (activeOnSource || leads[0] < 0 || (!activeOnDestination && leads[leads.length - 1] == 0));
    }

    /** Returns how a group returns to the sync, as a clause. */
    public static String remedy(GroupType type, String group, Set<String> topics) {
        return "to return it to the sync, stop its consumers on the destination and run `" + type.tool()
                + " --bootstrap-server DESTINATION --delete-offsets --group " + quoted(group)
                + topics.stream().sorted().map(topic -> " --topic " + topic).collect(Collectors.joining()) + "`";
    }

    private static String quoted(String group) {
        return group.matches("[\\w.-]+") ? group : "'" + group.replace("'", "'\\''") + "'";
    }

    /** Clients may reach the destination from now on, because a switchover has closed the source's topic. */
    void switching(String topic, long nowMs) {
        switchingUntilMs.put(topic, nowMs + GRACE_MS);
    }

    /** @param assigned the partitions of the members of {@link GroupRound#active}; a group without an entry may read any */
    void observe(GroupRound round, Map<String, Set<TopicPartition>> assigned, long nowMs) {
        GroupFacts facts = round.facts();
        topics.entrySet()
                .removeIf(
                        one -> one.getValue().generation != facts.generations().getOrDefault(one.getKey(), -1L));
        facts.switching().forEach(topic -> switching(topic, nowMs));
        switchingUntilMs.values().removeIf(untilMs -> untilMs <= nowMs);
        Map<String, Map<String, Map<TopicPartition, CommittedOffset>>> committed =
                round.committed().byTopic();
        Map<String, Map<String, Map<TopicPartition, CommittedOffset>>> present =
                round.present().byTopic();
        Set<String> active = round.active();
        list(round.local());
        Map<String, List<TopicPartition>> mirroring = facts.replicating().stream()
                .filter(partition -> facts.states().get(partition) == StateName.MIRRORING)
                .collect(Collectors.groupingBy(TopicPartition::topic));
        for (String name : mirroring.keySet()) {
            boolean first = !topics.containsKey(name);
            Topic topic = topics.computeIfAbsent(name, _ -> new Topic(round, name, reading, nowMs));
            if ((first && !topic.created) || switchingUntilMs.containsKey(name)) {
                topic.lingering.addAll(active);
            }
            topic.lingersBriefly &= !switchingUntilMs.containsKey(name);
            if (topic.lingersBriefly && nowMs >= topic.graceEndMs) {
                topic.lingering.clear();
            }
            topic.watched.removeIf(facts::isStopped);
            topic.local.removeIf(group -> !round.scope().means(group));
            Set<String> wanted =
                    new HashSet<>(committed.getOrDefault(name, Map.of()).keySet());
            wanted.addAll(topic.local);
            topic.seen
                    .keySet()
                    .removeIf(group -> !wanted.contains(group)
                            && !round.committed().failed().containsKey(group));
            wanted.removeIf(round::isUnread);
            for (String group : wanted) {
                Map<TopicPartition, CommittedOffset> offsets =
                        present.getOrDefault(name, Map.of()).getOrDefault(group, Map.of());
                new Observation(round, name, topic, group, offsets, nowMs).take(assigned.get(group));
            }
            if (round.local().problems().isEmpty()) {
                topic.lingering.retainAll(active);
            }
            topic.watched.addAll(mirroring.getOrDefault(name, List.of()));
        }
    }

    private void list(GroupList groups) {
        reading++;
        groups.groups().keySet().forEach(group -> appearedAt.putIfAbsent(group, listedAll ? reading : 0));
        listedAll = groups.problems().isEmpty();
        if (listedAll) {
            appearedAt.keySet().retainAll(groups.groups().keySet());
        }
    }

    /** One group in one topic in one round. */
    private final class Observation {
        private final GroupRound round;
        private final String name;
        private final Topic topic;
        private final String group;
        private final Map<TopicPartition, CommittedOffset> offsets;
        private final long nowMs;
        private final boolean joined;
        private final boolean active;

        Observation(
                GroupRound round,
                String name,
                Topic topic,
                String group,
                Map<TopicPartition, CommittedOffset> offsets,
                long nowMs) {
            this.round = round;
            this.name = name;
            this.topic = topic;
            this.group = group;
            this.offsets = offsets;
            this.nowMs = nowMs;
            joined = round.local().joined().contains(group);
            active = round.local().groups().get(group) == GroupList.Kind.ACTIVE;
        }

        void take(@Nullable Set<TopicPartition> assigned) {
            Seen before = topic.seen.get(group);
            boolean reads = active
                    && !topic.lingering.contains(group)
                    && (assigned == null
                            || assigned.stream().anyMatch(one -> one.topic().equals(name)));
            if (offsets.isEmpty()) {
                topic.local.remove(group);
            } else if (!switchingUntilMs.containsKey(name) && (reads || (before == null ? isNew() : wasUsed(before)))) {
                topic.local.add(group);
            }
            Seen now = topic.seen.computeIfAbsent(group, _ -> new Seen());
            now.offsets.putAll(offsets);
            offsets.forEach(now.sent::remove);
            // A listing may have missed the group.
            now.joined = joined
                    || (!round.local().groups().containsKey(group)
                            && !round.local().problems().isEmpty());
        }

        /** Returns whether offsets that no round has seen before are known to be newer than the topic's start. */
        private boolean isNew() {
            return (topic.created && joined)
                    || (appearedAt.getOrDefault(group, 0L) > topic.firstReading
                            && offsets.keySet().stream().anyMatch(this::mayBeAClients));
        }

        private boolean wasUsed(Seen before) {
            // Its first member has come and gone between two rounds, and may have committed what the sync had.
            if (joined && !before.joined && !active) {
                return true;
            }
            return (nowMs >= topic.graceEndMs || !(topic.inherited || topic.lingering.contains(group)))
                    && offsets.entrySet().stream()
                            .anyMatch(one -> topic.watched.contains(one.getKey())
                                    && !one.getValue().equals(before.offsets.get(one.getKey()))
                                    && !one.getValue().equals(before.sent.get(one.getKey()))
                                    && mayBeAClients(one.getKey()));
        }

        /** A suspended daemon that has not noticed the end of its lease commits the source's offset. */
        private boolean mayBeAClients(TopicPartition partition) {
            CommittedOffset theirs = round.committed(group, partition);
            return joined || theirs == null || !theirs.equals(offsets.get(partition));
        }
    }

    /** To be called before a plan's commits are sent. */
    void sending(GroupPlan plan) {
        plan.commits().keySet().forEach(group -> appearedAt.put(group, 0L));
        plan.commits()
                .forEach((group, offsets) -> offsets.forEach((partition, offset) -> {
                    Topic topic = topics.get(partition.topic());
                    Seen seen = topic == null ? null : topic.seen.get(group);

                    if (seen != null) {
                        seen.sent.put(partition, CommittedOffset.of(offset));
                    }
                }));
    }

    boolean isLocal(Pair pair) {
        Topic topic = topics.get(pair.partition().topic());
        return topic != null && topic.local.contains(pair.group());
    }

    /** Returns the entries for a topic's record. Further groups, and ids that the state topic would alter, last for this lease only. */
    List<String> entries(String name, List<String> recorded) {
        Topic topic = topics.get(name);
        return topic == null
                ? recorded
                : topic.local.stream()
                        .filter(group ->
                                !group.isEmpty() && Printable.line(group).equals(group))
                        .limit(RecordValue.GroupSync.MOST_OWN_PLACES)
                        .toList();
    }

    /** Returns by group the topics in which it {@link #runsOnBoth}. */
    Map<String, Set<String>> onBoth(GroupRound round) {
        Map<String, Set<String>> found = new TreeMap<>();
        Set<String> replicating =
                round.facts().replicating().stream().map(TopicPartition::topic).collect(Collectors.toSet());
        topics.forEach((name, topic) -> topic.local.stream()
                .filter(group -> replicating.contains(name)
                        && !round.isUnread(group)
                        && runsOnBoth(
                                name,
                                round.source().groups().get(group) == GroupList.Kind.ACTIVE,
                                round.committed().offsets().getOrDefault(group, Map.of()),
                                round.local().groups().get(group) == GroupList.Kind.ACTIVE,
                                round.present().offsets().getOrDefault(group, Map.of())))
                .forEach(group ->
                        found.computeIfAbsent(group, _ -> new TreeSet<>()).add(name)));
        return found;
    }
}
