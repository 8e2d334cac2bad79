// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.source;

import io.kmirrord.protocol.ClusterMetadata;
import io.kmirrord.statemachine.decision.Failure;
import io.kmirrord.statemachine.decision.FailureCode;
import io.kmirrord.statetopic.kafka.Topics;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import java.util.UUID;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/** Builds views from metadata responses. Pure. */
public final class SourceViews {
    private static final long BELIEVED_AFTER_MS = 15_000;
    /** Required regardless of the request interval: each request may have reached the same broker with stale metadata. */
    private static final int BELIEVED_AFTER_ANSWERS = 3;

    private SourceViews() {}

    /**
     * Returns the view after a response. For the same source topic id, the higher leader epoch wins, because a broker with stale metadata
     * may respond. A topic with a retriable error stays unchanged. A topic reported as missing counts as deleted only after several
     * responses and some time: a broker that has just started does not know all topics yet. A lower leader epoch is accepted by the same
     * rule, because a restored source may never reach the higher one again.
     *
     * @param nowMs any clock that advances
     */
    static SourceView after(SourceView before, ClusterMetadata answer, long nowMs) {
        return after(before, answer, nowMs, BELIEVED_AFTER_MS, BELIEVED_AFTER_ANSWERS);
    }

    /** Returns whether consecutive responses without a topic, over this time, prove its deletion. */
    public static boolean provesDeletion(long missingMs, int responses) {
        return missingMs >= BELIEVED_AFTER_MS && responses >= BELIEVED_AFTER_ANSWERS;
    }

    /** Returns the view from a single response, which is trusted immediately. */
    public static SourceView once(ClusterMetadata answer) {
        return after(SourceView.NONE, answer, 0, 0, 1);
    }

    private static SourceView after(
            SourceView before, ClusterMetadata answer, long nowMs, long believedAfterMs, int believedAfterAnswers) {
        Map<String, SourceTopic> topics = new HashMap<>();
        Map<String, Failure> unavailable = new HashMap<>();
        Map<String, SourceView.Denial> denied = new HashMap<>();
        Map<String, SourceView.Denial> outdated = new HashMap<>();
        for (ClusterMetadata.Topic topic : answer.topics()) {
            String name = topic.name();
            if (name == null) {
                continue;
            }
            SourceTopic known = before.topics().get(name);
            if (topic.error() == Errors.NONE) {
                SourceTopic reported = topic(answer.clusterId(), name, topic);
                // Usually nothing has changed. Reusing the known object makes the comparison of views cheap.
                if (known != null && known.equals(reported)) {
                    topics.put(name, known);
                    continue;
                }
                SourceTopic merged = merge(known, reported);
                SourceView.Denial lower = again(before.outdated(), name, nowMs);
                boolean believed =
                        merged.equals(reported) || lower.hasLasted(nowMs, believedAfterMs, believedAfterAnswers);
                topics.put(name, believed ? reported : merged);
                if (!believed) {
                    outdated.put(name, lower);
                }
            } else if (topic.error() == Errors.UNKNOWN_TOPIC_OR_PARTITION) {
                SourceView.Denial denial = again(before.denied(), name, nowMs);
                denied.put(name, denial);
                if (denial.hasLasted(nowMs, believedAfterMs, believedAfterAnswers)) {
                    unavailable.put(
                            name,
                            new Failure(FailureCode.SOURCE_TOPIC_DELETED, "the topic does not exist on the source"));
                } else if (known != null) {
                    topics.put(name, known);
                }
            } else if (known != null) {
                topics.put(name, known);
            } else {
                unavailable.put(
                        name,
                        new Failure(
                                PartitionFailures.ofSource(topic.error()),
                                "the source returned " + topic.error() + " for the topic"));
            }
        }
        return new SourceView(topics, unavailable, denied, outdated, null, answer.clusterId());
    }

    private static SourceView.Denial again(Map<String, SourceView.Denial> before, String topic, long nowMs) {
        return before.getOrDefault(topic, new SourceView.Denial(nowMs, 0)).again();
    }

    private static SourceTopic topic(@Nullable String clusterId, String name, ClusterMetadata.Topic topic) {
        Map<Integer, SourceTopic.Partition> partitions = new HashMap<>();
        for (ClusterMetadata.Partition partition : topic.partitions()) {
            partitions.put(
                    partition.partition(), new SourceTopic.Partition(partition.leaderId(), partition.leaderEpoch()));
        }
        Uuid id = topic.id();
        return id.equals(Uuid.ZERO_UUID)
                ? new SourceTopic(name, madeId(clusterId, name), false, partitions)
                : new SourceTopic(name, Topics.id(id), true, partitions);
    }

    private static SourceTopic merge(@Nullable SourceTopic known, SourceTopic reported) {
        // Without ids, a recreated topic starts with lower epochs, so the last response wins.
        if (known == null || !known.id().equals(reported.id()) || !reported.kafkaId()) {
            return reported;
        }
        Map<Integer, SourceTopic.Partition> partitions = new HashMap<>(reported.partitions());
        partitions.replaceAll((number, now) -> {
            SourceTopic.Partition before = known.partitions().get(number);
            boolean older = before != null && before.epoch() > now.epoch();
            return older ? before : now;
        });
        return new SourceTopic(reported.name(), reported.id(), reported.kafkaId(), partitions);
    }

    /**
     * Derives the id of a topic whose source has no ids from the cluster id and topic name, so that every daemon derives the same id and
     * nothing has to be stored. It never starts with '-', which Kafka's tools would parse as an option.
     */
    public static UUID madeId(@Nullable String clusterId, String name) {
        for (int round = 0; ; round++) {
            String text = "kmirrord topic id " + round + " of " + name + " in " + clusterId;
            UUID id = UUID.nameUUIDFromBytes(text.getBytes(StandardCharsets.UTF_8));
            if (id.getMostSignificantBits() >>> 58 != 62) {
                return id;
            }
        }
    }
}
