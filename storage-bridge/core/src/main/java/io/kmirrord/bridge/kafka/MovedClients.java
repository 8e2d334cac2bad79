// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.bridge.kafka;

import io.kmirrord.bridge.kafka.principal.ClientPrincipal;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import kafka.server.KafkaApis;
import kafka.server.KafkaConfig;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatRequestData;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatResponseData;
import org.apache.kafka.common.message.MetadataResponseData;
import org.apache.kafka.common.network.ListenerName;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.MetadataResponse;
import org.apache.kafka.common.requests.RequestContext;
import org.apache.kafka.server.log.remote.storage.RemoteLogManagerConfig;

/** Redirects running clients to the other cluster, and admits those that come from it (hazards.md#moving-clients). Thread-safe. */
final class MovedClients {
    /** The first version of Metadata that can carry REBOOTSTRAP_REQUIRED (KIP-1102). */
    private static final short REBOOTSTRAP_VERSION = 13;

    /** Part of the client id of the daemons and of mirrorctl. */
    private static final String OWN_CLIENTS = "kmirrord";

    /** The start of the client ids with which brokers read and write the metadata of tiered storage. */
    private static final String REMOTE_METADATA_CLIENTS = "__remote_log_metadata_client";

    /** The requests that tie a client to this cluster. Replication and transaction markers use none of them. */
    private static final Set<ApiKeys> REJECTED = EnumSet.of(
            ApiKeys.METADATA,
            ApiKeys.PRODUCE,
            ApiKeys.DELETE_RECORDS,
            ApiKeys.FIND_COORDINATOR,
            ApiKeys.JOIN_GROUP,
            ApiKeys.SYNC_GROUP,
            ApiKeys.HEARTBEAT,
            ApiKeys.OFFSET_COMMIT,
            ApiKeys.CONSUMER_GROUP_HEARTBEAT,
            ApiKeys.SHARE_GROUP_HEARTBEAT,
            ApiKeys.STREAMS_GROUP_HEARTBEAT,
            ApiKeys.INIT_PRODUCER_ID,
            ApiKeys.ADD_OFFSETS_TO_TXN,
            ApiKeys.TXN_OFFSET_COMMIT,
            ApiKeys.END_TXN);

    /** Later versions of AddPartitionsToTxn are sent by brokers. */
    private static final short LAST_CLIENT_ADD_PARTITIONS = 3;

    private final FenceView fences;
    private final ClientLine line;
    private final Supplier<MovableClients> movable;

    MovedClients(FenceView fences, ClientLine line, Supplier<MovableClients> movable) {
        this.fences = fences;
        this.line = line;
        this.movable = movable;
    }

    /** Returns true if the request was handled, and the broker must not process it. */
    boolean turnsAway(Object kafkaApis, Object request) {
        Set<String> moved = fences.movedClients();
        if (moved.isEmpty()) {
            return false;
        }
        KafkaApis apis = (KafkaApis) kafkaApis;
        RequestContext context = line.context(request);
        if (!isRejected(context.header.apiKey(), context.apiVersion())
                || !isMoved(context, moved, ownListeners(apis.config()), movable.get())) {
            return false;
        }
        if (context.header.apiKey() == ApiKeys.METADATA && context.apiVersion() >= REBOOTSTRAP_VERSION) {
            MetadataResponseData data = new MetadataResponseData().setErrorCode(Errors.REBOOTSTRAP_REQUIRED.code());
            line.respond(apis, request, new MetadataResponse(data, context.apiVersion()));
        } else {
            // Every client treats this as retriable, forgets its coordinator, and requests metadata.
            line.disconnect(apis, request);
        }
        return true;
    }

    static boolean isRejected(ApiKeys key, short version) {
        return REJECTED.contains(key)
                || (key == ApiKeys.ADD_PARTITIONS_TO_TXN && version <= LAST_CLIENT_ADD_PARTITIONS);
    }

    /**
     * Returns the listeners that brokers are clients of. Client ids are not enough: before Kafka 4.4, the admin client
     * with which tiered storage starts has an ordinary one.
     */
    static List<String> ownListeners(KafkaConfig config) {
        String interBroker = config.interBrokerListenerName().value();
        RemoteLogManagerConfig tiered = config.remoteLogManagerConfig();
        String metadata = tiered.isRemoteStorageSystemEnabled() ? tiered.remoteLogMetadataManagerListenerName() : null;
        return metadata == null
                ? List.of(interBroker)
                : List.of(interBroker, ListenerName.normalised(metadata).value());
    }

    static boolean isMoved(
            RequestContext context, Set<String> moved, List<String> ownListeners, MovableClients movable) {
        String clientId = context.clientId();
        if (clientId != null && (clientId.contains(OWN_CLIENTS) || clientId.startsWith(REMOTE_METADATA_CLIENTS))) {
            return false;
        }
        String listener = context.listenerName();
        return ClientPrincipal.of(context.principal()).isIn(name -> moved.contains(name) && movable.allows(name))
                || (moved.contains(listener) && !ownListeners.contains(listener) && movable.allows(listener));
    }

    /**
     * Makes a member rejoin if it joined its group on another cluster. Synced offsets leave a group of the classic type, for which the
     * coordinator returns the fatal GROUP_ID_NOT_FOUND.
     */
    CompletableFuture<ConsumerGroupHeartbeatResponseData> rejoining(
            ConsumerGroupHeartbeatRequestData request, CompletableFuture<ConsumerGroupHeartbeatResponseData> response) {
        if (request.memberEpoch() <= 0 || !fences.anyFence()) {
            return response;
        }
        return response.thenApply(data -> data.errorCode() == Errors.GROUP_ID_NOT_FOUND.code()
                ? data.setErrorCode(Errors.UNKNOWN_MEMBER_ID.code())
                : data);
    }
}
