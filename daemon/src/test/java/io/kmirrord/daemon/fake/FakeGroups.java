// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.fake;

import io.kmirrord.daemon.coordinator.sync.groups.ClusterGroups;
import io.kmirrord.daemon.coordinator.sync.groups.CommittedOffset;
import io.kmirrord.daemon.coordinator.sync.groups.GroupList;
import io.kmirrord.daemon.coordinator.sync.groups.GroupMember;
import io.kmirrord.daemon.coordinator.sync.groups.GroupOffsets;
import io.kmirrord.daemon.coordinator.sync.groups.GroupScope;
import io.kmirrord.daemon.coordinator.sync.groups.LogRange;
import io.kmirrord.daemon.coordinator.sync.groups.LogRanges;
import io.kmirrord.daemon.coordinator.sync.groups.LogStarts;
import io.kmirrord.daemon.coordinator.sync.groups.OffsetsLog;
import io.kmirrord.daemon.threads.Calls;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/** Groups and logs of a cluster in memory. Thread-safe by one lock. */
public final class FakeGroups implements ClusterGroups {
    public static final Duration RETENTION = Duration.ofMinutes(20);

    private final Map<String, GroupList.Kind> kinds = new HashMap<>();
    private final Map<String, Map<TopicPartition, CommittedOffset>> offsets = new HashMap<>();
    private final Map<String, String> failed = new HashMap<>();
    private final Set<String> denied = new HashSet<>();
    private final Map<TopicPartition, LogRange> logs = new HashMap<>();
    private final Map<TopicPartition, Long> young = new HashMap<>();
    private final Map<TopicPartition, Long> stable = new HashMap<>();
    private final Set<TopicPartition> growing = new HashSet<>();
    private final List<String> problems = new ArrayList<>();
    private final Map<String, List<GroupMember>> assigned = new HashMap<>();
    private final FakeConfigs configs = new FakeConfigs();
    private final Set<String> configurable = new HashSet<>();
    private final Set<String> joined = new HashSet<>();
    private Set<String> topics = Set.of();
    private List<String> hidden = List.of();
    private @Nullable RuntimeException failure;
    private int rangesAsked;
    private OffsetsLog offsetsLog = OffsetsLog.UNKNOWN;

    /** Sets the exception that every request fails with; null for none. */
    public synchronized void fail(@Nullable RuntimeException reason) {
        failure = reason;
    }

    public synchronized void kind(String group, GroupList.Kind kind) {
        kinds.put(group, kind);
    }

    /** Marks a group as having had members. */
    public synchronized void join(String group) {
        joined.add(group);
    }

    /** Stops listing a group, as if it may not be described. */
    public synchronized void unlist(String group) {
        kinds.remove(group);
    }

    public synchronized void delete(String group, Set<TopicPartition> partitions) {
        offsets.getOrDefault(group, new HashMap<>()).keySet().removeAll(partitions);
    }

    public synchronized void delete(String group) {
        kinds.remove(group);
        offsets.remove(group);
    }

    public synchronized void commit(String group, TopicPartition partition, CommittedOffset offset) {
        kinds.putIfAbsent(group, GroupList.Kind.EMPTY);
        offsets.computeIfAbsent(group, name -> new HashMap<>()).put(partition, offset);
    }

    public synchronized void log(TopicPartition partition, long start, long end) {
        logs.put(partition, new LogRange(start, end));
    }

    /** Makes the records from an offset onward newer than any requested timestamp. By default, all records are older. */
    public synchronized void young(TopicPartition partition, long from) {
        young.put(partition, from);
    }

    /** Makes a partition stop responding. */
    public synchronized void noLog(TopicPartition partition) {
        logs.remove(partition);
    }

    /** Adds a record whenever it is requested. */
    public synchronized void grow(TopicPartition partition) {
        growing.add(partition);
    }

    /** Makes a group's offsets unreadable; null: readable again. */
    public synchronized void unreadable(String group, @Nullable String why) {
        if (why == null) {
            failed.remove(group);
        } else {
            failed.put(group, why);
        }
    }

    /** Makes a group's offsets unreadable to our principal. */
    public synchronized void deny(String group) {
        failed.put(group, "not authorized");
        denied.add(group);
    }

    /** Makes a coordinator unresponsive while its groups are still listed; null makes all coordinators respond again. */
    public synchronized void problem(@Nullable String why) {
        if (why == null) {
            problems.clear();
        } else {
            problems.add(why);
        }
    }

    public synchronized @Nullable CommittedOffset committed(String group, TopicPartition partition) {
        return offsets.getOrDefault(group, Map.of()).get(partition);
    }

    public synchronized GroupList.@Nullable Kind kind(String group) {
        return kinds.get(group);
    }

    /** Returns the number of requests for offset ranges. */
    public synchronized int rangesAsked() {
        return rangesAsked;
    }

    /** Opens a transaction at an offset. */
    public synchronized void openTransaction(TopicPartition partition, long firstOffset) {
        stable.put(partition, firstOffset);
    }

    @Override
    public synchronized LogStarts stableEnds(Set<TopicPartition> partitions) {
        LogRanges found = logs(partitions);
        Map<TopicPartition, Long> ends = new HashMap<>();
        found.ranges().forEach((partition, range) -> ends.put(partition, stable.getOrDefault(partition, range.end())));
        return new LogStarts(ends, found.failed());
    }

    @Override
    public synchronized GroupList list(GroupScope scope) {
        failIfSet();
        return new GroupList(kinds, problems, hidden, configurable, joined);
    }

    @Override
    public synchronized GroupOffsets offsets(Set<String> groups) {
        Map<String, Map<TopicPartition, CommittedOffset>> found = new HashMap<>();
        Map<String, String> unread = new HashMap<>();
        for (String group : groups) {
            String why = failed.get(group);
            if (why == null) {
                found.put(group, Map.copyOf(offsets.getOrDefault(group, Map.of())));
            } else {
                unread.put(group, why);
            }
        }
        Set<String> withheld = new HashSet<>(denied);
        withheld.retainAll(unread.keySet());
        return new GroupOffsets(found, unread, withheld);
    }

    @Override
    public Duration retention() {
        return RETENTION;
    }

    @Override
    public synchronized LogStarts logStarts(Set<TopicPartition> partitions) {
        Map<TopicPartition, Long> starts = new HashMap<>();
        Map<TopicPartition, String> unread = new HashMap<>();
        for (TopicPartition partition : partitions) {
            LogRange log = logs.get(partition);
            if (log == null) {
                unread.put(partition, "no leader");
            } else {
                starts.put(partition, log.start());
            }
        }
        return new LogStarts(starts, unread);
    }

    @Override
    public synchronized LogStarts logStarts(Set<TopicPartition> partitions, long sinceMs) {
        Map<TopicPartition, Long> starts = new HashMap<>();
        partitions.forEach(partition -> starts.put(partition, young.getOrDefault(partition, -1L)));
        return new LogStarts(starts, Map.of());
    }

    @Override
    public synchronized LogRanges logs(Set<TopicPartition> partitions) {
        if (!partitions.isEmpty()) {
            rangesAsked++;
        }
        growing.forEach(partition ->
                logs.computeIfPresent(partition, (name, log) -> new LogRange(log.start(), log.end() + 1)));
        Map<TopicPartition, LogRange> found = new HashMap<>(logs);
        found.keySet().retainAll(partitions);
        Map<TopicPartition, String> unread = new HashMap<>();
        partitions.forEach(partition -> {
            if (!found.containsKey(partition)) {
                unread.put(partition, "no leader");
            }
        });
        return new LogRanges(found, unread);
    }

    /** Reports entries of groups.include whose groups may be missing from the list. */
    public synchronized void hide(String... entries) {
        hidden = List.of(entries);
    }

    /** Gives a group a member that is assigned a partition. */
    public synchronized void assign(String group, TopicPartition partition) {
        kinds.put(group, GroupList.Kind.ACTIVE);
        assigned.put(group, List.of(new GroupMember("consumer-1", Set.of(partition))));
    }

    /** Sets the members of a group, without changing how it is listed. */
    public synchronized void member(String group, GroupMember... members) {
        assigned.put(group, List.of(members));
    }

    @Override
    public synchronized Map<String, List<GroupMember>> members(Set<String> groups) {
        Map<String, List<GroupMember>> found = new HashMap<>(assigned);
        found.keySet().retainAll(groups);
        return found;
    }

    /** Gives a group a protocol to which group configs apply. */
    public synchronized void configurable(String group) {
        configurable.add(group);
    }

    @Override
    public FakeConfigs configs() {
        return configs;
    }

    /** Sets the topics that the cluster lists. */
    public synchronized void listTopics(String... names) {
        topics = Set.of(names);
    }

    @Override
    public synchronized Set<String> topics() {
        return topics;
    }

    public synchronized void offsetsLog(OffsetsLog log) {
        offsetsLog = log;
    }

    @Override
    public synchronized OffsetsLog offsetsLog() {
        return offsetsLog;
    }

    private void failIfSet() {
        if (failure != null) {
            throw Calls.failure("a request", failure);
        }
    }
}
