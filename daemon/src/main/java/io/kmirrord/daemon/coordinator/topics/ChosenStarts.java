// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.topics;

import io.kmirrord.daemon.coordinator.job.MirrorCalls;
import io.kmirrord.daemon.coordinator.sync.configs.ConfigAnswer;
import io.kmirrord.daemon.coordinator.sync.configs.TopicConfigs;
import io.kmirrord.daemon.coordinator.sync.groups.LogStarts;
import io.kmirrord.daemon.source.SourceAdmin;
import io.kmirrord.daemon.source.SourceTopic;
import io.kmirrord.model.settings.NameList;
import io.kmirrord.model.view.DaemonRequest.StartRequest;
import io.kmirrord.statemachine.RefusalCode;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.apache.kafka.common.TopicPartition;

/** Finds the start offsets of topics that are not replicated from their first record. */
final class ChosenStarts {
    private ChosenStarts() {}

    /**
     * Queries the source; blocks. A transaction that is open now is replicated in full. If a transaction was open at a start time in the
     * past, its records from before that time are missing.
     *
     * @param fromMs as in {@link StartRequest}
     * @return by topic and partition
     * @throws RefusedException naming every topic that must be replicated in full or reports no start offset, because discovery would
     *     replicate the history of an omitted topic
     */
    static Map<String, Map<Integer, Long>> read(MirrorCalls calls, Collection<SourceTopic> topics, long fromMs) {
        if (fromMs == StartRequest.EARLIEST || topics.isEmpty()) {
            return Map.of();
        }
        Set<String> names = new HashSet<>();
        Set<TopicPartition> partitions = new HashSet<>();
        for (SourceTopic topic : topics) {
            names.add(topic.name());
            topic.partitions().keySet().forEach(number -> partitions.add(new TopicPartition(topic.name(), number)));
        }
        SourceAdmin source = calls.source().admin();
        requireNotCompacted(source.configs().read(names));
        LogStarts ends = known(source.groups().stableEnds(partitions));
        LogStarts since =
                fromMs == StartRequest.LATEST ? ends : known(source.groups().logStarts(partitions, fromMs));
        Map<String, Map<Integer, Long>> starts = new HashMap<>();
        ends.starts().forEach((partition, end) -> {
            long first = since.starts().getOrDefault(partition, -1L);
            starts.computeIfAbsent(partition.topic(), name -> new HashMap<>())
                    .put(partition.partition(), first < 0 ? end : Math.min(first, end));
        });
        return Collections.unmodifiableMap(starts);
    }

    private static void requireNotCompacted(Map<String, ConfigAnswer> configs) {
        List<String> compacted = new ArrayList<>();
        new TreeMap<>(configs).forEach((topic, answer) -> {
            TopicConfigs known = answer.configs();
            if (known != null && known.isCompacted()) {
                compacted.add(topic);
            }
        });
        if (!compacted.isEmpty()) {
            throw new RefusedException(
                    RefusalCode.COPIED_WHOLE,
                    NameList.of(compacted).stored()
                            + ": compacted topics must be replicated in full, because an old record may be the only one for"
                            + " its key; omit them from this command with --exclude, and start them without --from");
        }
    }

    private static LogStarts known(LogStarts answer) {
        answer.failed().forEach((partition, why) -> {
            throw new RefusedException(
                    RefusalCode.SOURCE_UNREACHABLE,
                    "cannot determine the start offset of " + partition + " on the source: " + why
                            + "; retry when the source can serve the partition");
        });
        return answer;
    }
}
