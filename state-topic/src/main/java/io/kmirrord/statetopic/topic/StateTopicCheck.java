// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.statetopic.topic;

import io.kmirrord.model.settings.Plural;
import io.kmirrord.model.view.StatePartitions;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.common.config.TopicConfig;

/**
 * The problems of an existing topic. Immutable.
 *
 * @param refusal why the topic must not be used, and the remedy
 * @param warnings settings that are weaker than recommended, and the remedies
 */
record StateTopicCheck(Optional<String> refusal, List<String> warnings) {
    StateTopicCheck {
        warnings = List.copyOf(warnings);
    }

    /**
     * Checks the state topic.
     *
     * @param registered brokers of the cluster
     */
    static StateTopicCheck ofState(TopicFacts topic, int registered) {
        if (topic.partitions() != StatePartitions.COUNT) {
            return refuse("topic " + topic.name() + " has " + Plural.of(topic.partitions(), "partition")
                    + "; accepted: exactly " + StatePartitions.COUNT
                    + ". It was created or altered outside kmirrord. If a broker created it automatically after the state"
                    + " topic was deleted, stop the daemons and run 'mirrorctl state import'. If another"
                    + " application uses it, set another state.topic");
        }
        String policy = topic.config(TopicSettings.CLEANUP_POLICY);
        if (!policy.equals("compact")) {
            return refuse("topic " + topic.name() + " has cleanup.policy=" + policy
                    + "; accepted: compact. Records may already have been deleted: compare 'mirrorctl state export'"
                    + " with a backup, then set the policy with kafka-configs");
        }
        List<String> warnings = new ArrayList<>(replication(topic, registered));
        long rollMs = number(topic, TopicConfig.SEGMENT_MS_CONFIG);
        // Either limit bounds the active segment, and a policy may forbid the size.
        if (rollMs < 0 || rollMs > TopicSettings.HOUR_MS) {
            atMost(topic, TopicSettings.SEGMENT_BYTES, TopicSettings.STATE_SEGMENT_BYTES, warnings);
        }
        atLeast(topic, TopicSettings.MIN_COMPACTION_LAG_MS, TopicSettings.STATE_COMPACTION_LAG_MS, warnings);
        String timestamps = topic.config(TopicSettings.TIMESTAMPS);
        if (!timestamps.equals(TopicSettings.TIMESTAMPS_VALUE)) {
            // They distinguish forged numbers from real ones.
            warnings.add(drift(topic, TopicSettings.TIMESTAMPS, TopicSettings.TIMESTAMPS_VALUE));
        }
        return new StateTopicCheck(Optional.empty(), warnings);
    }

    /** Checks the progress topic. No decision depends on it, so it is never rejected. */
    static StateTopicCheck ofProgress(TopicFacts topic) {
        String policy = topic.config(TopicSettings.CLEANUP_POLICY);
        List<String> warnings = new ArrayList<>();
        if (!policy.equals("delete")) {
            warnings.add("topic " + topic.name() + " has cleanup.policy=" + policy
                    + ", so it grows indefinitely; set cleanup.policy=delete with kafka-configs");
        }
        if (topic.partitions() != TopicSettings.PROGRESS_PARTITIONS
                && number(topic, TopicConfig.RETENTION_MS_CONFIG) > TopicSettings.HOUR_MS) {
            warnings.add("topic " + topic.name() + " has " + Plural.of(topic.partitions(), "partition")
                    + " and retention.ms=" + topic.config(TopicConfig.RETENTION_MS_CONFIG)
                    + ", so a broker probably created it automatically after it was deleted; set retention.ms="
                    + TopicSettings.HOUR_MS + ", segment.ms=" + TopicSettings.HOUR_MS / 6 + " and "
                    + TopicSettings.TIMESTAMPS + "=" + TopicSettings.TIMESTAMPS_VALUE + " with kafka-configs");
        }
        return new StateTopicCheck(Optional.empty(), warnings);
    }

    private static StateTopicCheck refuse(String text) {
        return new StateTopicCheck(Optional.of(text), List.of());
    }

    private static List<String> replication(TopicFacts topic, int registered) {
        List<String> warnings = new ArrayList<>();
        int replicas = TopicSettings.replicas(registered);
        if (topic.replicas() < replicas) {
            warnings.add("topic " + topic.name() + " has partitions with " + Plural.of(topic.replicas(), "replica")
                    + "; " + replicas + " are possible with " + registered
                    + " registered brokers. A daemon adds them when it opens the topic");
        }
        if (number(topic, TopicSettings.MIN_ISR) > 1) {
            warnings.add("topic " + topic.name() + " has " + TopicSettings.MIN_ISR + "="
                    + topic.config(TopicSettings.MIN_ISR)
                    + ": failover is impossible with fewer in-sync replicas. A daemon sets it to "
                    + TopicSettings.MIN_ISR_VALUE + " when it opens the topic while all replicas are in sync");
        }
        if (!topic.config(TopicSettings.UNCLEAN).equals("false")) {
            warnings.add(drift(topic, TopicSettings.UNCLEAN, "false"));
        }
        return warnings;
    }

    private static void atLeast(TopicFacts topic, String key, long least, List<String> warnings) {
        if (number(topic, key) < least) {
            warnings.add(drift(topic, key, "at least " + least));
        }
    }

    private static void atMost(TopicFacts topic, String key, long most, List<String> warnings) {
        if (number(topic, key) > most) {
            warnings.add(drift(topic, key, "at most " + most));
        }
    }

    /** Kafka validates its configs, so a non-numeric value means that this broker lacks the config. */
    private static long number(TopicFacts topic, String key) {
        String value = topic.config(key);
        return value.matches("-?[0-9]{1,18}") ? Long.parseLong(value) : -1;
    }

    private static String drift(TopicFacts topic, String key, String accepted) {
        return "topic " + topic.name() + " has " + key + "=" + topic.config(key) + ", weaker than " + accepted
                + "; set it with kafka-configs";
    }
}
