// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.bridge.kafka.ops;

import io.kmirrord.bridge.kafka.ControllerMembers;
import io.kmirrord.bridge.kafka.KnownReplicas;
import io.kmirrord.bridge.kafka.KnownReplicasText;
import io.kmirrord.bridge.kafka.KnownReplicasText.Chunk;
import io.kmirrord.bridge.kafka.MissedTruncationsText;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.metadata.PartitionRecord;
import org.apache.kafka.controller.QuorumController;
import org.apache.kafka.metadata.PartitionRegistration;
import org.apache.kafka.server.common.ApiMessageAndVersion;
import org.jspecify.annotations.Nullable;

/**
 * Records which replicas have valid logs (hazards.md#returning-replica), on the controller's event thread. Stateless.
 */
final class KnownReplicaRecords {
    private KnownReplicaRecords() {}

    /** Returns the records that update a topic's known replicas to the current assignment. */
    static List<ApiMessageAndVersion> updateAll(ControllerMembers members, QuorumController controller, Uuid topicId) {
        ControllerMembers.TopicState topic = members.topic(controller, topicId);
        List<ApiMessageAndVersion> records = new ArrayList<>();
        int partitions = topic == null ? 0 : topic.partitions();
        for (int first = 0; first < partitions; first += KnownReplicasText.PARTITIONS_PER_KEY) {
            update(members, controller, Chunk.of(topicId, first), records);
        }
        return records;
    }

    /**
     * Adds the records to write for the partitions of one chunk. A value that cannot be read is left unchanged: another bridge wrote it,
     * and a missing value only blocks truncations.
     */
    static void update(
            ControllerMembers members, QuorumController controller, Chunk chunk, List<ApiMessageAndVersion> records) {

        ControllerMembers.TopicState topic = members.topic(controller, chunk.topicId());
        int partitions = topic == null ? 0 : topic.partitions();
        if (chunk.firstPartition() >= partitions) {
            put(members, controller, chunk.key(), null, records);
            put(members, controller, MissedTruncationsText.key(chunk), null, records);
            CleanerLimitRecords.remove(members, controller, chunk, records);
            return;
        }
        SortedMap<Integer, KnownReplicas> next = current(members, controller, chunk, partitions);
        if (next != null) {
            write(members, controller, chunk, next, records);
        }
    }

    /** Returns the partitions of a chunk as they are now assigned; null if a stored value cannot be read. */
    static @Nullable SortedMap<Integer, KnownReplicas> current(
            ControllerMembers members, QuorumController controller, Chunk chunk, int partitions) {
        SortedMap<Integer, KnownReplicas> present = parse(
                FenceRecords.value(members, controller, chunk.key()),
                FenceRecords.value(members, controller, MissedTruncationsText.key(chunk)));
        if (present == null) {
            return null;
        }
        SortedMap<Integer, KnownReplicas> next = new TreeMap<>();
        int end = Math.min(partitions, chunk.firstPartition() + KnownReplicasText.PARTITIONS_PER_KEY);
        for (int partition = chunk.firstPartition(); partition < end; partition++) {
            PartitionRegistration now = members.partition(controller, chunk.topicId(), partition);
            if (now != null) {
                next.put(partition, KnownReplicas.next(present.get(partition), now));
            }
        }
        return next;
    }

    /** Adds the records that store the partitions of a chunk. */
    static void write(
            ControllerMembers members,
            QuorumController controller,
            Chunk chunk,
            SortedMap<Integer, KnownReplicas> partitions,
            List<ApiMessageAndVersion> records) {
        put(members, controller, chunk.key(), KnownReplicasText.of(partitions), records);
        put(members, controller, MissedTruncationsText.key(chunk), MissedTruncationsText.of(partitions), records);
    }

    private static void put(
            ControllerMembers members,
            QuorumController controller,
            String key,
            @Nullable String value,
            List<ApiMessageAndVersion> records) {
        if (!Objects.equals(value, FenceRecords.value(members, controller, key))) {
            records.add(FenceRecords.config(key, value));
        }
    }

    private static @Nullable SortedMap<Integer, KnownReplicas> parse(@Nullable String text, @Nullable String missed) {
        try {
            return text == null ? new TreeMap<>() : MissedTruncationsText.addTo(KnownReplicasText.parse(text), missed);
        } catch (IllegalArgumentException e) {
            return null;
        }
    }

    /** Returns the records to write with a new topic, in which all its replicas are trusted. */
    static List<ApiMessageAndVersion> created(Uuid topicId, List<PartitionRecord> partitions) {
        Map<Chunk, SortedMap<Integer, KnownReplicas>> chunks =
                new TreeMap<>(java.util.Comparator.comparingInt(Chunk::number));
        for (PartitionRecord partition : partitions) {
            chunks.computeIfAbsent(Chunk.of(topicId, partition.partitionId()), chunk -> new TreeMap<>())
                    .put(partition.partitionId(), KnownReplicas.allOf(partition.replicas()));
        }
        List<ApiMessageAndVersion> records = new ArrayList<>();
        chunks.forEach((chunk, known) -> records.add(FenceRecords.config(chunk.key(), KnownReplicasText.of(known))));
        return records;
    }
}
