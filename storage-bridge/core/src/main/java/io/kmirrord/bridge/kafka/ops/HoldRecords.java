// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.bridge.kafka.ops;

import io.kmirrord.bridge.hold.Hold;
import io.kmirrord.bridge.hold.MovedList;
import io.kmirrord.bridge.kafka.ControllerMembers;
import io.kmirrord.bridge.kafka.MovableClients;
import io.kmirrord.bridge.wire.BridgeException;
import io.kmirrord.bridge.wire.ErrorCode;
import io.kmirrord.bridge.wire.Fence;
import io.kmirrord.bridge.wire.Phase;
import io.kmirrord.bridge.wire.Request;
import io.kmirrord.bridge.wire.Response;
import io.kmirrord.bridge.wire.TopicIds;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.controller.QuorumController;
import org.apache.kafka.server.common.ApiMessageAndVersion;
import org.jspecify.annotations.Nullable;

/** Serves PUT_HOLD on the active controller. Thread-safe. */
final class HoldRecords {
    /** With {@link Hold#MAX_TOPICS} records, this stays below the metadata log's batch limit of 8 MiB. */
    private static final int MAX_TEXT = 500;

    private final ControllerEvents events;
    private final ControllerMembers members;
    private final AllowedTopics allowed;
    private final MovableClients movable;

    HoldRecords(ControllerEvents events, AllowedTopics allowed, MovableClients movable) {
        this.events = events;
        this.members = events.members();
        this.allowed = allowed;
        this.movable = movable;
    }

    Response.Written put(Request.PutHold request) throws BridgeException {
        String text = request.hold().toText();
        String moved = MovedList.toText(request.moved());
        if (text.length() > MAX_TEXT || moved.length() > MovedList.MAX_TEXT) {
            throw new BridgeException(
                    ErrorCode.INVALID_REQUEST,
                    "a hold of " + text.length() + " characters and a client list of " + moved.length()
                            + "; accepted: up to " + MAX_TEXT + " and " + MovedList.MAX_TEXT);
        }
        movable.check(request.moved());
        return new Response.Written(events.write("PutHold", (controller, version) -> {
            FenceRecords.checkResourceIsFree(members, controller);
            List<ApiMessageAndVersion> records = new ArrayList<>();
            for (UUID topicId : request.topicIds()) {
                String stored = FenceRecords.value(members, controller, key(topicId));
                if (!text.equals(stored)) {
                    check(controller, topicId, parse(stored), request);
                    records.add(FenceRecords.config(key(topicId), text));
                }
            }
            if (!records.isEmpty() && (request.hold().step() == Hold.Step.COMMITTED || request.force())) {
                records.add(FenceRecords.config(MovedList.CONFIG_KEY, moved.isEmpty() ? null : moved));
            }
            return records;
        }));
    }

    private void check(QuorumController controller, UUID topicId, @Nullable Hold present, Request.PutHold request)
            throws BridgeException {
        ControllerMembers.TopicState topic = members.topic(controller, TopicRules.uuid(topicId));
        // A topic that was deleted meanwhile must not keep the others closed.
        if (topic == null && request.hold().step() != Hold.Step.RELEASED) {
            throw TopicRules.unknownTopic(topicId);
        }
        String name = topic == null ? TopicIds.toText(topicId) : topic.name();
        HoldRules.checkFollows(name, present, request.hold(), request.force());
        if (topic != null && request.hold().isPending()) {
            allowed.check(name);
            Fence fence = FenceRecords.read(members, controller, topicId);
            if (fence != null
                    && !IntStream.range(0, topic.partitions()).allMatch(one -> fence.phaseOf(one) == Phase.STOPPED)) {
                throw new BridgeException(
                        ErrorCode.FENCE_MISMATCH,
                        "topic '" + name + "' is itself a mirror topic of mirror '" + fence.mirror() + "'");
            }
        }
    }

    /** An unreadable hold must not prevent a failover. Every node logs it when it loads the metadata. */
    private static @Nullable Hold parse(@Nullable String stored) {
        try {
            return stored == null ? null : Hold.parse(stored);
        } catch (IllegalArgumentException e) {
            return Hold.UNREADABLE;
        }
    }

    /** Returns the records that end a hold and the move of clients when the reverse mirror stops. */
    static List<ApiMessageAndVersion> endedBy(
            Fence fence, ControllerMembers members, QuorumController controller, UUID topicId) {
        boolean stops = Stream.concat(Stream.of(fence.phase()), fence.exceptions().values().stream())
                .anyMatch(phase -> phase.compareTo(Phase.STOPPING) >= 0);
        Hold hold = stops ? parse(FenceRecords.value(members, controller, key(topicId))) : null;
        if (hold == null || hold.step() == Hold.Step.RELEASED) {
            return List.of();
        }
        ApiMessageAndVersion release =
                FenceRecords.config(key(topicId), hold.at(Hold.Step.RELEASED).toText());
        // A failover moves no clients, so the list belongs to the switchover of other topics.
        return hold.isOfFailover()
                ? List.of(release)
                : List.of(release, FenceRecords.config(MovedList.CONFIG_KEY, null));
    }

    private static String key(UUID topicId) {
        return Hold.CONFIG_PREFIX + TopicIds.toText(topicId);
    }
}
