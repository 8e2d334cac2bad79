// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.sync.groups;

import io.kmirrord.bridge.timers.LongTimers;
import io.kmirrord.daemon.coordinator.sync.groups.GroupPlan.Pair;
import io.kmirrord.model.settings.Printable;
import io.kmirrord.model.view.RecordValue;
import io.kmirrord.model.view.SyncedGroup;
import io.kmirrord.statemachine.StateName;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;

/**
 * Tracks which offsets on the destination only the sync wrote, for every group that had an offset on the source in a topic's current
 * generation. The next coordinator continues from {@link #entries}. Confined to one thread at a time.
 */
final class OffsetOrigins {
    /** The size limit of a topic's entries in the state topic. Further groups are tracked only until the coordinator changes. */
    private static final int MOST_BYTES = 200_000;

    private static final int ENTRY_BYTES = 108;
    /** Consumers without group membership commit continuously, so records that only renew digests are rationed. */
    private static final long RENEWAL_MS = LongTimers.of(Duration.ofMinutes(5)).toMillis();

    private static final int RENEWALS_IN_A_BURST = 10;

    private final Map<String, Topic> topics = new TreeMap<>();
    /** The topics that rounds observe. The others keep their known origins, such as through a pause. */
    private final Set<String> mirroring = new HashSet<>();

    private static final class Topic {
        final long generation;
        final Map<String, TrackedOffsets> groups = new TreeMap<>();
        /** The entries in the state topic, when it was last read. */
        List<SyncedGroup> recorded;
        /** The time by which the ration will have paid for all renewals so far. */
        long renewedUntilMs;

        Topic(long generation, List<SyncedGroup> recorded) {
            this.generation = generation;
            this.recorded = recorded;
            recorded.forEach(one -> groups.put(one.group(), new TrackedOffsets(one)));
        }

        /** Charges a record to the ration if it only renewed digests. */
        void read(List<SyncedGroup> entries, long nowMs) {
            if (!entries.equals(recorded) && withoutDigests(entries).equals(withoutDigests(recorded))) {
                renewedUntilMs = Math.max(renewedUntilMs, nowMs) + RENEWAL_MS;
            }
            recorded = entries;
        }
    }

    /** Offsets of a group in one topic that the destination has and the source has not. */
    record Orphans(String group, String topic, Set<TopicPartition> partitions, TrackedOffsets tracked) {
        /** Returns whether the source lacks all of the group's offsets in the topic. */
        boolean isWhole() {
            return partitions.size() == tracked.size();
        }
    }

    /** Follows the topics that have a MIRRORING partition. To be called before each reading. */
    void enter(GroupFacts facts, long nowMs) {
        mirroring.clear();
        facts.states().forEach((partition, state) -> {
            if (state == StateName.MIRRORING) {
                mirroring.add(partition.topic());
            }
        });
        topics.entrySet()
                .removeIf(
                        one -> one.getValue().generation != facts.generations().getOrDefault(one.getKey(), -1L));
        for (String name : mirroring) {
            List<SyncedGroup> recorded = facts.recorded(name).groups();
            topics.computeIfAbsent(name, same -> new Topic(facts.generations().getOrDefault(name, -1L), recorded))
                    .read(recorded, nowMs);
        }
    }

    /** Returns the groups that must be read on both sides, also if they are not listed. */
    Set<String> groups() {
        Set<String> groups = new HashSet<>();
        forEachMirroring((name, topic) -> groups.addAll(topic.groups.keySet()));
        return groups;
    }

    /** Returns by group since when offsets in a topic have vanished, including groups that its record has no room for. */
    Map<String, Long> vanished(GroupFacts facts, String name) {
        Map<String, Long> vanished = new TreeMap<>();
        Topic topic = topics.get(name);
        if (topic == null || topic.generation != facts.generations().getOrDefault(name, -1L)) {
            facts.recorded(name).groups().forEach(one -> vanished.put(one.group(), one.vanishedMs()));
        } else {
            topic.groups.forEach((group, tracked) -> vanished.put(group, tracked.vanishedMs()));
        }
        vanished.values().removeIf(sinceMs -> sinceMs == 0);
        return vanished;
    }

    private void forEachMirroring(BiConsumer<String, Topic> action) {
        topics.forEach((name, topic) -> {
            if (mirroring.contains(name)) {
                action.accept(name, topic);
            }
        });
    }

    /** Takes a reading, and returns the offsets that it shows to be missing on the source. */
    List<Orphans> observe(GroupRound round, GroupType type) {
        round.committed()
                .offsets()
                .forEach((group, offsets) -> offsets.keySet().forEach(partition -> track(round, group, partition)));
        Map<String, Map<String, Map<TopicPartition, CommittedOffset>>> byTopic =
                round.present().byTopic();
        List<Orphans> orphans = new ArrayList<>();
        forEachMirroring((name, topic) -> {
            Map<String, Map<TopicPartition, CommittedOffset>> present = byTopic.getOrDefault(name, Map.of());
            topic.groups
                    .keySet()
                    .removeIf(group ->
                            !round.scope().means(group) || (!present.containsKey(group) && !round.isUnread(group)));
            topic.groups.forEach((group, tracked) -> {
                GroupList.Kind kind = round.local().groups().get(group);
                Map<TopicPartition, CommittedOffset> offsets = present.get(group);
                // Only a listing shows whether a group has members.
                if (offsets != null && kind != null) {
                    tracked.observe(
                            offsets,
                            kind != GroupList.Kind.EMPTY,
                            round.local().joined().contains(group),
                            partition -> round.isAsOnSource(new Pair(group, partition)));
                    Set<TopicPartition> missing =
                            DeletedOffsets.missing(type, round.source(), round.committed(), group, offsets.keySet());
                    if (!missing.isEmpty()) {
                        orphans.add(new Orphans(group, name, missing, tracked));
                    } else if (offsets.keySet().stream().allMatch(one -> round.committed(group, one) != null)) {
                        tracked.foundOnSource(round.log().end(group));
                    }
                }
            });
        });
        return orphans;
    }

    private void track(GroupRound round, String group, TopicPartition partition) {
        Topic topic = topics.get(partition.topic());
        if (topic != null) {
            topic.groups.computeIfAbsent(group, name -> {
                TrackedOffsets first = new TrackedOffsets(round.local().joined().contains(group));
                first.foundOnSource(round.log().end(group));
                return first;
            });
        }
    }

    private Optional<TrackedOffsets> tracked(String group, TopicPartition partition) {
        return Optional.ofNullable(topics.get(partition.topic())).map(topic -> topic.groups.get(group));
    }

    /** To be called before a plan's commits are sent. Lowering a consumer's offset after a truncation leaves it the consumer's. */
    void sending(GroupRound round, GroupPlan plan) {
        plan.commits()
                .forEach((group, offsets) -> offsets.forEach((partition, offset) -> {
                    boolean fromSource = round.committed(group, partition) != null;
                    if (fromSource) {
                        track(round, group, partition);
                    }
                    tracked(group, partition)
                            .filter(tracked -> fromSource || tracked.isSynced(partition))
                            .ifPresent(tracked -> tracked.sending(partition, CommittedOffset.of(offset)));
                }));
    }

    void committed(Map<String, Map<TopicPartition, OffsetAndMetadata>> commits, Set<String> refused) {
        commits.forEach((group, offsets) -> done(group, offsets.keySet(), refused, TrackedOffsets::committed));
    }

    void removed(Map<String, Set<TopicPartition>> removals, Set<String> refused) {
        removals.forEach((group, partitions) -> done(group, partitions, refused, TrackedOffsets::removed));
        topics.values()
                .forEach(topic -> topic.groups
                        .entrySet()
                        .removeIf(one -> removals.containsKey(one.getKey())
                                && one.getValue().entry(one.getKey()).isEmpty()));
    }

    private void done(
            String group,
            Set<TopicPartition> partitions,
            Set<String> refused,
            BiConsumer<TrackedOffsets, TopicPartition> change) {
        if (!refused.contains(group)) {
            partitions.forEach(partition -> tracked(group, partition).ifPresent(one -> change.accept(one, partition)));
        }
    }

    /** Returns the current entries for a topic's record, in the order of group ids. */
    List<SyncedGroup> entries(String name) {
        List<SyncedGroup> entries = new ArrayList<>();
        Topic topic = topics.get(name);
        if (topic == null) {
            return entries;
        }
        int bytes = 0;
        for (Map.Entry<String, TrackedOffsets> one : topic.groups.entrySet()) {
            String group = one.getKey();
            // The state topic does not store other ids unchanged.
            boolean storable = !group.isEmpty() && Printable.line(group).equals(group);
            if (storable && bytes + ENTRY_BYTES + group.length() <= MOST_BYTES) {
                Optional<SyncedGroup> entry = one.getValue().entry(group);
                entry.ifPresent(entries::add);
                bytes += entry.isPresent() ? ENTRY_BYTES + group.length() : 0;
            }
        }
        return entries;
    }

    /**
     * Returns whether a topic's entries are worth a record. A new group or origin always is. A new digest is only if its
     * group has no members on the source, as only such a group can be deleted.
     */
    boolean isDue(String name, List<SyncedGroup> entries, GroupRound round, long nowMs) {
        RecordValue.GroupSync recorded = round.facts().recorded(name);
        if (!withoutDigests(entries).equals(withoutDigests(recorded.groups()))) {
            return true;
        }
        Topic topic = topics.get(name);
        Set<SyncedGroup> before = new HashSet<>(recorded.groups());
        return topic != null
                && topic.renewedUntilMs < nowMs + RENEWALS_IN_A_BURST * RENEWAL_MS
                && entries.stream()
                        .anyMatch(one -> !before.contains(one)
                                && round.source().groups().get(one.group()) != GroupList.Kind.ACTIVE);
    }

    private static List<SyncedGroup> withoutDigests(List<SyncedGroup> entries) {
        return entries.stream()
                .map(one -> new SyncedGroup(one.group(), one.origin(), one.hadMembers(), "", one.vanishedMs()))
                .toList();
    }
}
