// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.statetopic.topic;

import io.kmirrord.model.view.StatePartitions;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.config.TopicConfig;

/** Settings for the creation of the topics. Pure functions. */
final class TopicSettings {
    static final String CLEANUP_POLICY = TopicConfig.CLEANUP_POLICY_CONFIG;
    static final String MIN_ISR = TopicConfig.MIN_IN_SYNC_REPLICAS_CONFIG;
    static final String UNCLEAN = TopicConfig.UNCLEAN_LEADER_ELECTION_ENABLE_CONFIG;
    static final String SEGMENT_BYTES = TopicConfig.SEGMENT_BYTES_CONFIG;
    static final String MIN_COMPACTION_LAG_MS = TopicConfig.MIN_COMPACTION_LAG_MS_CONFIG;

    static final String TIMESTAMPS = TopicConfig.MESSAGE_TIMESTAMP_TYPE_CONFIG;

    static final String MIN_ISR_VALUE = "1";
    static final String TIMESTAMPS_VALUE = "LogAppendTime";
    static final long STATE_SEGMENT_BYTES = 16L << 20;
    static final long STATE_COMPACTION_LAG_MS = 10 * 60_000L;
    static final int PROGRESS_PARTITIONS = 10;

    private static final int REPLICAS = 3;
    static final long HOUR_MS = 60 * 60_000L;

    private TopicSettings() {}

    /**
     * Returns the replication factor.
     *
     * @param registered brokers, live or not: a broker that starts before the others must not cause a lower factor
     *     (hazards.md#state-topic-rollback)
     */
    static int replicas(int registered) {
        return Math.max(1, Math.min(REPLICAS, registered));
    }

    static NewTopic state(String name, int registered) {
        Map<String, String> configs = replicated();
        configs.put(CLEANUP_POLICY, TopicConfig.CLEANUP_POLICY_COMPACT);
        configs.put(SEGMENT_BYTES, Long.toString(STATE_SEGMENT_BYTES));
        configs.put(MIN_COMPACTION_LAG_MS, Long.toString(STATE_COMPACTION_LAG_MS));
        // The active segment is never compacted: without these each reader replays the changes of months
        // (hazards.md#state-topic-growth).
        configs.put(TopicConfig.SEGMENT_MS_CONFIG, Long.toString(HOUR_MS));
        configs.put(TopicConfig.MAX_COMPACTION_LAG_MS_CONFIG, Long.toString(HOUR_MS));
        configs.put(TopicConfig.MIN_CLEANABLE_DIRTY_RATIO_CONFIG, "0.1");
        return new NewTopic(name, StatePartitions.COUNT, (short) replicas(registered)).configs(configs);
    }

    static NewTopic progress(String name, int registered) {
        Map<String, String> configs = replicated();
        configs.put(CLEANUP_POLICY, TopicConfig.CLEANUP_POLICY_DELETE);
        configs.put(TopicConfig.RETENTION_MS_CONFIG, Long.toString(HOUR_MS));
        configs.put(TopicConfig.SEGMENT_MS_CONFIG, Long.toString(HOUR_MS / 6));
        configs.put(SEGMENT_BYTES, Long.toString(STATE_SEGMENT_BYTES));
        return new NewTopic(name, PROGRESS_PARTITIONS, (short) replicas(registered)).configs(configs);
    }

    /**
     * A record is acknowledged once all in-sync replicas have it, and one remaining broker is enough for a failover: lowering
     * min.insync.replicas in an outage would make the controller forget which replicas may lead. Brokers set the timestamps, because the
     * daemons' clocks differ.
     */
    private static Map<String, String> replicated() {
        Map<String, String> configs = new HashMap<>();
        configs.put(MIN_ISR, MIN_ISR_VALUE);
        configs.put(UNCLEAN, "false");
        configs.put(TIMESTAMPS, TIMESTAMPS_VALUE);
        return configs;
    }

    /** Returns a topic without segment.bytes, which policies often limit; empty if it has none. segment.ms still rolls it. */
    static Optional<NewTopic> withDefaultSegmentSize(NewTopic topic) {
        Map<String, String> configs = new HashMap<>(topic.configs());
        return configs.remove(SEGMENT_BYTES) == null
                ? Optional.empty()
                : Optional.of(
                        new NewTopic(topic.name(), topic.numPartitions(), topic.replicationFactor()).configs(configs));
    }

    /** Returns the arguments of kafka-topics.sh that create a topic. */
    static String arguments(NewTopic topic) {
        StringBuilder text = new StringBuilder("--create --topic " + topic.name() + " --partitions "
                + topic.numPartitions() + " --replication-factor " + topic.replicationFactor());
        new TreeMap<>(topic.configs()).forEach((key, value) -> text.append(" --config " + key + "=" + value));
        return text.toString();
    }
}
