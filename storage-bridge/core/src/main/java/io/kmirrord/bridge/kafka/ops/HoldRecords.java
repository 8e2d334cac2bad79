// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.bridge.kafka.ops;

import io.kmirrord.bridge.hold.Hold;
import io.kmirrord.bridge.kafka.ControllerMembers;
import io.kmirrord.bridge.wire.BridgeException;
import io.kmirrord.bridge.wire.ErrorCode;
import io.kmirrord.bridge.wire.Fence;
import io.kmirrord.bridge.wire.Phase;
import io.kmirrord.bridge.wire.Request;
import io.kmirrord.bridge.wire.Response;
import io.kmirrord.bridge.wire.TopicIds;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.controller.QuorumController;
import org.apache.kafka.server.common.ApiMessageAndVersion;
import org.jspecify.annotations.Nullable;

/** PUT_HOLD, at the active controller. Thread-safe. */
final class HoldRecords {
    /** Of all values of one request. A batch that exceeds the metadata log's 8 MiB would be a fault of the controller. */
    private static final long MAX_TOTAL_TEXT = 2_000_000;

    private final ControllerEvents events;
    private final ControllerMembers members;
    private final AllowedTopics allowed;

    HoldRecords(ControllerEvents events, AllowedTopics allowed) {
        this.events = events;
        this.members = events.members();
        this.allowed = allowed;
    }

    Response.Written put(Request.PutHold request) throws BridgeException {
        String text = request.hold().toText();
        int topics = request.topicIds().size();
        if (text.length() > FenceRecords.MAX_TEXT || (long) text.length() * topics > MAX_TOTAL_TEXT) {
            throw new BridgeException(
                    ErrorCode.INVALID_REQUEST,
                    "a hold of " + text.length() + " characters for " + topics + " topics; accepted: up to "
                            + FenceRecords.MAX_TEXT + " each and " + MAX_TOTAL_TEXT
                            + " in total. Name fewer principals, or select fewer topics");
        }
        return new Response.Written(events.write("PutHold", (controller, version) -> {
            FenceRecords.checkResourceIsFree(members, controller);
            List<ApiMessageAndVersion> records = new ArrayList<>();
            for (UUID topicId : request.topicIds()) {
                String stored = FenceRecords.value(members, controller, key(topicId));
                if (!text.equals(stored)) {
                    check(controller, topicId, stored, request);
                    records.add(FenceRecords.config(key(topicId), text));
                }
            }
            return records;
        }));
    }

    private void check(QuorumController controller, UUID topicId, @Nullable String stored, Request.PutHold request)
            throws BridgeException {
        ControllerMembers.TopicState topic = members.topic(controller, TopicRules.uuid(topicId));
        // A topic that was deleted meanwhile must not keep the others closed.
        if (topic == null && request.hold().step() != Hold.Step.RELEASED) {
            throw TopicRules.unknownTopic(topicId);
        }
        String name = topic == null ? TopicIds.toText(topicId) : topic.name();
        HoldRules.checkFollows(name, parse(name, stored, request.force()), request.hold(), request.force());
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

    private static @Nullable Hold parse(String topic, @Nullable String stored, boolean force) throws BridgeException {
        try {
            return stored == null ? null : Hold.parse(stored);
        } catch (IllegalArgumentException e) {
            if (force) {
                return null;
            }
            throw new BridgeException(
                    ErrorCode.NOT_MONOTONIC,
                    "the hold of topic '" + topic + "' cannot be read; use the bridge release that wrote it: "
                            + e.getMessage());
        }
    }

    /** Returns the record that ends a hold when the reverse mirror stops, because the topic is then meant to be writable. */
    static List<ApiMessageAndVersion> endedBy(
            Fence fence, ControllerMembers members, QuorumController controller, UUID topicId) throws BridgeException {
        boolean stops = Stream.concat(Stream.of(fence.phase()), fence.exceptions().values().stream())
                .anyMatch(phase -> phase.compareTo(Phase.STOPPING) >= 0);
        String stored = stops ? FenceRecords.value(members, controller, key(topicId)) : null;
        if (stored == null) {
            return List.of();
        }
        // An unreadable hold must not prevent a failover.
        Hold hold = Objects.requireNonNullElse(parse(TopicIds.toText(topicId), stored, true), Hold.UNREADABLE);
        return hold.step() == Hold.Step.RELEASED
                ? List.of()
                : List.of(FenceRecords.config(
                        key(topicId), hold.at(Hold.Step.RELEASED).toText()));
    }

    private static String key(UUID topicId) {
        return Hold.CONFIG_PREFIX + TopicIds.toText(topicId);
    }
}
