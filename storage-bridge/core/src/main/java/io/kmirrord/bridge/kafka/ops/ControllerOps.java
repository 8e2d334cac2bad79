// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.bridge.kafka.ops;

import io.kmirrord.bridge.kafka.ControllerMembers;
import io.kmirrord.bridge.wire.BridgeException;
import io.kmirrord.bridge.wire.ErrorCode;
import io.kmirrord.bridge.wire.Fence;
import io.kmirrord.bridge.wire.Request;
import io.kmirrord.bridge.wire.Response;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.metadata.ProducerIdsRecord;
import org.apache.kafka.controller.QuorumController;
import org.apache.kafka.server.common.ApiMessageAndVersion;
import org.jspecify.annotations.Nullable;

/** Serves PUT_FENCE, MOVE_FENCE, ADVANCE_FENCE and RESERVE_PRODUCER_IDS on the active controller. Thread-safe. */
final class ControllerOps {
    /** Far below the largest producer id, and far above any id that a cluster allocates. */
    private static final long MAX_PRODUCER_ID = 1L << 62;

    private final ControllerEvents events;
    private final ControllerMembers members;
    private final AllowedTopics allowed;

    ControllerOps(ControllerEvents events, AllowedTopics allowed) {
        this.allowed = allowed;
        this.events = events;
        this.members = events.members();
    }

    Response.Written putFence(Request.PutFence request) throws BridgeException {
        return new Response.Written(events.write(
                "PutFence", (controller, version) -> decide(controller, request.topicId(), request.fence())));
    }

    Response.FenceAdvanced advanceFence(Request.AdvanceFence request) throws BridgeException {
        AtomicInteger stopEpoch = new AtomicInteger();
        long offset = events.write("AdvanceFence", (controller, version) -> {
            UUID topicId = request.topicId();
            ControllerMembers.TopicState topic = topic(controller, topicId);
            Fence present = FenceRecords.read(members, controller, topicId);
            int highest = UsedEpochs.highest(members, controller, TopicRules.uuid(topicId), topic.partitions());
            Fence next = FenceAdvance.next(topic.name(), topic.partitions(), highest, present, request);
            stopEpoch.set(next.stopEpoch());
            return next.equals(present) ? List.of() : records(controller, topicId, topic, present, next);
        });
        return new Response.FenceAdvanced(offset, stopEpoch.get());
    }

    private ControllerMembers.TopicState topic(QuorumController controller, UUID topicId) throws BridgeException {
        ControllerMembers.TopicState topic = members.topic(controller, TopicRules.uuid(topicId));
        if (topic == null) {
            throw TopicRules.unknownTopic(topicId);
        }
        TopicRules.checkOrdinary(topic.name());
        FenceRecords.checkResourceIsFree(members, controller);
        return topic;
    }

    private List<ApiMessageAndVersion> decide(QuorumController controller, UUID topicId, Fence fence)
            throws BridgeException {
        ControllerMembers.TopicState topic = topic(controller, topicId);
        Fence present = FenceRecords.read(members, controller, topicId);
        if (fence.equals(present)) {
            return List.of();
        }
        FenceRules.checkFollows(present, fence, topic.partitions());
        return records(controller, topicId, topic, present, fence);
    }

    private List<ApiMessageAndVersion> records(
            QuorumController controller,
            UUID topicId,
            ControllerMembers.TopicState topic,
            @Nullable Fence present,
            Fence fence)
            throws BridgeException {
        boolean begins = present == null || present.generation() != fence.generation();
        if (begins) {
            allowed.check(topic.name());
        }
        Uuid id = TopicRules.uuid(topicId);
        List<ApiMessageAndVersion> records = new ArrayList<>();
        records.add(FenceRecords.record(topicId, fence));
        records.addAll(HoldRecords.endedBy(fence, members, controller, topicId));
        if (begins) {
            records.addAll(RpoRecords.ended(members, controller, topicId));
            records.addAll(KnownReplicaRecords.updateAll(members, controller, id));
            int epoch = UsedEpochs.highest(members, controller, id, topic.partitions());
            UsedEpochs.record(members, controller, topicId, epoch, records);
        }
        return records;
    }

    Response.Written reserveProducerIds(Request.ReserveProducerIds request) throws BridgeException {
        return new Response.Written(events.write(
                "ReserveProducerIds", (controller, version) -> decide(controller, request.nextProducerId())));
    }

    private List<ApiMessageAndVersion> decide(QuorumController controller, long wanted) throws BridgeException {
        long present = members.nextProducerBlock(controller).firstProducerId();
        if (wanted < 0 || wanted > MAX_PRODUCER_ID) {
            throw new BridgeException(
                    ErrorCode.INVALID_REQUEST,
                    present,
                    "next producer id " + wanted + "; accepted: " + Math.max(0, present) + " to " + MAX_PRODUCER_ID);
        }
        if (wanted < present) {
            throw new BridgeException(
                    ErrorCode.NOT_MONOTONIC,
                    present,
                    "next producer id " + wanted + " is below the current " + present
                            + "; accepted: the current id or higher");
        }
        // Replay of a record that does not raise the id is fatal (ProducerIdControlManager.replay).
        return wanted == present ? List.of() : List.of(producerIdsRecord(wanted));
    }

    private static ApiMessageAndVersion producerIdsRecord(long next) {
        ProducerIdsRecord record =
                new ProducerIdsRecord().setBrokerId(-1).setBrokerEpoch(-1).setNextProducerId(next);
        return new ApiMessageAndVersion(record, (short) 0);
    }
}
