// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.bridge.kafka.ops;

import io.kmirrord.bridge.kafka.ControllerMembers;
import io.kmirrord.bridge.wire.BridgeException;
import io.kmirrord.bridge.wire.ErrorCode;
import io.kmirrord.bridge.wire.Fence;
import io.kmirrord.bridge.wire.Request;
import io.kmirrord.bridge.wire.Response;
import io.kmirrord.bridge.wire.TopicIds;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.OptionalLong;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.message.CreateTopicsRequestData;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableTopic;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableTopicCollection;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableTopicConfig;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableTopicConfigCollection;
import org.apache.kafka.common.message.CreateTopicsResponseData.CreatableTopicConfigs;
import org.apache.kafka.common.message.CreateTopicsResponseData.CreatableTopicResult;
import org.apache.kafka.common.message.RequestHeaderData;
import org.apache.kafka.common.metadata.ConfigRecord;
import org.apache.kafka.common.metadata.PartitionRecord;
import org.apache.kafka.common.metadata.TopicRecord;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.apache.kafka.controller.ControllerRequestContext;
import org.apache.kafka.controller.QuorumController;
import org.apache.kafka.metadata.BrokerRegistration;
import org.apache.kafka.server.common.ApiMessageAndVersion;
import org.jspecify.annotations.Nullable;

/**
 * Serves CREATE_TOPIC. It writes the records that unmodified Kafka would write, with the source's topic id, the first leader epoch and the
 * fence, in one atomic batch. VALIDATE_TOPIC makes the same decision and discards its records. Thread-safe.
 */
final class CreateTopicOp {
    private final ControllerEvents events;
    private final ControllerMembers members;
    private final AllowedTopics allowed;

    CreateTopicOp(ControllerEvents events, AllowedTopics allowed) {
        this.allowed = allowed;
        this.events = events;
        this.members = events.members();
    }

    Response.Written create(Request.CreateTopic request) throws BridgeException {
        return new Response.Written(events.write("CreateTopic", decision(request)));
    }

    /** Kafka's own validateOnly needs the CREATE permission, and knows neither topic ids, fences nor topics.allowed. */
    Response.Written validate(Request.ValidateTopic request) throws BridgeException {
        return new Response.Written(events.validate("CreateTopic", decision(request.creation())));
    }

    private ControllerEvents.Decision decision(Request.CreateTopic request) throws BridgeException {
        allowed.check(request.name());
        EpochRules.checkValue(request.firstLeaderEpoch());
        if (request.partitions() < 1) {
            throw new BridgeException(
                    ErrorCode.INVALID_REQUEST, request.partitions() + " partitions; accepted: 1 or more");
        }
        return (controller, version) -> decide(controller, request);
    }

    private List<ApiMessageAndVersion> decide(QuorumController controller, Request.CreateTopic request)
            throws BridgeException {
        Uuid id = TopicRules.uuid(request.topicId());
        FenceRecords.checkResourceIsFree(members, controller);
        Fence leftOver = FenceRecords.read(members, controller, request.topicId());
        if (isThere(controller, request, id, leftOver)) {
            return List.of();
        }
        FenceRules.checkCreates(leftOver, request.fence(), request.partitions());
        int firstEpoch = leftOver == null
                ? request.firstLeaderEpoch()
                : Math.max(request.firstLeaderEpoch(), lowestAgain(controller, request, leftOver));
        ControllerMembers.CreatedTopics created = members.createTopics(
                controller,
                new ControllerRequestContext(
                        new RequestHeaderData(),
                        new KafkaPrincipal(KafkaPrincipal.USER_TYPE, "kmirrord"),
                        OptionalLong.empty()),
                stockRequest(request));
        checkCreated(created, request);
        List<ApiMessageAndVersion> records = new ArrayList<>();
        List<PartitionRecord> partitions = new ArrayList<>();
        records.add(FenceRecords.record(request.topicId(), request.fence()));
        // The id is the source's, so a deleted topic of this cluster can have left its limit under it.
        records.addAll(RpoRecords.ended(members, controller, request.topicId()));
        for (ApiMessageAndVersion record : created.records()) {
            if (record.message() instanceof TopicRecord topic) {
                topic.setTopicId(id);
            } else if (record.message() instanceof PartitionRecord partition) {
                partition.setTopicId(id).setLeaderEpoch(firstEpoch);
                partitions.add(partition);
            }
            records.add(record);
        }
        records.addAll(KnownReplicaRecords.created(id, partitions));
        UsedEpochs.record(members, controller, request.topicId(), firstEpoch, records);
        records.addAll(unsetConfigs(created, request));
        return Collections.unmodifiableList(records);
    }

    /**
     * Returns a deletion of each config that the topic does not set. Without them, a restarted broker applies the configs of a deleted
     * topic of the same name (hazards.md#configs-of-a-deleted-topic). Kafka's own API writes no record for a config that is not set.
     */
    private static List<ApiMessageAndVersion> unsetConfigs(
            ControllerMembers.CreatedTopics created, Request.CreateTopic request) {
        return created.response().topics().find(request.name()).configs().stream()
                .map(CreatableTopicConfigs::name)
                .filter(key -> !request.configs().containsKey(key))
                .map(key -> new ApiMessageAndVersion(
                        new ConfigRecord()
                                .setResourceType(ConfigResource.Type.TOPIC.id())
                                .setResourceName(request.name())
                                .setName(key)
                                .setValue(null),
                        FenceRecords.RECORD_VERSION))
                .toList();
    }

    /**
     * Returns the request that a client would send. The constructors of the collections are the same in every Kafka version; add() is not.
     */
    private static CreateTopicsRequestData stockRequest(Request.CreateTopic request) {
        List<CreatableTopicConfig> configs = new ArrayList<>();
        request.configs()
                .forEach((name, value) ->
                        configs.add(new CreatableTopicConfig().setName(name).setValue(value)));
        CreatableTopic topic = new CreatableTopic()
                .setName(request.name())
                .setNumPartitions(request.partitions())
                .setReplicationFactor(request.replicationFactor())
                .setConfigs(new CreatableTopicConfigCollection(configs.iterator()));
        return new CreateTopicsRequestData()
                .setTopics(new CreatableTopicCollection(List.of(topic).iterator()));
    }

    /** Returns whether the topic exists, created by this request or earlier. Rejects the request if another topic has its name or id. */
    private boolean isThere(QuorumController controller, Request.CreateTopic request, Uuid id, @Nullable Fence fence)
            throws BridgeException {
        ControllerMembers.TopicState sameId = members.topic(controller, id);
        Uuid sameName = members.topicId(controller, request.name());
        if (id.equals(sameName)) {
            if (fence != null && fence.generation() > request.fence().generation()) {
                throw new BridgeException(
                        ErrorCode.NOT_MONOTONIC,
                        fence.generation(),
                        "topic '" + request.name() + "' is in generation " + fence.generation() + ", not in "
                                + request.fence().generation());
            }
            return true;
        }
        if (sameId != null || sameName != null) {
            throw new BridgeException(
                    ErrorCode.EXISTS,
                    "topic '" + request.name() + "' with id " + TopicIds.toText(request.topicId())
                            + " cannot be created: "
                            + (sameId != null
                                    ? "the id belongs to topic '" + sameId.name() + "'"
                                    : "the name belongs to topic id " + sameName));
        }
        return false;
    }

    /**
     * Returns the lowest leader epoch for a topic whose id was used before. Kafka never reuses an id, so a broker that was down would
     * mistake the deleted topic's log directory for the new topic's (hazards.md#returning-replica). All brokers must therefore be running,
     * and the epochs must be above those of the deleted topic.
     */
    private int lowestAgain(QuorumController controller, Request.CreateTopic request, Fence leftOver)
            throws BridgeException {
        for (BrokerRegistration broker : members.brokerRegistrations(controller).values()) {
            if (broker.fenced()) {
                throw new BridgeException(
                        ErrorCode.NOT_ENOUGH_REPLICAS,
                        broker.id(),
                        "topic id " + TopicIds.toText(request.topicId()) + " was used before, and broker " + broker.id()
                                + ", which is down, may still have that topic's log; start the broker or unregister it");
            }
        }
        int lowest = UsedEpochs.lowestAgain(leftOver, UsedEpochs.read(members, controller, request.topicId()));
        if (lowest > EpochRules.MAX_EPOCH) {
            throw new BridgeException(
                    ErrorCode.EPOCH_LIMIT,
                    lowest,
                    "topic id " + TopicIds.toText(request.topicId())
                            + " was used before, and no block of leader epochs is left above those already assigned to it");
        }
        return lowest;
    }

    private static void checkCreated(ControllerMembers.CreatedTopics created, Request.CreateTopic request)
            throws BridgeException {
        CreatableTopicResult result = created.response().topics().find(request.name());
        Errors error = result == null ? Errors.UNKNOWN_SERVER_ERROR : Errors.forCode(result.errorCode());
        if (error == Errors.NONE) {
            return;
        }
        ErrorCode code = error == Errors.TOPIC_ALREADY_EXISTS
                ? ErrorCode.EXISTS
                : error == Errors.INVALID_REPLICATION_FACTOR
                        ? ErrorCode.NOT_ENOUGH_REPLICAS
                        : ErrorCode.INVALID_REQUEST;
        String message = result == null ? null : result.errorMessage();
        throw new BridgeException(
                code, "topic '" + request.name() + "' was rejected by the controller: " + error + ", " + message);
    }
}
