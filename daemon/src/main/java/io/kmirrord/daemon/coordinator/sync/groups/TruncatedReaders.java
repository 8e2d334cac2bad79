// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.sync.groups;

import io.kmirrord.daemon.coordinator.sync.PartitionMaps;
import io.kmirrord.model.permission.Permission;
import io.kmirrord.model.permission.Resource;
import io.kmirrord.model.permission.Role;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.apache.kafka.common.TopicPartition;

/**
 * Groups of the destination that a truncation affects, whether or not a mirror syncs them. Immutable.
 *
 * @param readers sorted by group and partition
 * @param unknown why some groups could not be checked; empty if {@code readers} is complete
 */
public record TruncatedReaders(List<Reader> readers, List<String> unknown) {
    public TruncatedReaders {
        readers = readers.stream()
                .sorted(Comparator.comparing(Reader::group).thenComparing(Reader::partition, PartitionMaps.BY_NAME))
                .toList();
        unknown = List.copyOf(unknown);
    }

    /**
     * A group that has, or may have, read past the truncation offset of a partition.
     *
     * @param offset committed, -1 if there is none
     * @param active the group has members, whose positions no commit by the daemon can move
     */
    public record Reader(String group, TopicPartition partition, long offset, boolean active) {}

    /**
     * Finds the groups without members whose committed offset is above the truncation offset, and the groups with members
     * that consume the partition: the position of a member can be above the offset that it committed. Blocks.
     *
     * @param clusters the destination's groups, one for each type
     * @param truncateTo the log end offsets after the truncation
     * @throws io.kmirrord.daemon.threads.NoAnswerException if the destination does not respond
     */
    public static TruncatedReaders find(List<ClusterGroups> clusters, Map<TopicPartition, Long> truncateTo) {
        List<Reader> readers = new ArrayList<>();
        Set<String> unknown = new TreeSet<>();
        if (!truncateTo.isEmpty()) {
            clusters.forEach(cluster -> find(cluster, truncateTo, readers, unknown));
        }
        return new TruncatedReaders(readers, List.copyOf(unknown));
    }

    private static void find(
            ClusterGroups cluster, Map<TopicPartition, Long> truncateTo, List<Reader> readers, Set<String> unknown) {
        GroupList list = cluster.list(GroupScope.ALL);
        unknown.addAll(list.problems());
        if (!list.hidden().isEmpty()) {
            unknown.add("the destination may omit groups; "
                    + Permission.DESCRIBE_ALL_GROUPS.on(Resource.WILDCARD).advice(Role.DAEMON));
        }
        Set<String> groups = GroupScope.ALL.of(list);
        Set<String> active = groups.stream()
                .filter(group -> list.groups().get(group) == GroupList.Kind.ACTIVE)
                .collect(Collectors.toSet());
        GroupOffsets committed = cluster.offsets(groups);
        committed.failed().forEach((group, why) -> unknown.add("group " + group + ": " + why));
        Map<String, Set<TopicPartition>> assigned = cluster.assignments(active);
        committed.offsets().forEach((group, offsets) -> {
            Set<TopicPartition> partitions = new HashSet<>(offsets.keySet());
            partitions.addAll(assigned.getOrDefault(group, Set.of()));
            for (TopicPartition partition : partitions) {
                Long end = truncateTo.get(partition);
                CommittedOffset own = offsets.get(partition);
                long offset = own == null ? -1 : own.offset();
                if (end != null && (active.contains(group) || offset > end)) {
                    readers.add(new Reader(group, partition, offset, active.contains(group)));
                }
            }
        });
    }

    /** Returns the groups that have members. */
    public SortedSet<String> activeGroups() {
        return readers.stream()
                .filter(Reader::active)
                .map(Reader::group)
                .collect(Collectors.toCollection(TreeSet::new));
    }
}
