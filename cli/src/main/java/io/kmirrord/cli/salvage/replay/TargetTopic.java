// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.salvage.replay;

import io.kmirrord.cli.base.io.Durations;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.Uuid;

/** A topic of the active cluster, with its effective configs. Immutable. */
record TargetTopic(TopicDescription description, Map<String, String> configs) {
    private static final String BEFORE = "message.timestamp.before.max.ms";
    private static final String AFTER = "message.timestamp.after.max.ms";
    private static final String RETENTION = "retention.ms";
    private static final long TIME_TO_CONSUME_MS = 3_600_000;
    private static final int MIB = 1 << 20;

    /** Returns a topic that keeps every record, whatever the brokers' defaults are. */
    static NewTopic recovered(String name, int partition, Optional<TargetTopic> original, int largestRecordBytes) {
        int partitions =
                Math.max(partition + 1, original.map(TargetTopic::partitions).orElse(0));
        long withHeaders =
                (long) Math.max(original.map(TargetTopic::maxBatchBytes).orElse(MIB), largestRecordBytes) + MIB;
        return new NewTopic(name, Optional.of(partitions), original.map(topic ->
                        (short) topic.description.partitions().get(0).replicas().size()))
                .configs(Map.of(
                        "cleanup.policy",
                        "delete",
                        RETENTION,
                        "-1",
                        "retention.bytes",
                        "-1",
                        "message.timestamp.type",
                        "CreateTime",
                        BEFORE,
                        Long.toString(Long.MAX_VALUE),
                        AFTER,
                        Long.toString(Long.MAX_VALUE),
                        "max.message.bytes",
                        Long.toString(Math.min(Integer.MAX_VALUE, withHeaders))));
    }

    int partitions() {
        return description.partitions().size();
    }

    boolean hasId(UUID id) {
        return description.topicId().equals(new Uuid(id.getMostSignificantBits(), id.getLeastSignificantBits()));
    }

    int maxBatchBytes() {
        return Integer.parseInt(configs.getOrDefault("max.message.bytes", Integer.toString(MIB)));
    }

    boolean isCompacted() {
        return configs.getOrDefault("cleanup.policy", "").contains("compact");
    }

    boolean replacesTimestamps() {
        return "LogAppendTime".equals(configs.get("message.timestamp.type"));
    }

    /** Rejects a topic that would compact, expire or reject records with these timestamps. */
    void requireKeeps(long oldestMs, long newestMs, long nowMs, boolean original) {
        if (isCompacted()) {
            throw new ReplayException(
                    "topic " + description.name() + " is compacted, so old values would replace newer ones; "
                            + (original ? "replay it without --to-original" : "set its cleanup.policy to delete"));
        }
        if (replacesTimestamps() || newestMs < 0) {
            return;
        }
        for (String key : List.of(RETENTION, BEFORE, AFTER)) {
            long limit = Long.parseLong(configs.getOrDefault(key, "-1"));
            long needed =
                    key.equals(AFTER) ? newestMs - nowMs : nowMs - oldestMs + Math.min(TIME_TO_CONSUME_MS, limit / 2);
            if (limit >= 0 && needed > limit) {
                throw new ReplayException("topic " + description.name() + " has " + key + "=" + limit
                        + ", and would expire or reject a record of "
                        + Durations.utc(key.equals(AFTER) ? newestMs : oldestMs) + "; raise that config"
                        + (original ? ", or replay without --to-original" : ""));
            }
        }
    }
}
