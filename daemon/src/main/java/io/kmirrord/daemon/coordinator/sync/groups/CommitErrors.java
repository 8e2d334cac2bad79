// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.sync.groups;

import io.kmirrord.model.permission.Permission;
import io.kmirrord.model.permission.Role;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.protocol.Errors;

/** Interprets the errors of transactional offset commits. Pure. */
final class CommitErrors {
    /** The transactional id was taken over, or its transaction cannot be committed. */
    private static final Set<Errors> FATAL = Set.of(
            Errors.PRODUCER_FENCED,
            Errors.INVALID_PRODUCER_EPOCH,
            Errors.INVALID_PRODUCER_ID_MAPPING,
            Errors.INVALID_TXN_STATE,
            Errors.TRANSACTION_ABORTABLE,
            Errors.TRANSACTIONAL_ID_AUTHORIZATION_FAILED);

    private static final Set<Errors> MEMBERS =
            Set.of(Errors.UNKNOWN_MEMBER_ID, Errors.ILLEGAL_GENERATION, Errors.REBALANCE_IN_PROGRESS);

    private static final Map<Errors, String> ADVICE = Map.of(
            Errors.OFFSET_METADATA_TOO_LARGE,
            "; raise offset.metadata.max.bytes on the destination brokers",
            Errors.INVALID_COMMIT_OFFSET_SIZE,
            "; raise max.message.bytes of __consumer_offsets on the destination",
            Errors.UNKNOWN_SERVER_ERROR,
            "; Kafka also reports this for an offset that exceeds max.message.bytes of __consumer_offsets,"
                    + " so check that config and the coordinator's log",
            Errors.INVALID_GROUP_ID,
            "; a group with an empty id cannot be synced: give its consumers a group id, then delete its"
                    + " offsets on the source");

    private CommitErrors() {}

    static boolean isFatal(Errors error) {
        return FATAL.contains(error);
    }

    /** Brokers without KAFKA-21583 report an oversized batch as an unknown error. */
    static boolean mayBeTooLarge(Errors error) {
        return error == Errors.INVALID_COMMIT_OFFSET_SIZE || error == Errors.UNKNOWN_SERVER_ERROR;
    }

    static boolean isRetriable(Errors error) {
        return !isFatal(error)
                && (error == Errors.CONCURRENT_TRANSACTIONS || error.exception() instanceof RetriableException);
    }

    /** Returns the rejection for an error of a whole group. */
    static CommitRefusal refusal(String group, Errors error) {
        return CommitRefusal.because(text("its offsets", error, group, List.of()));
    }

    /** Returns the rejection for the errors of a group's topics; its offsets in other topics are committed. */
    static CommitRefusal refusal(String group, Map<String, Errors> topics) {
        if (topics.values().stream().anyMatch(MEMBERS::contains)) {
            return CommitRefusal.MEMBERS;
        }
        Map<Errors, List<String>> byError = new TreeMap<>();
        new TreeMap<>(topics)
                .forEach((topic, error) ->
                        byError.computeIfAbsent(error, key -> new ArrayList<>()).add(topic));
        return CommitRefusal.because(byError.entrySet().stream()
                .map(one -> text(
                        "its offsets in " + String.join(", ", one.getValue()), one.getKey(), group, one.getValue()))
                .collect(Collectors.joining(". ")));
    }

    private static String text(String subject, Errors error, String group, List<String> topics) {
        String advice = switch (error) {
            case GROUP_AUTHORIZATION_FAILED ->
                "; " + Permission.READ_GROUPS.on(group).advice(Role.DAEMON);
            case TOPIC_AUTHORIZATION_FAILED ->
                "; " + Permission.READ_TOPICS.onAll(topics).advice(Role.DAEMON);
            default -> ADVICE.getOrDefault(error, "");
        };
        return subject + " were rejected by the destination: " + error.message() + advice;
    }
}
