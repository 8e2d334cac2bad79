// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.bridge.kafka.ops;

import io.kmirrord.bridge.kafka.CleanerLimit;
import io.kmirrord.bridge.kafka.CompactionHold;
import io.kmirrord.bridge.kafka.ControllerMembers;
import io.kmirrord.bridge.kafka.KnownReplicasText;
import io.kmirrord.bridge.kafka.KnownReplicasText.Chunk;
import io.kmirrord.bridge.wire.BridgeException;
import io.kmirrord.bridge.wire.ErrorCode;
import io.kmirrord.bridge.wire.Fence;
import io.kmirrord.bridge.wire.MirrorRef;
import io.kmirrord.bridge.wire.Phase;
import io.kmirrord.bridge.wire.Request;
import io.kmirrord.bridge.wire.Response;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.controller.QuorumController;
import org.apache.kafka.server.common.ApiMessageAndVersion;
import org.jspecify.annotations.Nullable;

/**
 * Serves LIMIT_CLEANER, RELEASE_CLEANER and HOLD_COMPACTION on the active controller. Rate-limited (hazards.md#metadata-overload).
 * Thread-safe.
 */
final class CleanerLimitRecords {
    /** With the chunks of the largest request, this stays below the metadata log's batch limit of 8 MiB. */
    private static final int MAX_MIRROR_NAME = 1_000;

    private final ControllerEvents events;
    private final ControllerMembers members;
    private final Pacer pacer;

    /** Returns the stored value of a key, or null. */
    interface Stored {
        @Nullable
        String value(String key);
    }

    CleanerLimitRecords(ControllerEvents events, Pacer pacer) {
        this.events = events;
        this.members = events.members();
        this.pacer = pacer;
    }

    Response.Written limit(Request.LimitCleaner request) throws BridgeException {
        check(request);
        int records = 1 + request.offsets().size() / KnownReplicasText.PARTITIONS_PER_KEY;
        LockSupport.parkNanos(pacer.reserve(records, System.nanoTime()));
        return new Response.Written(events.write("LimitCleaner", (controller, version) -> {
            ControllerMembers.TopicState topic = members.topic(controller, TopicRules.uuid(request.topicId()));
            if (topic == null) {
                throw TopicRules.unknownTopic(request.topicId());
            }
            TopicRules.checkFence(
                    FenceRecords.read(members, controller, request.topicId()), request.ref(), topic.name());
            return changes(request, topic.partitions(), key -> FenceRecords.value(members, controller, key))
                    .entrySet()
                    .stream()
                    .map(change -> FenceRecords.config(change.getKey(), change.getValue()))
                    .toList();
        }));
    }

    static void check(Request.LimitCleaner request) throws BridgeException {
        if (request.ref().mirror().length() > MAX_MIRROR_NAME) {
            throw new BridgeException(
                    ErrorCode.INVALID_REQUEST,
                    "a mirror name of " + request.ref().mirror().length()
                            + " characters; accepted with a cleaner limit: up to " + MAX_MIRROR_NAME);
        }
        for (Map.Entry<Integer, Long> limit : request.offsets().entrySet()) {
            if (limit.getKey() < 0 || limit.getValue() < 0 || limit.getValue() == Response.CleanerLimits.NONE) {
                throw new BridgeException(
                        ErrorCode.INVALID_REQUEST,
                        "cleaner limit " + limit.getValue() + " for partition " + limit.getKey()
                                + "; accepted: partitions and log offsets of 0 or more; use RELEASE_CLEANER to remove a limit");
            }
        }
    }

    /** Returns the values to write, by key. */
    static Map<String, String> changes(Request.LimitCleaner request, int partitions, Stored stored) {
        Uuid topicId = TopicRules.uuid(request.topicId());
        Map<Integer, Long> offsets = new HashMap<>(request.offsets());
        offsets.keySet().removeIf(partition -> partition >= partitions);
        offsets.putIfAbsent(0, 0L); // chunk 0 marks the topic as limited
        Map<Chunk, CleanerLimit> limits = new HashMap<>();
        offsets.forEach((partition, offset) -> limits.compute(
                Chunk.of(topicId, partition),
                (chunk, limit) -> (limit == null
                                ? present(stored.value(CleanerLimit.key(chunk)), request.ref())
                                : limit)
                        .raised(partition, offset)));
        Map<String, String> changes = new TreeMap<>();
        limits.forEach((chunk, limit) -> changes.put(CleanerLimit.key(chunk), limit.toText()));
        changes.entrySet().removeIf(change -> change.getValue().equals(stored.value(change.getKey())));
        return changes;
    }

    /** An unreadable value counts as limit 0 on every broker, which logs it. It is replaced, or the logs would grow forever. */
    private static CleanerLimit present(@Nullable String text, MirrorRef ref) {
        CleanerLimit zero = new CleanerLimit(ref, List.of());
        try {
            CleanerLimit limit = text == null ? zero : CleanerLimit.parse(text);
            return limit.ref().equals(ref) ? limit : zero;
        } catch (IllegalArgumentException e) {
            return zero;
        }
    }

    Response.Written release(Request.ReleaseCleaner request) throws BridgeException {
        Uuid topicId = TopicRules.uuid(request.topicId());
        return new Response.Written(events.write("ReleaseCleaner", (controller, version) -> {
            ControllerMembers.TopicState topic = members.topic(controller, topicId);
            Fence fence = FenceRecords.read(members, controller, request.topicId());
            List<ApiMessageAndVersion> records = new ArrayList<>();
            if (topic != null && fence != null && fence.ref().equals(request.ref())) {
                for (int first = 0; first < topic.partitions(); first += KnownReplicasText.PARTITIONS_PER_KEY) {
                    remove(members, controller, Chunk.of(topicId, first), records);
                }
            }
            return records;
        }));
    }

    Response.Written hold(Request.HoldCompaction request) throws BridgeException {
        String key = CompactionHold.CONFIG_PREFIX + TopicRules.uuid(request.topicId());
        LockSupport.parkNanos(pacer.reserve(1, System.nanoTime()));
        return new Response.Written(events.write("HoldCompaction", (controller, version) -> {
            String present = FenceRecords.value(members, controller, key);
            String next = held(
                    request,
                    FenceRecords.read(members, controller, request.topicId()),
                    present,
                    System.currentTimeMillis());
            return Objects.equals(present, next) ? List.of() : List.of(FenceRecords.config(key, next));
        }));
    }

    /** Returns the value to store. A hold proves that no cleaner has run since the stop, so an expired hold is never renewed. */
    static @Nullable String held(
            Request.HoldCompaction request, @Nullable Fence fence, @Nullable String present, long nowMs) {
        if (fence == null || !fence.ref().equals(request.ref()) || fence.stopEpoch() < 0) {
            return present;
        }
        if (request.minutes() <= 0) {
            return null;
        }
        boolean inForce = CompactionHold.parse(present)
                .filter(hold -> hold.stopEpoch() == fence.stopEpoch() && hold.untilMs() > nowMs)
                .isPresent();
        boolean closed = fence.phase() != Phase.STOPPED && !fence.exceptions().containsValue(Phase.STOPPED);
        return (request.place() ? closed && !inForce : inForce)
                ? new CompactionHold(fence.stopEpoch(), nowMs + TimeUnit.MINUTES.toMillis(request.minutes())).toText()
                : present;
    }

    /** Adds the record that removes the limits of a chunk, if it has any. On the controller's event thread. */
    static void remove(
            ControllerMembers members, QuorumController controller, Chunk chunk, List<ApiMessageAndVersion> records) {
        String key = CleanerLimit.key(chunk);
        if (FenceRecords.value(members, controller, key) != null) {
            records.add(FenceRecords.config(key, null));
        }
    }
}
