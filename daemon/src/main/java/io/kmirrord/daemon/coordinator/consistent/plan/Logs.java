// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.consistent.plan;

import java.util.List;
import java.util.Map;
import org.apache.kafka.common.TopicPartition;

/** The destination, as a search for a recovery point reads it. Calls may block. */
public interface Logs {
    /** Returns a partition's high watermark at the start of the search; 0 if the destination does not have the partition. */
    long end(TopicPartition partition);

    /** Returns the offset below which a partition may have been compacted or uploaded to tiered storage. */
    long limit(TopicPartition partition);

    Deletion deletion(TopicPartition partition, long logStart);

    /**
     * Reads the ends of logs.
     *
     * @throws NoRecoveryPoint if they exceed what one plan may read, or have a marker of an unknown version
     */
    Map<TopicPartition, Tail> tails(Map<TopicPartition, Tail.Range> ranges) throws NoRecoveryPoint;

    /** Returns the rounds of consecutive spans. */
    List<Round> rounds(List<Span> spans);
}
