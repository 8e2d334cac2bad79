// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.model.view;

import java.util.List;
import java.util.stream.Stream;

/**
 * A test of a source check. A failed one is stored under a key that starts with the test's label, and ends with what was tested. The
 * causes contain no names, so a mirror's team may read them.
 */
public enum SourceProbe {
    SETTINGS("settings", "the mirror's settings are invalid"),
    PROFILE("source profile", "the daemon cannot use the source profile"),
    CONNECTION("connection", "the daemon cannot connect or authenticate to the source"),
    BROKER("broker ", "the daemon cannot use a broker of the source"),
    LIST_OFFSETS("ListOffsets on broker ", "a broker of the source rejects ListOffsets"),
    EPOCH_OFFSETS("OffsetsForLeaderEpoch on broker ", "a broker of the source rejects OffsetsForLeaderEpoch"),
    PATTERNS("topics", "the source lists no topic for a name or pattern of the mirror"),
    CONFIGS("topic configs", "the source's topic configs cannot be read"),
    TOPIC("topic ", "a topic that the mirror needs is missing, denied or unavailable on the source", true),
    METADATA("metadata on ", "the source's metadata of a topic is unusable", true),
    EPOCHS("leader epochs on ", "the source reports no usable leader epoch for a topic", true),
    READ("READ on ", "the mirror cannot fetch from a topic of the source", true),
    DESCRIBE_CONFIGS("DESCRIBE_CONFIGS on ", "the mirror cannot read the configs of a topic of the source", true),
    GROUPS("groups", "the mirror cannot list all of its groups on the source"),
    GROUP_OFFSETS("DESCRIBE on group ", "the mirror cannot read the offsets of a group on the source"),
    ACLS("ACLs", "the mirror cannot read the source's ACLs"),
    /** A test of a later release. */
    OTHER("", "a test of the source failed");

    private final String label;
    private final String cause;
    private final boolean ofTopics;

    SourceProbe(String label, String cause) {
        this(label, cause, false);
    }

    SourceProbe(String label, String cause, boolean ofTopics) {
        this.label = label;
        this.cause = cause;
        this.ofTopics = ofTopics;
    }

    /** Returns the test of a stored key; accepts any text. */
    public static SourceProbe of(String key) {
        return Stream.of(values())
                .filter(probe -> key.startsWith(probe.label))
                .findFirst()
                .orElseThrow();
    }

    /** Returns a clause. */
    public String cause() {
        return cause;
    }

    /** Returns the topics in a key of this test. If there are many, a key has only the first ones. */
    public List<String> topics(String key) {
        return ofTopics
                ? List.of(key.substring(label.length())
                        .replaceFirst(" and [0-9]+ more$", "")
                        .split(", ", -1))
                : List.of();
    }
}
