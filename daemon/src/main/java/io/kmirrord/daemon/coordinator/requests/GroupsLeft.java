// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.requests;

import static io.kmirrord.daemon.shard.Calls.await;

import io.kmirrord.daemon.sync.PartitionMaps;
import io.kmirrord.daemon.sync.diff.GroupReading;
import io.kmirrord.daemon.sync.groups.ClusterGroups;
import io.kmirrord.daemon.sync.groups.CommittedOffset;
import io.kmirrord.daemon.sync.groups.GroupList;
import io.kmirrord.daemon.sync.groups.GroupOffsets;
import io.kmirrord.daemon.sync.groups.GroupScope;
import io.kmirrord.statemachine.assessment.SkipReasons;
import io.kmirrord.statemachine.view.Skipped;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.apache.kafka.common.TopicPartition;

/**
 * Compares the group offsets of a promotion's partitions with the source. The result of a sync is not enough: it covers
 * the whole mirror, and consumers on the source can commit after it. Confined to one thread; blocks.
 */
final class GroupsLeft {
    /** Kinds of skipped items that the comparison of offsets covers, and for the promoted partitions only. */
    private static final Set<String> COMPARED = Set.of("group", "partition", "topic");

    private static final String UNREADABLE = "UNREADABLE";

    /** Only reported, because the operator chose the mirror's topics. */
    private static final String STREAMS_TOPICS_MISSING = "STREAMS_TOPICS_MISSING";

    private final Map<TopicPartition, Long> ends;
    private final Obstacle.Kind behind;
    private final Map<String, String> reasons = new HashMap<>();
    private final Set<Obstacle> obstacles = new LinkedHashSet<>();
    private final Set<String> notes = new TreeSet<>();

    /**
     * @param ends the source's high watermarks of the promoted partitions
     * @param behind the kind of a group that is behind, which depends on whether a sync can follow
     */
    GroupsLeft(Map<TopicPartition, Long> ends, Obstacle.Kind behind) {
        this.behind = behind;
        this.ends = ends;
    }

    List<Obstacle> obstacles() {
        return List.copyOf(obstacles);
    }

    /** Returns what does not prevent a promotion, such as groups that keep their own offsets on the destination. */
    List<String> notes() {
        return List.copyOf(notes);
    }

    /** Takes the items that the final sync skipped. */
    void synced(List<Skipped> skipped) {
        for (Skipped one : skipped) {
            if (!SkipReasons.isProblem(one.reason())) {
                continue;
            }
            String text = one.kind() + " " + one.name() + ": " + one.text();
            if (!COMPARED.contains(one.kind())) {
                obstacles.add(one.reason().equals(UNREADABLE) ? Obstacle.passing(text) : Obstacle.lasting(text));
            } else if (one.kind().equals("group") && one.reason().equals(UNREADABLE)) {
                // The source no longer lists a group that our principal may not describe, so only the sync knows it.
                obstacles.add(Obstacle.passing(text));
            } else if (one.reason().equals(STREAMS_TOPICS_MISSING)) {
                notes.add(text);
            } else if (one.kind().equals("group")) {
                reasons.put(one.name(), one.text());
            }
        }
    }

    /**
     * Reads one type of groups from both clusters, the source first.
     *
     * @throws NoAnswerException if a cluster does not respond
     */
    void compare(ClusterGroups source, ClusterGroups destination, GroupScope scope) {
        GroupReading theirs = GroupReading.of(source, scope);
        Set<String> groups = new TreeSet<>();
        theirs.offsets().offsets().forEach((group, offsets) -> {
            if (offsets.keySet().stream().anyMatch(ends::containsKey)) {
                groups.add(group);
            }
        });
        theirs.list()
                .problems()
                .forEach(why -> obstacles.add(Obstacle.passing("the source's list of groups is incomplete: " + why)));
        theirs.list()
                .hidden()
                .forEach(entry -> obstacles.add(Obstacle.lasting(
                        "groups " + entry + ": " + GroupList.HIDDEN + "; " + GroupList.HIDDEN_REMEDY)));
        new TreeMap<>(theirs.offsets().failed()).forEach((group, why) -> unreadable(group, "the source", why));
        if (groups.isEmpty()) {
            return;
        }
        GroupList local = await(() -> destination.list(scope));
        GroupOffsets ours = await(() -> destination.offsets(groups));
        for (String group : groups) {
            String why = ours.failed().get(group);
            if (local.groups().get(group) == GroupList.Kind.ACTIVE) {
                notes.add("group " + group + " has active members on the destination, which commit their own offsets");
            } else if (why != null) {
                unreadable(group, "the destination", why);
            } else {
                compare(
                        group,
                        theirs.offsets().offsets().getOrDefault(group, Map.of()),
                        ours.offsets().getOrDefault(group, Map.of()));
            }
        }
    }

    private void unreadable(String group, String side, String why) {
        obstacles.add(Obstacle.passing("group " + group + ": its offsets cannot be read on " + side + ": " + why));
    }

    /** Names the first partition in which a group is behind, or else the first in which it is ahead. */
    private void compare(
            String group,
            Map<TopicPartition, CommittedOffset> source,
            Map<TopicPartition, CommittedOffset> destination) {
        String ahead = null;
        for (TopicPartition partition : source.keySet().stream()
                .filter(ends::containsKey)
                .sorted(PartitionMaps.BY_NAME)
                .toList()) {
            long theirs = Objects.requireNonNull(source.get(partition)).offset();
            CommittedOffset ours = destination.get(partition);
            String text = "group " + group + " has offset " + theirs + " in " + partition + " on the source and "
                    + (ours == null ? "none" : ours.offset()) + " on the destination";
            // An offset beyond the end of the log is synced as the end.
            if (ours == null || ours.offset() < Math.min(theirs, ends.getOrDefault(partition, theirs))) {
                obstacles.add(
                        new Obstacle(behind, text + (reasons.containsKey(group) ? ": " + reasons.get(group) : "")));
                return;
            }
            ahead = ahead == null && ours.offset() > theirs ? text : ahead;
        }
        if (ahead != null) {
            notes.add(ahead + ", which is kept");
        }
    }
}
