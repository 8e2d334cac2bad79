// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.bridge.wire;

import io.kmirrord.bridge.truncation.Truncation;
import java.util.UUID;

/**
 * A partition, identified by topic id, because a topic name can be reused and an id cannot. Immutable.
 *
 * @param topicId the id that the cluster metadata holds, never the zero id
 * @param partition 0 or more
 */
public record TopicIdPartition(UUID topicId, int partition) {

    public TopicIdPartition {
        if (topicId.getMostSignificantBits() == 0 && topicId.getLeastSignificantBits() == 0) {
            throw new IllegalArgumentException("topicId is the zero id; accepted: the id of an existing topic");
        }
        if (partition < 0) {
            throw new IllegalArgumentException("partition " + partition + "; accepted: 0 or more");
        }
    }

    @Override
    public String toString() {
        return TopicIds.toText(topicId) + "-" + partition;
    }

    public static TopicIdPartition of(Truncation truncation) {
        return new TopicIdPartition(truncation.topicId(), truncation.partition());
    }

    /** Returns a truncation of this partition. */
    public Truncation truncatedTo(long offset) {
        return new Truncation(topicId, partition, offset);
    }
}
