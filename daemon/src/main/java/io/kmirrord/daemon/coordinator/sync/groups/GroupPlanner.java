// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.sync.groups;

import io.kmirrord.daemon.coordinator.sync.groups.GroupPlan.Outcome;
import io.kmirrord.daemon.coordinator.sync.groups.GroupPlan.Pair;
import io.kmirrord.model.assessment.SyncReason;
import io.kmirrord.model.settings.Plural;
import io.kmirrord.model.view.Skipped;
import io.kmirrord.statemachine.StateName;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/** Collects the decisions of a round. Confined to one thread. */
final class GroupPlanner {
    private final Map<String, Map<TopicPartition, OffsetAndMetadata>> commits = new HashMap<>();
    private final Map<String, Set<TopicPartition>> removals = new HashMap<>();
    private final Map<Pair, Outcome> outcomes = new HashMap<>();
    private final Set<TopicPartition> undecided = new HashSet<>();
    private final Map<String, Skipped> skipped = new TreeMap<>();
    private final Map<String, Set<String>> notMirroring = new TreeMap<>();

    private boolean heldBack;

    /** Returns a group id as it is shown to operators, even if it is empty. */
    static String shown(String group) {
        return group.isEmpty() ? "''" : group;
    }

    void commit(Pair pair, OffsetAndMetadata offset) {
        commits.computeIfAbsent(pair.group(), name -> new HashMap<>()).put(pair.partition(), offset);
    }

    void remove(String group, Set<TopicPartition> partitions) {
        removals.computeIfAbsent(group, name -> new HashSet<>()).addAll(partitions);
    }

    void outcome(Pair pair, Outcome outcome) {
        outcomes.put(pair, outcome);
    }

    void owesNoCut(Pair pair) {
        outcomes.computeIfPresent(pair, (same, outcome) -> new Outcome(outcome.status(), outcome.theirs(), -1));
    }

    void active(Pair pair) {
        skip(
                "group",
                shown(pair.group()),
                SyncReason.GROUP_ACTIVE.name(),
                "has active members on the destination, which commit their own offsets");
    }

    void ahead(Pair pair) {
        skip(
                "group",
                shown(pair.group()) + " in " + pair.partition(),
                SyncReason.LOCAL_AHEAD.name(),
                "is ahead of the replicated source offset: it is kept until the source offset passes it or is"
                        + " rewound");
    }

    /** An offset stays below the source's, because records that may be its output are not replicated yet. */
    void heldBack() {
        heldBack = true;
    }

    void onBoth(String group, Set<String> topics, GroupType type) {
        skip(
                "group",
                shown(group),
                SyncReason.GROUP_ON_BOTH.name(),
                "runs on both clusters, so the sync does not advance it; " + LocalGroups.remedy(type, group, topics)
                        + ". If both are intended, add it to groups.exclude");
    }

    void deletedButUsed(String group, String topic) {
        skip(
                "group",
                shown(group) + " in " + topic,
                SyncReason.LOCAL_AHEAD.name(),
                "has offsets that the source does not have: they are kept, because the group was used on the"
                        + " destination");
    }

    void deletedOfUnknownOrigin(String group, String topic, GroupType type) {
        skip(
                "group",
                shown(group) + " in " + topic,
                SyncReason.DELETED_ON_SOURCE.name(),
                "has offsets that the source no longer has: they are kept, because the coordinator changed and a"
                        + " consumer on the destination may have committed them; delete them on the destination with "
                        + type.tool() + " --delete-offsets, or add the group to groups.exclude");
    }

    void deletionUnconfirmed(String group, String topic, String why) {
        skip(
                "group",
                shown(group),
                SyncReason.DELETION_UNCONFIRMED.name(),
                "the source no longer reports offsets in " + topic + ", but they are kept until their deletion is"
                        + " confirmed: " + why);
    }

    void aheadOfCopy(Pair pair, long records) {
        skip(
                "group",
                shown(pair.group()) + " in " + pair.partition(),
                SyncReason.AHEAD_OF_COPY.name(),
                "has consumed " + Plural.of(records, "record") + " on the source beyond what has been replicated");
    }

    void notMirroring(TopicPartition partition, @Nullable StateName state) {
        notMirroring
                .computeIfAbsent(partition.topic(), name -> new TreeSet<>())
                .add(state == null ? StateName.UNKNOWN.name() : state.name());
    }

    void otherKind(String group) {
        skip(
                "group",
                shown(group),
                SyncReason.OTHER_KIND.name(),
                "is a group of another type on the destination; rename one of the two groups");
    }

    void logMoved(TopicPartition partition) {
        undecided.add(partition);
        skip(
                "partition",
                partition.toString(),
                SyncReason.LOG_MOVED.name(),
                "its log start offset was above its end offset when checked, as happens just after mirroring"
                        + " restarts: its groups wait for the next sync");
    }

    void logUnread(TopicPartition partition, String why) {
        undecided.add(partition);
        skip(
                "partition",
                partition.toString(),
                SyncReason.LOG_UNREADABLE.name(),
                "its groups are not synced yet, because its log start and end offsets cannot be read on the"
                        + " destination: " + why);
    }

    void sourceUnread(TopicPartition partition, String why) {
        undecided.add(partition);
        skip(
                "partition",
                partition.toString(),
                SyncReason.SOURCE_LOG_UNREADABLE.name(),
                "its groups are not synced yet, because the source does not report its records below the"
                        + " destination's log start offset: " + why);
    }

    void unreadable(String group, String where, String why) {
        skip(
                "group",
                shown(group),
                SyncReason.UNREADABLE.name(),
                "its offsets cannot be read on " + where + ": " + why);
    }

    void unlisted(String where, String why) {
        skip("coordinator", where, SyncReason.UNREADABLE.name(), "groups of a coordinator cannot be listed: " + why);
    }

    void hidden(String entry) {
        skip(
                "groups",
                entry,
                SyncReason.SOURCE_UNAUTHORIZED.name(),
                GroupList.HIDDEN + "; " + GroupList.remedy(List.of(entry)));
    }

    private void skip(String kind, String name, String reason, String text) {
        skipped.putIfAbsent(kind + " " + name + " " + reason, new Skipped(kind, name, reason, text));
    }

    GroupPlan plan(OffsetSnapshots.Released released) {
        // Once such a partition is recorded, the end of its first replication is no longer looked up.
        released.firstEnds().forEach((partition, end) -> {
            if (end == OffsetSnapshots.UNREAD) {
                undecided.add(partition);
            }
        });
        if (heldBack) {
            released.awaited()
                    .forEach((topic, until) -> skip(
                            "topic",
                            topic,
                            SyncReason.AWAITS_RECORDS.name(),
                            "group offsets that were read on the source are not committed until " + until));
        }
        notMirroring.forEach((topic, states) -> skip(
                "topic",
                topic,
                SyncReason.NOT_MIRRORING.name(),
                "group offsets are not synced for partitions that are " + String.join(", ", states)));
        return new GroupPlan(
                commits,
                removals,
                outcomes,
                List.copyOf(skipped.values()),
                undecided,
                heldBack ? released.readMs() : -1,
                released.firstEnds());
    }
}
