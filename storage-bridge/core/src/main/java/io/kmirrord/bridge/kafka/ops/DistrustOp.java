// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.bridge.kafka.ops;

import io.kmirrord.bridge.kafka.ControllerMembers;
import io.kmirrord.bridge.kafka.KnownReplicas;
import io.kmirrord.bridge.kafka.KnownReplicasText.Chunk;
import io.kmirrord.bridge.wire.BridgeException;
import io.kmirrord.bridge.wire.ErrorCode;
import io.kmirrord.bridge.wire.Request;
import io.kmirrord.bridge.wire.Response;
import io.kmirrord.bridge.wire.TopicIdPartition;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.controller.QuorumController;
import org.apache.kafka.metadata.PartitionRegistration;
import org.apache.kafka.server.common.ApiMessageAndVersion;
import org.apache.kafka.server.common.MetadataVersion;

/** Serves DISTRUST_REPLICAS on the active controller (decision 0004). Rate-limited (hazards.md#metadata-overload). Thread-safe. */
record DistrustOp(ControllerEvents events, EnsureEpochOp epochs, Pacer pacer) {
    /** Two for the replicas, the partition, and the highest epoch. */
    private static final int RECORDS = 4;

    Response.Written distrust(Request.DistrustReplicas request) throws BridgeException {
        if (request.truncation().offset() < 0) {
            throw new BridgeException(
                    ErrorCode.INVALID_REQUEST,
                    "truncation offset " + request.truncation().offset() + "; accepted: 0 or more");
        }
        LockSupport.parkNanos(pacer.reserve(RECORDS, System.nanoTime()));
        return new Response.Written(
                events.write("DistrustReplicas", (controller, version) -> decide(controller, version, request)));
    }

    private List<ApiMessageAndVersion> decide(
            QuorumController controller, MetadataVersion version, Request.DistrustReplicas request)
            throws BridgeException {
        ControllerMembers members = events.members();
        TopicIdPartition id = TopicIdPartition.of(request.truncation());
        Uuid topicId = TopicRules.uuid(id.topicId());
        ControllerMembers.TopicState topic = members.topic(controller, topicId);
        PartitionRegistration now = members.partition(controller, topicId, id.partition());
        if (topic == null || now == null) {
            throw TopicRules.unknownTopic(id.topicId());
        }
        TopicRules.checkPhase(
                FenceRecords.read(members, controller, id.topicId()),
                request.ref(),
                topic.name(),
                id.partition(),
                CutOps.CUTTABLE);
        List<Integer> absent = absent(topic.name() + "-" + id.partition(), now, request);
        Chunk chunk = Chunk.of(topicId, id.partition());
        SortedMap<Integer, KnownReplicas> known =
                KnownReplicaRecords.current(members, controller, chunk, topic.partitions());
        if (known == null) {
            throw new BridgeException(
                    ErrorCode.REPLICA_NOT_IN_SYNC,
                    "the controller cannot read its record of the replicas, " + chunk.key()
                            + "; upgrade its storage bridge");
        }
        // Running replicas have entered the current epoch without the record, so it must not count for that epoch.
        int epoch = request.raise() ? now.leaderEpoch + 1 : Math.max(0, now.leaderEpoch - 1);
        for (int replica : absent) {
            known.computeIfPresent(
                    id.partition(),
                    (partition, before) -> before.distrusting(
                            replica, epoch, request.truncation().offset()));
        }
        List<ApiMessageAndVersion> records = new ArrayList<>();
        KnownReplicaRecords.write(members, controller, chunk, known, records);
        if (request.raise() && !absent.isEmpty()) {
            Map<Integer, Integer> raised = Map.of(id.partition(), epoch);
            records.addAll(epochs.decide(
                    controller, version, new Request.EnsureEpoch(request.ref(), id.topicId(), raised), raised));
        }
        return records;
    }

    private static List<Integer> absent(String name, PartitionRegistration now, Request.DistrustReplicas request)
            throws BridgeException {
        if (now.leaderEpoch != request.leaderEpoch()) {
            throw new BridgeException(
                    ErrorCode.FENCED_LEADER_EPOCH,
                    now.leaderEpoch,
                    "leader epoch " + request.leaderEpoch() + " of " + name + " is stale; the current epoch is "
                            + now.leaderEpoch + "; refresh the metadata");
        }
        if (IntStream.of(now.elr).anyMatch(request.replicas()::contains)) {
            throw new BridgeException(
                    ErrorCode.REPLICA_NOT_IN_SYNC, now.elr[0], name + " cannot be truncated yet: " + eligible(now));
        }
        return IntStream.of(now.replicas)
                .filter(request.replicas()::contains)
                .filter(replica -> IntStream.of(now.isr).noneMatch(inSync -> inSync == replica))
                .boxed()
                .toList();
    }

    /** Explains why a partition with eligible leader replicas waits: Kafka can elect them with the log that they have. */
    static String eligible(PartitionRegistration partition) {
        return "it is below min.insync.replicas, and the out-of-sync replicas on brokers "
                + Arrays.toString(partition.elr) + " are still eligible to lead; restore one of its replicas";
    }
}
