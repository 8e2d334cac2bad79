// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.model.settings;

import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** Validation rules for names. Pure. */
public final class Names {
    /** Follows a topic's name in the name of its recovered topic. */
    public static final String RECOVERED = ".recovered";

    private static final Pattern MIRROR = Pattern.compile("[a-zA-Z0-9._-]{1,100}");
    private static final Pattern PROFILE = Pattern.compile("[a-zA-Z0-9._-]{1,64}");
    private static final Pattern TOPIC = Pattern.compile("[a-zA-Z0-9._-]{1,249}");
    private static final Pattern PRINCIPAL = Pattern.compile("[a-zA-Z0-9]+:(\\*|[\\p{L}\\p{N}._:@=,/ -]+)");
    private static final String INTERNAL_PREFIX = "__";

    /** Cruise Control, Confluent's monitoring and MirrorMaker 2. Not Connect, ksqlDB or schemas: applications need their state. */
    private static final Pattern TOOLING = Pattern.compile("strimzi[.]cruisecontrol[.].+"
            + "|_confluent-(metrics|monitoring|telemetry-metrics|controlcenter-.+)|_confluent_balancer_.+"
            + "|mm2-(configs|offsets|status|offset-syncs)[.].+[.]internal");

    /**
     * The prefixes of topics that look internal, but have the state of applications: Debezium's heartbeats, and the topics of Kafka Connect
     * and MSK Connect. The storage bridge has the same list.
     */
    public static final List<String> APPLICATION_PREFIXES =
            List.of("__debezium", "__connect", "__kafka-connect", "__kafka_connect", "__amazon_msk_connect");

    private static final Pattern OF_KAFKA_OR_KMIRRORD = Pattern.compile(
            "__(consumer_offsets|transaction_state|share_group_state|cluster_metadata|remote_log_metadata|mirror_.+|kmirrord.*)");

    private Names() {}

    /**
     * Checks a mirror's name.
     *
     * @throws IllegalArgumentException with the name and the accepted form
     */
    public static String mirror(String name) {
        if (!isMirror(name)) {
            throw new IllegalArgumentException("mirror name '" + name
                    + "'; accepted: 1 to 100 of the characters a-z A-Z 0-9 . _ -, but not . or ..");
        }
        return name;
    }

    /**
     * Checks the name of a source profile, which is part of a file's name.
     *
     * @throws IllegalArgumentException with the name and the accepted form
     */
    public static String profile(String name) {
        if (!PROFILE.matcher(name).matches() || isDots(name)) {
            throw new IllegalArgumentException("profile name '" + name
                    + "'; accepted: 1 to 64 of the characters a-z A-Z 0-9 . _ -, but not . or ..");
        }
        return name;
    }

    /** Returns whether a text can be a mirror's name. */
    public static boolean isMirror(String name) {
        return MIRROR.matcher(name).matches() && !isDots(name);
    }

    /** Returns whether a text can be a topic's name, and so is a literal rather than a pattern. */
    public static boolean isTopic(String name) {
        return TOPIC.matcher(name).matches() && !isDots(name);
    }

    /**
     * Returns whether a text can be a principal, and so is a literal rather than a pattern: a type and a name without pattern characters
     * other than the dot; or everyone, {@code User:*}.
     */
    public static boolean isPrincipal(String name) {
        return PRINCIPAL.matcher(name).matches();
    }

    /** Returns the topic whose replayed records a topic is named for; empty for any other name. */
    public static Optional<String> ofRecovered(String topic) {
        return Optional.of(topic)
                .filter(name -> name.endsWith(RECOVERED) && isTopic(name))
                .map(name -> name.substring(0, name.length() - RECOVERED.length()));
    }

    /** Returns whether a topic may be internal to Kafka, kmirrord or a plugin, and so is never mirrored. */
    public static boolean isInternal(String topic) {
        return topic.startsWith(INTERNAL_PREFIX) && !hasApplicationPrefix(topic);
    }

    /** Returns whether a topic is mirrored although it starts with two underscores, which releases before 0.8.0 reject. */
    public static boolean hasApplicationPrefix(String topic) {
        return APPLICATION_PREFIXES.stream().anyMatch(topic::startsWith);
    }

    /** Returns whether a topic is never mirrored although it is neither Kafka's nor kmirrord's, so that reports must name it. */
    public static boolean isLeftBehind(String topic) {
        return isInternal(topic) && !OF_KAFKA_OR_KMIRRORD.matcher(topic).matches();
    }

    /** Returns whether a topic belongs to a tool that describes one cluster, and would mislead the same tool on another. */
    public static boolean isTooling(String topic) {
        return TOOLING.matcher(topic).matches();
    }

    private static boolean isDots(String name) {
        return name.equals(".") || name.equals("..");
    }
}
