// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.consistent.journal;

import java.util.Objects;
import org.apache.kafka.common.TopicPartition;

/** A record that may concern the mirror has a version that this release does not know, or is damaged. Retrying does not help. */
public final class UnreadableRecord extends RuntimeException {
    private static final long serialVersionUID = 1;

    UnreadableRecord(TopicPartition partition, long offset, RuntimeException cause) {
        super(
                "the source's record at offset " + offset + " of partition " + partition + " cannot be decoded: "
                        + Objects.requireNonNullElse(cause.getMessage(), "it ends early")
                        + ". Upgrade kmirrord to a release that supports the source's Kafka version",
                cause);
    }

    /** Returns which record it is, why it cannot be decoded, and the remedy. */
    public String reason() {
        return String.valueOf(getMessage());
    }
}
