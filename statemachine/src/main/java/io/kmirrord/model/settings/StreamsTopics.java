// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.model.settings;

import java.util.regex.Pattern;

/** Recognizes the internal topics of Kafka Streams by name. Each name starts with the application id and a hyphen. Pure. */
public final class StreamsTopics {
    /** Streams purges its repartition topics, which include the two topics of each named or unnamed foreign-key join. */
    private static final Pattern PURGED = Pattern.compile(".*-(repartition|subscription-(registration|response)-topic"
            + "|KTABLE-FK-JOIN-SUBSCRIPTION-(REGISTRATION|RESPONSE)-[0-9]+-topic)");

    private StreamsTopics() {}

    /** Returns whether Streams deletes the topic's records as soon as it has processed them. */
    public static boolean isPurged(String topic) {
        return PURGED.matcher(topic).matches();
    }

    /** Returns whether a topic is a changelog or repartition topic. */
    public static boolean isInternal(String topic) {
        return topic.endsWith("-changelog") || isPurged(topic);
    }
}
