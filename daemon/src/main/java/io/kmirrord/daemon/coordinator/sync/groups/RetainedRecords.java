// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.sync.groups;

import io.kmirrord.daemon.coordinator.sync.configs.ClusterConfigs;
import io.kmirrord.daemon.coordinator.sync.configs.ConfigAnswer;
import io.kmirrord.daemon.coordinator.sync.configs.TopicConfigs;
import io.kmirrord.daemon.threads.Calls;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.TopicConfig;
import org.jspecify.annotations.Nullable;

/**
 * Requests from a source the first record of a partition that the destination's retention would keep. A mirror partition that starts above
 * it has lost records at its start. Thread-safe; blocks.
 *
 * @param configs of the destination's topics
 */
public record RetainedRecords(ClusterConfigs configs) {
    /** Records this close to their end of life are not counted: clocks differ. */
    private static final long MARGIN_MS = 600_000;

    /**
     * Returns the first offsets. A partition is omitted if its retention is not determined by the age of records, or if all its records are
     * too old.
     */
    public LogStarts at(ClusterGroups source, Set<TopicPartition> partitions, long nowMs) {
        if (partitions.isEmpty()) {
            return LogStarts.NONE;
        }
        Set<String> topics = partitions.stream().map(TopicPartition::topic).collect(Collectors.toSet());
        Map<String, ConfigAnswer> answers = configs.read(topics);
        Map<Long, Set<TopicPartition>> bySince = new HashMap<>();
        partitions.forEach(partition -> keptSinceMs(answers.get(partition.topic()), nowMs)
                .ifPresent(since ->
                        bySince.computeIfAbsent(since, time -> new HashSet<>()).add(partition)));
        List<Supplier<LogStarts>> requests = new ArrayList<>();
        bySince.forEach((since, some) -> requests.add(() -> source.logStarts(some, since)));
        Map<TopicPartition, Long> starts = new HashMap<>();
        Map<TopicPartition, String> failed = new HashMap<>();
        for (LogStarts found : Calls.all(requests)) {
            starts.putAll(found.starts());
            failed.putAll(found.failed());
        }
        starts.values().removeIf(offset -> offset < 0);
        return new LogStarts(starts, failed);
    }

    /**
     * Returns the time from which records are certain to be retained; empty if size also limits retention, or the configs cannot be read.
     */
    private static OptionalLong keptSinceMs(@Nullable ConfigAnswer answer, long nowMs) {
        TopicConfigs topic = answer == null ? null : answer.configs();
        if (topic == null) {
            return OptionalLong.empty();
        }
        String policy = topic.effective(TopicConfig.CLEANUP_POLICY_CONFIG);
        if (policy != null && !policy.contains(TopicConfig.CLEANUP_POLICY_DELETE)) {
            return OptionalLong.of(0);
        }
        String bytes = topic.effective(TopicConfig.RETENTION_BYTES_CONFIG);
        String time = topic.effective(TopicConfig.RETENTION_MS_CONFIG);
        if (!"-1".equals(bytes) || time == null || !time.matches("-1|[0-9]{1,18}")) {
            return OptionalLong.empty();
        }
        long retentionMs = Long.parseLong(time);
        return OptionalLong.of(retentionMs < 0 ? 0 : Math.max(0, nowMs - retentionMs + MARGIN_MS));
    }
}
