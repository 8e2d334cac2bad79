// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.bridge.kafka.ops;

import io.kmirrord.bridge.wire.BridgeException;
import io.kmirrord.bridge.wire.ErrorCode;
import io.kmirrord.bridge.wire.Fence;
import io.kmirrord.bridge.wire.MirrorRef;
import io.kmirrord.bridge.wire.Phase;
import io.kmirrord.bridge.wire.TopicIds;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import org.apache.kafka.common.Uuid;
import org.jspecify.annotations.Nullable;

/** Limits the topics that a mirror may touch (hazards.md#unmirrored-topics). Pure. */
final class TopicRules {
    private static final String INTERNAL_PREFIX = "__";

    /** The prefix is the only protection of internal topics, so this list is fixed, and no setting extends it. */
    static final List<String> APPLICATION_PREFIXES =
            List.of("__debezium", "__connect", "__kafka-connect", "__kafka_connect", "__amazon_msk_connect");

    private TopicRules() {}

    static Uuid uuid(UUID id) {
        return new Uuid(id.getMostSignificantBits(), id.getLeastSignificantBits());
    }

    static UUID uuid(Uuid id) {
        return new UUID(id.getMostSignificantBits(), id.getLeastSignificantBits());
    }

    /** Returns whether a topic is internal to Kafka or its tools. */
    static boolean isInternal(String topic) {
        return topic.startsWith(INTERNAL_PREFIX)
                && APPLICATION_PREFIXES.stream().noneMatch(topic::startsWith);
    }

    /** Rejects the internal topics of Kafka and its tools. */
    static void checkOrdinary(String topic) throws BridgeException {
        if (isInternal(topic)) {
            throw new BridgeException(
                    ErrorCode.INTERNAL_TOPIC,
                    "topic '" + topic + "' is internal; accepted: topics whose name does not start with '"
                            + INTERNAL_PREFIX + "', or starts with " + String.join(", ", APPLICATION_PREFIXES));
        }
    }

    /** Checks that the fence belongs to exactly this mirror and generation. */
    static Fence checkFence(@Nullable Fence fence, MirrorRef ref, String topic) throws BridgeException {
        checkOrdinary(topic);
        if (fence == null) {
            throw new BridgeException(
                    ErrorCode.NOT_FENCED,
                    "topic '" + topic + "' has no fence; accepted: a topic fenced for mirror '" + ref.mirror()
                            + "' generation " + ref.generation() + " (PUT_FENCE or CREATE_TOPIC)");
        }
        if (!fence.ref().equals(ref)) {
            throw new BridgeException(
                    ErrorCode.FENCE_MISMATCH,
                    fence.generation(),
                    "topic '" + topic + "' is fenced for mirror '" + fence.mirror() + "' generation "
                            + fence.generation() + ", not for mirror '" + ref.mirror() + "' generation "
                            + ref.generation());
        }
        return fence;
    }

    /** Checks the fence, and also the phase of a partition. */
    static void checkPhase(@Nullable Fence fence, MirrorRef ref, String topic, int partition, Set<Phase> accepted)
            throws BridgeException {
        Phase phase = checkFence(fence, ref, topic).phaseOf(partition);
        if (!accepted.contains(phase)) {
            throw new BridgeException(
                    phase == Phase.STOPPED ? ErrorCode.NOT_FENCED : ErrorCode.FENCE_MISMATCH,
                    "partition " + topic + "-" + partition + " is in phase " + phase + "; accepted: "
                            + accepted.stream().sorted().toList());
        }
    }

    /** Checks that a partition belongs to any mirror that has not ended. */
    static void checkMirrored(@Nullable Fence fence, String topic, int partition) throws BridgeException {
        checkOrdinary(topic);
        if (fence == null || fence.phaseOf(partition) == Phase.STOPPED) {
            throw new BridgeException(
                    ErrorCode.NOT_FENCED,
                    "partition " + topic + "-" + partition + " is not mirrored; accepted: partitions of mirror topics "
                            + "that are not stopped");
        }
    }

    static BridgeException unknownTopic(UUID id) {
        return new BridgeException(
                ErrorCode.UNKNOWN_PARTITION,
                "topic id " + TopicIds.toText(id) + " is not in the metadata of the cluster");
    }
}
