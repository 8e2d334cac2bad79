// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.cluster;

import java.util.List;
import java.util.UUID;

/**
 * Topic of the destination cluster. Immutable.
 *
 * @param leaders node id by partition, {@link #NO_LEADER} for one without
 */
public record DestinationTopic(UUID topicId, List<Integer> leaders) {
    public static final int NO_LEADER = -1;

    /** A topic that this user may not describe; Kafka gives its id to no topic. */
    public static final DestinationTopic HIDDEN = new DestinationTopic(new UUID(0, 0), List.of());

    public DestinationTopic {
        leaders = List.copyOf(leaders);
    }

    public boolean isHidden() {
        return equals(HIDDEN);
    }
}
