// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.sync.groups;

import io.kmirrord.daemon.coordinator.sync.PartitionMaps;
import io.kmirrord.statetopic.cluster.Cluster;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.DeleteConsumerGroupOffsetsOptions;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.utils.Utils;

/**
 * Splits the offsets of a group among requests. A coordinator writes each request as one batch, which must fit the
 * {@code max.message.bytes} of {@code __consumer_offsets}, and each record repeats the group id and the topic name. Stateless.
 */
public final class OffsetParts {
    /** The bytes of a record apart from its texts, rounded up. */
    private static final int RECORD_BYTES = 100;

    private static final int DELETION_BYTES = 64 << 10;

    private OffsetParts() {}

    /** Returns at least the bytes that the offsets take in the coordinator's log. */
    static long bytes(String group, Map<TopicPartition, CommittedOffset> offsets) {
        int groupBytes = Utils.utf8Length(group);
        return offsets.entrySet().stream()
                .mapToLong(one -> groupBytes + bytes(one))
                .sum();
    }

    private static long bytes(Map.Entry<TopicPartition, CommittedOffset> offset) {
        return (long) RECORD_BYTES
                + offset.getKey().topic().length()
                + Utils.utf8Length(offset.getValue().metadata());
    }

    /** Returns at least one part. A part exceeds {@code maxBytes} only if it is a single offset. */
    static List<Map<TopicPartition, CommittedOffset>> of(
            String group, Map<TopicPartition, CommittedOffset> offsets, int maxBytes) {
        int groupBytes = Utils.utf8Length(group);
        List<Map<TopicPartition, CommittedOffset>> parts = new ArrayList<>();
        Map<TopicPartition, CommittedOffset> part = new HashMap<>();
        long used = 0;
        for (var offset : offsets.entrySet().stream()
                .sorted(Map.Entry.comparingByKey(PartitionMaps.BY_NAME))
                .toList()) {
            long bytes = groupBytes + bytes(offset);
            if (!part.isEmpty() && used + bytes > maxBytes) {
                parts.add(part);
                part = new HashMap<>();
                used = 0;
            }
            part.put(offset.getKey(), offset.getValue());
            used += bytes;
        }
        parts.add(part);
        return parts;
    }

    /** Returns the offset -1 for each partition, by which the protocol says that there is none. */
    static Map<TopicPartition, CommittedOffset> none(Set<TopicPartition> partitions) {
        CommittedOffset none = new CommittedOffset(-1, -1, "");
        return partitions.stream().collect(Collectors.toMap(partition -> partition, partition -> none));
    }

    /** Sends the requests that delete offsets of a group. Does not block; the result fails if any request does, and others may have succeeded. */
    public static KafkaFuture<Void> delete(Cluster cluster, String group, Set<TopicPartition> partitions) {
        return KafkaFuture.allOf(of(group, none(partitions), DELETION_BYTES).stream()
                .map(part -> cluster.admin()
                        .deleteConsumerGroupOffsets(
                                group, part.keySet(), cluster.timed(new DeleteConsumerGroupOffsetsOptions()))
                        .all())
                .toArray(KafkaFuture<?>[]::new));
    }
}
