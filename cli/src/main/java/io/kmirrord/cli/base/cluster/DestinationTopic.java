// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.base.cluster;

import java.util.List;
import java.util.UUID;

/**
 * Topic of the destination cluster. Immutable.
 *
 * @param leaders node id by partition, or {@link #NO_LEADER}
 * @param replicas by partition; empty if unknown
 */
public record DestinationTopic(UUID topicId, List<Integer> leaders, List<Replicas> replicas) {
    public static final int NO_LEADER = -1;

    /** A topic that this user may not describe. Kafka never assigns its id to a topic. */
    public static final DestinationTopic HIDDEN = new DestinationTopic(new UUID(0, 0), List.of(), List.of());

    /** The size of a partition's ISR, and its replication factor. */
    public record Replicas(int inSync, int assigned) {}

    public DestinationTopic {
        leaders = List.copyOf(leaders);
        replicas = List.copyOf(replicas);
    }

    /** Returns whether a partition has a replica that is not in sync. */
    public boolean isUnderReplicated() {
        return replicas.stream().anyMatch(one -> one.inSync() < one.assigned());
    }

    public boolean isHidden() {
        return equals(HIDDEN);
    }
}
