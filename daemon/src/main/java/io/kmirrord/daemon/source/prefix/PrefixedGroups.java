// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.source.prefix;

import io.kmirrord.daemon.coordinator.sync.configs.ClusterConfigs;
import io.kmirrord.daemon.coordinator.sync.groups.ClusterGroups;
import io.kmirrord.daemon.coordinator.sync.groups.CommittedOffset;
import io.kmirrord.daemon.coordinator.sync.groups.GroupList;
import io.kmirrord.daemon.coordinator.sync.groups.GroupMember;
import io.kmirrord.daemon.coordinator.sync.groups.GroupOffsets;
import io.kmirrord.daemon.coordinator.sync.groups.GroupScope;
import io.kmirrord.daemon.coordinator.sync.groups.LogRanges;
import io.kmirrord.daemon.coordinator.sync.groups.LogStarts;
import io.kmirrord.daemon.coordinator.sync.groups.OffsetsLog;
import io.kmirrord.model.settings.TopicNames;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import org.apache.kafka.common.TopicPartition;

/** The groups and logs of a source under the destination's topic names. Group ids are unchanged. Thread-safe; blocks. */
final class PrefixedGroups implements ClusterGroups {
    static final String UNMAPPED = "its name lacks the mirror's topic prefix; stop the topic";

    private final ClusterGroups source;
    private final Renaming<TopicPartition> partitions;

    PrefixedGroups(ClusterGroups source, TopicNames names) {
        this.source = source;
        this.partitions = Renaming.ofPartitions(names);
    }

    @Override
    public GroupList list(GroupScope scope) {
        return source.list(scope);
    }

    @Override
    public GroupOffsets offsets(Set<String> groups) {
        GroupOffsets response = source.offsets(groups);
        Map<String, Map<TopicPartition, CommittedOffset>> offsets = new HashMap<>(response.offsets());
        offsets.replaceAll((group, committed) -> partitions.local(committed));
        return new GroupOffsets(offsets, response.failed(), response.denied());
    }

    @Override
    public Map<String, List<GroupMember>> members(Set<String> groups) {

        Map<String, List<GroupMember>> renamed = new HashMap<>(source.members(groups));
        renamed.replaceAll((group, members) -> members.stream()
                .map(member -> new GroupMember(member.clientId(), partitions.local(member.assigned())))
                .toList());
        return renamed;
    }

    @Override
    public Set<String> topics() {
        return source.topics();
    }

    @Override
    public LogStarts logStarts(Set<TopicPartition> requested) {
        return lookUp(requested, source::logStarts);
    }

    @Override
    public LogStarts logStarts(Set<TopicPartition> requested, long sinceMs) {
        return lookUp(requested, renamed -> source.logStarts(renamed, sinceMs));
    }

    @Override
    public LogStarts stableEnds(Set<TopicPartition> requested) {
        return lookUp(requested, source::stableEnds);
    }

    private LogStarts lookUp(Set<TopicPartition> requested, Function<Set<TopicPartition>, LogStarts> request) {
        LogStarts response = request.apply(partitions.source(requested));
        return new LogStarts(
                partitions.local(response.starts()), partitions.local(response.failed(), requested, UNMAPPED));
    }

    @Override
    public LogRanges logs(Set<TopicPartition> requested) {
        LogRanges response = source.logs(partitions.source(requested));
        return new LogRanges(
                partitions.local(response.ranges()), partitions.local(response.failed(), requested, UNMAPPED));
    }

    @Override
    public ClusterConfigs configs() {
        return source.configs();
    }

    @Override
    public Duration retention() {
        return source.retention();
    }

    @Override
    public OffsetsLog offsetsLog() {
        return source.offsetsLog();
    }
}
