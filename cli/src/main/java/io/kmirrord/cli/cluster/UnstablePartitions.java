// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.cluster;

import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ListOffsetsOptions;
import org.apache.kafka.clients.admin.ListOffsetsResult;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.TopicPartition;

/** Finds partitions in which a transaction is open: their last stable offset is below the high watermark. */
final class UnstablePartitions {
    /** A leader that does not respond within that time is left out. */
    private static final int LIMIT_MS = 5_000;

    private UnstablePartitions() {}

    /** See {@link TopicLookup#openTransactions}. */
    static Map<TopicPartition, Long> find(Admin admin, Collection<TopicPartition> partitions) {
        var stable = ask(admin, partitions, IsolationLevel.READ_COMMITTED);
        var ends = ask(admin, partitions, IsolationLevel.READ_UNCOMMITTED);
        var open = new HashMap<TopicPartition, Long>();
        for (var partition : partitions) {
            var from = offset(stable, partition);
            var end = offset(ends, partition);
            if (from >= 0 && end >= 0) {
                open.put(partition, from < end ? from : -1);
            }
        }
        return open;
    }

    /** See {@link TopicLookup#ends}. */
    static Map<TopicPartition, Long> ends(Admin admin, Collection<TopicPartition> partitions) {
        ListOffsetsResult response = ask(admin, partitions, IsolationLevel.READ_UNCOMMITTED);
        Map<TopicPartition, Long> ends = new HashMap<>();
        partitions.forEach(partition -> ends.put(partition, offset(response, partition)));
        ends.values().removeIf(end -> end < 0);
        return ends;
    }

    private static ListOffsetsResult ask(Admin admin, Collection<TopicPartition> partitions, IsolationLevel isolation) {
        return admin.listOffsets(
                partitions.stream().collect(Collectors.toMap(Function.identity(), partition -> OffsetSpec.latest())),
                new ListOffsetsOptions(isolation).timeoutMs(LIMIT_MS));
    }

    /** Returns -1 if the offset is unknown. */
    private static long offset(ListOffsetsResult answer, TopicPartition partition) {
        return LogOffsets.offset(answer, partition).orElse(-1L);
    }
}
