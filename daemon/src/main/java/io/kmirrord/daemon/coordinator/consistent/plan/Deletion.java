// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.consistent.plan;

import org.apache.kafka.common.TopicPartition;

/** The reason why the destination has no records below its log start offset. */
public enum Deletion {
    RETENTION("the destination's retention has deleted", true),
    FOLLOWED("both clusters have deleted", true),
    UNREPLICATED("the source deleted, before they were replicated,", false),
    NOT_STARTED("the mirror was started with --from after", false);

    private final String text;
    private final boolean replicated;

    Deletion(String text, boolean replicated) {
        this.text = text;
        this.replicated = replicated;
    }

    /** Returns whether the destination has had the records. */
    boolean wereReplicated() {
        return replicated;
    }

    String describe(TopicPartition partition, long logStart) {
        return text + " the records of partition " + partition + " below offset " + logStart;
    }
}
