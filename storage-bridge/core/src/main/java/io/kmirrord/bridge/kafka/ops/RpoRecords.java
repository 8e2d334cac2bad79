// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.bridge.kafka.ops;

import io.kmirrord.bridge.kafka.ControllerMembers;
import io.kmirrord.bridge.rpo.ConfirmedTimes;
import io.kmirrord.bridge.rpo.Limit;
import io.kmirrord.bridge.wire.BridgeException;
import io.kmirrord.bridge.wire.ErrorCode;
import io.kmirrord.bridge.wire.Fence;
import io.kmirrord.bridge.wire.Phase;
import io.kmirrord.bridge.wire.Request;
import io.kmirrord.bridge.wire.Response;
import io.kmirrord.bridge.wire.TopicIds;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.IntStream;
import org.apache.kafka.controller.QuorumController;
import org.apache.kafka.metadata.PartitionRegistration;
import org.apache.kafka.server.common.ApiMessageAndVersion;
import org.jspecify.annotations.Nullable;

/** Serves PUT_RPO_LIMIT and PUT_RPO_TIMES on the active controller. Thread-safe. */
record RpoRecords(ControllerEvents events, AllowedTopics allowed) {
    Response.Written put(Request.PutRpoLimit request) throws BridgeException {
        Limit limit = parse(request);
        ControllerMembers members = events.members();
        return new Response.Written(events.write("PutRpoLimit", (controller, version) -> {
            FenceRecords.checkResourceIsFree(members, controller);
            List<ApiMessageAndVersion> records = new ArrayList<>();
            for (UUID topicId : request.topicIds()) {
                String stored = FenceRecords.value(members, controller, key(topicId));
                if (!request.limit().equals(stored)) {
                    check(controller, topicId, stored, limit);
                    records.add(FenceRecords.config(key(topicId), request.limit()));
                    if (!limit.isEnforced()) {
                        records.addAll(withoutTimes(members, controller, topicId));
                    }
                }
            }
            return records;
        }));
    }

    Response.Written putTimes(Request.PutRpoTimes request) throws BridgeException {
        return new Response.Written(events.write("PutRpoTimes", (controller, version) -> {
            FenceRecords.checkResourceIsFree(events.members(), controller);
            return request.topics().stream()
                    .flatMap(topic -> times(controller, request.wallMs(), topic).stream())
                    .toList();
        }));
    }

    private List<ApiMessageAndVersion> times(QuorumController controller, long wallMs, Request.ConfirmedTopic report) {
        ControllerMembers members = events.members();
        UUID id = report.topicId();
        ControllerMembers.TopicState topic = members.topic(controller, TopicRules.uuid(id));
        String stored = FenceRecords.value(members, controller, key(id));
        if (topic == null || stored == null) {
            return List.of();
        }
        Limit limit = Limit.stored(stored);
        Set<Integer> partitions = new HashSet<>();
        report.leaderEpochs().forEach((partition, epoch) -> {
            // A deposed leader does not know what its successor has accepted.
            PartitionRegistration current = members.partition(controller, TopicRules.uuid(id), partition);
            if (current != null && current.leaderEpoch == epoch) {
                partitions.add(partition);
            }
        });
        if (partitions.isEmpty() || limit.attempt() != report.attempt() || limit.step() == Limit.Step.RELEASED) {
            return List.of();
        }
        ConfirmedTimes before = ConfirmedTimes.stored(FenceRecords.value(members, controller, timesKey(id)));
        ConfirmedTimes times = report.ageMs() < 0
                ? before.without(partitions)
                : before.with(new ConfirmedTimes.Entry(new ConfirmedTimes.Stamp(wallMs, report.ageMs()), partitions));
        ApiMessageAndVersion record = FenceRecords.config(timesKey(id), times.toText());
        return limit.isPending()
                        && IntStream.range(0, topic.partitions())
                                .allMatch(one -> times.of(one).isPresent())
                ? List.of(
                        record,
                        FenceRecords.config(
                                key(id), limit.at(Limit.Step.ENFORCED).toText()))
                : List.of(record);
    }

    private static List<ApiMessageAndVersion> withoutTimes(
            ControllerMembers members, QuorumController controller, UUID topicId) {
        return FenceRecords.value(members, controller, timesKey(topicId)) == null
                ? List.of()
                : List.of(FenceRecords.config(timesKey(topicId), null));
    }

    private static String timesKey(UUID topicId) {
        return ConfirmedTimes.CONFIG_PREFIX + TopicIds.toText(topicId);
    }

    private static Limit parse(Request.PutRpoLimit request) throws BridgeException {
        if (request.limit().length() > Limit.MAX_TEXT || request.topicIds().size() > Limit.MAX_TOPICS) {
            throw new BridgeException(
                    ErrorCode.INVALID_REQUEST,
                    "an RPO limit of " + request.limit().length() + " characters for "
                            + request.topicIds().size() + " topics; accepted: up to " + Limit.MAX_TEXT + " and "
                            + Limit.MAX_TOPICS + ". Use fewer source principals, or fewer topics");
        }
        try {
            Limit limit = Limit.parse(request.limit());
            // The text is stored as it is, so its length must also be its size in bytes.
            if (!limit.toText().equals(request.limit())) {
                throw new IllegalArgumentException("RPO limit '" + request.limit() + "'; accepted: " + limit.toText());
            }
            return limit;
        } catch (IllegalArgumentException e) {
            throw new BridgeException(ErrorCode.INVALID_REQUEST, String.valueOf(e.getMessage()));
        }
    }

    private void check(QuorumController controller, UUID topicId, @Nullable String stored, Limit next)
            throws BridgeException {
        ControllerMembers.TopicState topic = events.members().topic(controller, TopicRules.uuid(topicId));
        Optional<String> conflict =
                stored == null ? Optional.empty() : Limit.stored(stored).conflictWith(next);
        if (conflict.isPresent()) {
            throw new BridgeException(
                    ErrorCode.NOT_MONOTONIC,
                    "topic '" + (topic == null ? TopicIds.toText(topicId) : topic.name()) + "': " + conflict.get());
        }
        // Neither a deleted topic nor a changed topics.allowed may prevent a release.
        if (stored != null && next.step() == Limit.Step.RELEASED) {
            return;
        }
        if (topic == null) {
            throw TopicRules.unknownTopic(topicId);
        }
        allowed.check(topic.name());
        Fence fence = FenceRecords.read(events.members(), controller, topicId);
        if (fence != null
                && !IntStream.range(0, topic.partitions()).allMatch(one -> fence.phaseOf(one) == Phase.STOPPED)) {
            throw new BridgeException(
                    ErrorCode.FENCE_MISMATCH,
                    "topic '" + topic.name() + "' is itself a mirror topic of mirror '" + fence.mirror()
                            + "', and an RPO limit applies only to the writes of clients");
        }
    }

    /** Returns the records that end a topic's limit. They are written with a new fence, which keeps the topic closed from then on. */
    static List<ApiMessageAndVersion> ended(ControllerMembers members, QuorumController controller, UUID topicId) {
        String stored = FenceRecords.value(members, controller, key(topicId));
        List<ApiMessageAndVersion> records = new ArrayList<>(withoutTimes(members, controller, topicId));
        if (stored != null) {
            records.add(FenceRecords.config(
                    key(topicId), Limit.stored(stored).at(Limit.Step.RELEASED).toText()));
        }
        return records;
    }

    private static String key(UUID topicId) {
        return Limit.CONFIG_PREFIX + TopicIds.toText(topicId);
    }
}
