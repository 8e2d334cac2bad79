// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.watch;

import io.kmirrord.daemon.coordinator.job.MirrorCalls;
import io.kmirrord.daemon.coordinator.sync.configs.ConfigAnswer;
import io.kmirrord.daemon.coordinator.sync.configs.DeclaredConfigs;
import io.kmirrord.daemon.coordinator.sync.configs.RetentionConfigs;
import io.kmirrord.daemon.coordinator.sync.configs.TopicConfigs;
import io.kmirrord.daemon.coordinator.sync.groups.LogStarts;
import io.kmirrord.daemon.coordinator.sync.groups.RetainedRecords;
import io.kmirrord.daemon.source.SourceAdmin;
import io.kmirrord.model.assessment.SyncReason;
import io.kmirrord.model.settings.Plural;
import io.kmirrord.model.view.Clauses;
import io.kmirrord.model.view.Skipped;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.TopicConfig;
import org.jspecify.annotations.Nullable;

/**
 * Counts the older records that only the source has, which a failover or promotion leaves behind. Records that are due for deletion on
 * the source do not count, because the two clusters delete segments at different offsets. Thread-safe; blocks.
 */
record SourceOnlyRecords(MirrorCalls calls) {
    /**
     * A partition that starts later on the destination.
     *
     * @param intended the offset up to which that is no result of retention
     */
    record Later(long sourceStart, long destinationStart, long intended) {}

    /** Returns one item for each topic with such records, in order. */
    List<Skipped> find(Map<TopicPartition, Later> partitions) {
        if (partitions.isEmpty()) {
            return List.of();
        }
        SourceAdmin source = calls.source().admin();
        Set<String> topics =
                partitions.keySet().stream().map(TopicPartition::topic).collect(Collectors.toSet());
        Map<String, ConfigAnswer> there = source.configs().read(topics);
        Map<String, ConfigAnswer> here = calls.parts().configs().read(topics);
        LogStarts retained =
                new RetainedRecords(source.configs()).at(source.groups(), partitions.keySet(), calls.nowMs());
        Map<String, DeclaredConfigs> declared =
                calls.state().readOwn(view -> DeclaredConfigs.read(view, calls.mirror(), topics));
        Map<String, Long> counts = new TreeMap<>();
        Map<String, Boolean> unintended = new HashMap<>();
        partitions.forEach((partition, logs) -> {
            String topic = partition.topic();
            TopicConfigs theirs = configs(there.get(topic));
            TopicConfigs ours = configs(here.get(topic));
            DeclaredConfigs known = declared.get(topic);
            boolean early = known != null
                    && (known.deletedEarly() || (theirs != null && ours != null && known.deletesEarly(theirs, ours)));
            long first = early && retained.failed().containsKey(partition)
                    ? logs.sourceStart()
                    : retained.starts().getOrDefault(partition, withoutAge(logs, theirs, ours, early));
            if (first < logs.destinationStart()) {
                counts.merge(topic, logs.destinationStart() - first, Long::sum);

                unintended.merge(topic, early && logs.destinationStart() > logs.intended(), Boolean::logicalOr);
            }
        });
        return counts.entrySet().stream()
                .map(count -> item(count.getKey(), count.getValue(), unintended.getOrDefault(count.getKey(), false)))
                .toList();
    }

    /** Returns the first offset that counts where the source's retention by time selects no record. */
    private static long withoutAge(
            Later logs, @Nullable TopicConfigs source, @Nullable TopicConfigs destination, boolean early) {
        if (source == null || destination == null || logs.destinationStart() <= logs.intended()) {
            return logs.sourceStart();
        }
        boolean bySize = !"-1".equals(source.effective(TopicConfig.RETENTION_BYTES_CONFIG));
        return bySize && (early || !RetentionConfigs.less(destination, source).isEmpty())
                ? logs.sourceStart()
                : logs.destinationStart();
    }

    private static @Nullable TopicConfigs configs(@Nullable ConfigAnswer answer) {
        return answer == null ? null : answer.configs();
    }

    private Skipped item(String topic, long offsets, boolean unintended) {
        String count = "has " + Plural.of(offsets, "older offset") + " that only the source has";
        String fact = count
                + (unintended
                        ? ": an undeclared retention on the destination deleted them"
                        : ", below the destination's log start offset");
        Clauses summary = new Clauses(fact, "");
        return unintended
                ? Skipped.topic(
                        topic,
                        SyncReason.HISTORY_DELETED.name(),
                        fact + ". To keep them, raise the retention (see"
                                + " `mirrorctl diff " + calls.mirror()
                                + " --only configs`) and replicate the topic from scratch; to"
                                + " accept the loss, move it with --accept HISTORY_DELETED. Declaring the retention with"
                                + " topic.config.KEY shortens every topic of the mirror immediately",
                        summary)
                : Skipped.topic(topic, SyncReason.OLDER_ON_SOURCE.name(), fact, summary);
    }
}
