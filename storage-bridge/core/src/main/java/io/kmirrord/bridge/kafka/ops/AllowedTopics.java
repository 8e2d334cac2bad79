// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.bridge.kafka.ops;

import io.kmirrord.bridge.kafka.Wildcards;
import io.kmirrord.bridge.wire.BridgeException;
import io.kmirrord.bridge.wire.ErrorCode;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Pattern;

/**
 * The topics that may become mirror topics on this node, as patterns in which {@code *} stands for any characters. Internal topics are
 * never allowed, regardless of the patterns. Immutable.
 *
 * @param names at least one
 */
public record AllowedTopics(List<String> names) {
    private static final Pattern NAME = Pattern.compile("[a-zA-Z0-9._*-]+");

    public AllowedTopics {
        names = List.copyOf(names);
    }

    /**
     * Parses a comma-separated list of names.
     *
     * @throws IllegalArgumentException naming the entry that cannot be a topic name
     */
    static AllowedTopics parse(String text) {
        List<String> names =
                Arrays.stream(text.split(",", -1)).map(String::strip).toList();
        for (String name : names) {
            if (!NAME.matcher(name).matches()) {
                throw new IllegalArgumentException(OperationSettings.TOPICS_ALLOWED + "=" + text + ": '" + name
                        + "' is not a valid topic name; accepted: letters, digits, '.', '_', '-', and '*' for any"
                        + " characters, such as orders,billing.*");
            }
        }
        return new AllowedTopics(names);
    }

    /** Returns whether a topic may become a mirror topic. */
    boolean allows(String topic) {
        return !TopicRules.isInternal(topic) && names.stream().anyMatch(name -> Wildcards.matches(name, topic));
    }

    /**
     * Rejects a request that would mirror a disallowed topic, or remove or write its records.
     *
     * @throws BridgeException {@link ErrorCode#INTERNAL_TOPIC} or {@link ErrorCode#TOPIC_NOT_ALLOWED}
     */
    void check(String topic) throws BridgeException {
        TopicRules.checkOrdinary(topic);
        if (!allows(topic)) {
            throw new BridgeException(
                    ErrorCode.TOPIC_NOT_ALLOWED,
                    "topic '" + topic + "' may not be mirrored into this node; accepted: " + String.join(", ", names)
                            + " (" + OperationSettings.TOPICS_ALLOWED
                            + " of the storage bridge). Add the topic to that setting on every node and do a rolling"
                            + " restart, or exclude the topic from the mirror");
        }
    }
}
