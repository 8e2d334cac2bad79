// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.claims;

import io.kmirrord.it.claims.Ledger.Position;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.TopicPartition;

/**
 * Checks what applications that keep their own offsets find in a partition that has just opened, before any of them writes.
 *
 * @param former the cluster that the applications leave
 */
record OpenedLogs(Predicate<Option> options, Observer former, Observer opened, Consumer<String> violation) {
    /** A lossless move adds nothing to the log, so a reader that waits for its last offset is satisfied as before. */
    void afterPlannedMove(TopicPartition partition) {
        if (!opened.records(IsolationLevel.READ_UNCOMMITTED)
                .containsKey(new Position(partition, end(opened, partition) - 1))) {
            violation.accept("after a planned move, no consumer receives the last offset of " + partition);
        }
    }

    /** Unless the operator has forbidden the marks of a gap, no offset that the source has assigned is assigned again. */
    void afterFailover(TopicPartition partition) {
        if (!options.test(Option.UNMARKED)
                && !isExemptStateLog(partition.topic())
                && end(opened, partition) < end(former, partition)) {
            violation.accept("despite its gap, %s opens at %d, below the source's %d"
                    .formatted(partition, end(opened, partition), end(former, partition)));
        }
    }

    /** Of a topic that is not compacted. {@link Option#OFFSET_GAP} gives state logs a gap too. */
    private boolean isExemptStateLog(String topic) {
        return !options.test(Option.OFFSET_GAP)
                && !opened.partitions().contains(new TopicPartition(topic, 1))
                && "-1".equals(opened.configs(topic).get("retention.ms"));
    }

    private static long end(Observer cluster, TopicPartition partition) {
        return cluster.offset(partition, OffsetSpec.latest());
    }
}
