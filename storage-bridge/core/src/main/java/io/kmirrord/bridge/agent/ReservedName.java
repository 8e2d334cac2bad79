// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.bridge.agent;

import io.kmirrord.bridge.link.ClassBytes;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/** Finds out whether a Kafka release reserves the default name of the state topic for its native mirroring. Stateless. */
final class ReservedName {
    /** The class that defines the names of Kafka's internal topics as constants. */
    static final String TOPIC_CLASS = "org/apache/kafka/common/internals/Topic.class";

    private static final String STATE_TOPIC = "__mirror_state";

    private ReservedName() {}

    /** Returns the warning for a broker's jars, if one applies. */
    static Optional<String> warning(ClassBytes broker) throws IOException {
        byte[] bytes = broker.read(TOPIC_CLASS);
        return bytes != null && new String(bytes, StandardCharsets.ISO_8859_1).contains(STATE_TOPIC)
                ? Optional.of("this release reserves " + STATE_TOPIC
                        + " as an internal topic, which the daemons could no longer write to. If it is their state.topic,"
                        + " move the state before you upgrade; see docs/runbooks/upgrade.md")
                : Optional.empty();
    }
}
