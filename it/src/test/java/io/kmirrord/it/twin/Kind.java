// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.twin;

import java.util.List;
import java.util.Locale;
import org.apache.kafka.common.TopicPartition;

/** The history of a pair of topics, of which one is compacted. The mirror of a {@code DETACHED} kind has been deleted. */
enum Kind {
    NEVER_MIRRORED,
    PROMOTED,
    PROMOTED_DETACHED,
    FAILED_OVER,
    FAILED_OVER_DETACHED,
    /** The other cluster keeps replicating these topics. */
    SWITCHED_BACK,
    SWITCHED_BACK_DETACHED;

    private static final String LOG = ".log";
    private static final String TABLE = ".table";

    String mirror() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** A switchover names the reverse of a cluster's oldest mirror after the cluster alone. */
    String mirrorOnEast() {
        return switch (this) {
            case SWITCHED_BACK -> "west";
            case SWITCHED_BACK_DETACHED -> "west-" + mirror();
            default -> mirror();
        };
    }

    List<String> topics() {
        return List.of(mirror() + LOG, mirror() + TABLE);
    }

    boolean isDetached() {
        return this == PROMOTED_DETACHED || this == FAILED_OVER_DETACHED || this == SWITCHED_BACK_DETACHED;
    }

    static boolean isCompacted(String topic) {
        return topic.endsWith(TABLE);
    }

    /** Returns the partition that was never mirrored and has the same number and cleanup policy. */
    static TopicPartition twinOf(TopicPartition partition) {
        return new TopicPartition(
                NEVER_MIRRORED.mirror() + (isCompacted(partition.topic()) ? TABLE : LOG), partition.partition());
    }
}
