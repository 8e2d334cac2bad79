// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.sync.diff;

import io.kmirrord.daemon.coordinator.sync.PartitionMaps;
import io.kmirrord.daemon.coordinator.sync.groups.CommittedOffset;
import io.kmirrord.daemon.coordinator.sync.groups.GroupList;
import io.kmirrord.model.diff.Difference;
import io.kmirrord.model.diff.Subject;
import io.kmirrord.statemachine.StateName;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/**
 * Compares the committed offsets of groups for partitions of mirror topics. Epochs and metadata are not compared, because an offset that
 * was clamped to the log's range has neither. Immutable; pure.
 *
 * @param states of the partitions that are compared
 * @param source the committed offsets of the mirror's groups on the source, by group; read before the destination's
 * @param here the same for the destination
 * @param kinds of the groups on the destination
 * @param reported groups that the last round of the sync skipped, by group, and by group and partition
 * @param syncing whether the offsets that the sync committed last were read within a few intervals
 * @param intervalMs between two rounds
 */
public record GroupComparison(
        Map<TopicPartition, StateName> states,
        Map<String, Map<TopicPartition, CommittedOffset>> source,
        Map<String, Map<TopicPartition, CommittedOffset>> here,
        Map<String, GroupList.Kind> kinds,
        Map<String, String> reported,
        boolean syncing,
        long intervalMs) {
    public GroupComparison {
        states = PartitionMaps.copyOf(states);
        source = Map.copyOf(source);
        here = Map.copyOf(here);
        kinds = Map.copyOf(kinds);
        reported = Map.copyOf(reported);
    }

    /** Compares the groups that are known on both sides, or known to be on one only. */
    public List<Difference> differences() {
        SortedSet<String> groups = new TreeSet<>(source.keySet());
        groups.addAll(here.keySet());
        List<Difference> found = new ArrayList<>();
        for (String group : groups) {
            Map<TopicPartition, CommittedOffset> theirs = source.getOrDefault(group, Map.of());
            Map<TopicPartition, CommittedOffset> ours = here.getOrDefault(group, Map.of());
            SortedSet<TopicPartition> partitions = new TreeSet<>(PartitionMaps.BY_NAME);
            partitions.addAll(theirs.keySet());
            partitions.addAll(ours.keySet());
            partitions.retainAll(states.keySet());
            for (TopicPartition partition : partitions) {
                compare(found, group, partition, theirs.get(partition), ours.get(partition));
            }
        }
        return found;
    }

    private void compare(
            List<Difference> found,
            String group,
            TopicPartition partition,
            @Nullable CommittedOffset theirs,
            @Nullable CommittedOffset ours) {
        if (theirs != null && ours != null && theirs.offset() == ours.offset()) {
            return;
        }
        long behind = theirs == null || ours == null ? 0 : theirs.offset() - ours.offset();
        String known = reported.getOrDefault(group, reported.get(group + " in " + partition));
        boolean mirroring = states.get(partition) == StateName.MIRRORING;
        boolean ordinary = behind > 0
                && mirroring
                && syncing
                && known == null
                && kinds.get(group) != GroupList.Kind.ACTIVE
                && kinds.get(group) != GroupList.Kind.OTHER;
        found.add(Difference.of(
                Subject.GROUPS,
                group + " " + partition,
                offset(theirs),
                offset(ours),
                note(group, partition, behind, ordinary, known),
                ordinary));
    }

    private String note(String group, TopicPartition partition, long behind, boolean ordinary, @Nullable String known) {
        List<String> words = new ArrayList<>();
        if (behind != 0) {
            words.add(behind > 0 ? "behind by " + behind : "ahead by " + -behind);
        }
        if (ordinary) {
            words.add("synced every " + intervalMs + " ms");
        } else if (kinds.get(group) == GroupList.Kind.ACTIVE) {
            words.add("has active members on the destination, which commit their own offsets");
        } else if (kinds.get(group) == GroupList.Kind.OTHER) {
            words.add("is not a consumer group on the destination; rename one of the two groups");
        } else if (states.get(partition) != StateName.MIRRORING) {
            words.add("not synced while the partition is " + states.get(partition));
        } else if (known != null) {
            words.add(known);
        } else if (!syncing) {
            words.add(
                    "no group offset sync has completed recently: it waits for replication lag or fails, as `mirrorctl describe` shows");
        } else if (behind < 0) {
            words.add("the sync does not rewind it unless the offset is rewound on the source");
        }
        return String.join("; ", words);
    }

    private static @Nullable String offset(@Nullable CommittedOffset committed) {
        return committed == null ? null : "offset " + committed.offset();
    }
}
