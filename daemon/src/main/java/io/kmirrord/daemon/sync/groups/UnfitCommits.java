// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.sync.groups;

import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/**
 * Remembers offsets that a broker refuses with an error after which Kafka's producer is of no use any more, such as those of a
 * topic that may not be read. They are left out from then on, and tried again one by one. Confined to one
 * thread; time is an argument.
 */
final class UnfitCommits {
    private static final long AGAIN_MS = 60_000;

    private static final Map<Errors, String> ADVICE = Map.of(
            Errors.TOPIC_AUTHORIZATION_FAILED, "grant the daemons' principal Read on the topic",
            Errors.OFFSET_METADATA_TOO_LARGE, "raise offset.metadata.max.bytes on the destination brokers",
            Errors.INVALID_GROUP_ID,
                    "a group with an empty id cannot be synced: give its consumers a group id, then delete its"
                            + " offsets on the source");

    /** @param group null: all groups */
    private record Part(@Nullable String group, String topic) {}

    /** By the time of the refusal. */
    private final Map<Part, String> refused = new LinkedHashMap<>();
    /** Groups that were refused with several topics together. */
    private final Set<String> apart = new HashSet<>();

    private long againMs;

    /**
     * Notes a refusal.
     *
     * @param offsets that were refused together; if they are of several topics, the next commit shows which topic is
     *     the cause
     */
    void add(String group, Set<TopicPartition> offsets, String why, long nowMs) {
        againMs = nowMs + AGAIN_MS;
        Set<String> topics = offsets.stream().map(TopicPartition::topic).collect(Collectors.toSet());
        if (topics.size() > 1) {
            apart.add(group);
        } else {
            // A right that is missing on a topic is missing for every group; to find that out takes a new producer each
            // time.
            boolean all = why.contains(Errors.TOPIC_AUTHORIZATION_FAILED.message());
            topics.forEach(topic -> refused.put(new Part(all ? null : group, topic), why));
        }
    }

    /** Takes the oldest refusal back if the last one is a minute ago. */
    void tryAgain(long nowMs) {
        if (!refused.isEmpty() && nowMs >= againMs) {
            refused.remove(refused.keySet().iterator().next());
        }
    }

    /** Returns what is left of a group's offsets, in the parts that are to be committed one after the other. */
    List<Map<TopicPartition, OffsetAndMetadata>> parts(String group, Map<TopicPartition, OffsetAndMetadata> offsets) {
        Map<String, Map<TopicPartition, OffsetAndMetadata>> parts = new TreeMap<>();
        offsets.forEach((partition, offset) -> {
            if (refusal(group, partition) == null) {
                parts.computeIfAbsent(apart.contains(group) ? partition.topic() : "", name -> new HashMap<>())
                        .put(partition, offset);
            }
        });
        return List.copyOf(parts.values());
    }

    /** Returns why offsets are left out, by group; a group may have others that are not. */
    Map<String, CommitRefusal> refusals(Map<String, Map<TopicPartition, OffsetAndMetadata>> commits) {
        Map<String, Map<String, String>> reasons = new HashMap<>();
        commits.forEach((group, offsets) -> offsets.keySet().forEach(partition -> {
            String why = refusal(group, partition);
            if (why != null) {
                reasons.computeIfAbsent(group, name -> new TreeMap<>()).put(partition.topic(), why);
            }
        }));
        Map<String, CommitRefusal> refusals = new HashMap<>();
        reasons.forEach((group, topics) -> refusals.put(
                group,
                CommitRefusal.because(topics.entrySet().stream()
                        .map(topic -> "its offsets in " + topic.getKey() + " were rejected by the destination: "
                                + topic.getValue() + advice(topic.getValue()))
                        .collect(Collectors.joining(". ")))));
        return refusals;
    }

    private @Nullable String refusal(String group, TopicPartition partition) {
        String all = refused.get(new Part(null, partition.topic()));
        return all == null ? refused.get(new Part(group, partition.topic())) : all;
    }

    /** Kafka's producer reports an error that it does not expect by its text alone. */
    private static String advice(String why) {
        return ADVICE.entrySet().stream()
                .filter(entry -> why.contains(entry.getKey().message()))
                .map(entry -> "; " + entry.getValue())
                .collect(Collectors.joining());
    }
}
