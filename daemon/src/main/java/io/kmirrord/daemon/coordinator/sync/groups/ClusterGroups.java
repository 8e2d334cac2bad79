// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.sync.groups;

import io.kmirrord.daemon.coordinator.sync.configs.ClusterConfigs;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.kafka.common.TopicPartition;

/** Reads the consumer groups of a cluster, and the start and end offsets of its logs. Thread-safe; blocks. */
public interface ClusterGroups {

    /**
     * Queries every coordinator for the groups that our principal may describe.
     *
     * @param scope the groups for which the list says whether it is complete; it contains other groups too
     */
    GroupList list(GroupScope scope);

    GroupOffsets offsets(Set<String> groups);

    /** Requests the end offsets of {@code __consumer_offsets}, which are unknown without DESCRIBE on that topic. */
    OffsetsLog offsetsLog();

    /**
     * Requests the members of consumer groups. Groups that are not consumer groups, such as those of Kafka
     * Connect, and groups that our principal may not describe are left out.
     */
    Map<String, List<GroupMember>> members(Set<String> groups);

    /** Requests the partitions that are assigned to the {@link #members} of each group. */
    default Map<String, Set<TopicPartition>> assignments(Set<String> groups) {
        return members(groups).entrySet().stream()
                .collect(Collectors.toMap(
                        Map.Entry::getKey,
                        group -> group.getValue().stream()
                                .flatMap(member -> member.assigned().stream())
                                .collect(Collectors.toSet())));
    }

    /** Requests the names of the topics that our principal may describe, as the cluster's own clients see them: no prefix is applied. */
    Set<String> topics();

    /** Returns the configs of groups, by group id. */
    ClusterConfigs configs();

    /** Requests log start offsets from the leaders; a leader that does not respond within a few seconds counts as failed. */
    LogStarts logStarts(Set<TopicPartition> partitions);

    /** Requests the offset of the first record that is not older than a time; -1 if there is none. */
    LogStarts logStarts(Set<TopicPartition> partitions, long sinceMs);

    /** Requests the leaders' last stable offsets: below them no transaction is open. */
    LogStarts stableEnds(Set<TopicPartition> partitions);

    /** Requests log start and end offsets from the leaders; a leader that does not respond within a few seconds counts as failed. */
    LogRanges logs(Set<TopicPartition> partitions);

    /**
     * Requests how long the offsets of a group without members are retained after their commit; returns Kafka's default if access is
     * denied.
     */
    Duration retention();

    /** The same as {@link #logs}, without those that failed. */
    default Map<TopicPartition, LogRange> ranges(Set<TopicPartition> partitions) {
        return logs(partitions).ranges();
    }
}
