// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.bridge.kafka.ops;

import io.kmirrord.bridge.wire.BridgeException;
import io.kmirrord.bridge.wire.ErrorCode;
import io.kmirrord.bridge.wire.Fence;
import io.kmirrord.bridge.wire.Phase;
import io.kmirrord.bridge.wire.Request;
import java.util.Arrays;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Computes the fence that results from ADVANCE_FENCE. Pure. */
final class FenceAdvance {
    private FenceAdvance() {}

    /**
     * Returns the current fence, with the request's partitions advanced to at least the requested phase.
     *
     * @param present null if the topic has none
     * @param partitions number of partitions of the topic
     * @param highestEpoch of all leader epochs of the topic
     * @throws BridgeException as {@link Request.AdvanceFence} says
     */
    static Fence next(
            String topic, int partitions, int highestEpoch, @Nullable Fence present, Request.AdvanceFence request)
            throws BridgeException {
        for (int partition : request.partitions()) {
            if (partition < 0 || partition >= partitions) {
                throw new BridgeException(
                        ErrorCode.UNKNOWN_PARTITION,
                        "topic '" + topic + "' has no partition " + partition + "; it has " + partitions);
            }
        }
        Fence base = present;
        if (present == null || request.ref().generation() > present.generation()) {
            base = new Fence(request.ref().mirror(), request.ref().generation(), Phase.PREPARING, -1, new TreeMap<>());
            FenceRules.checkFollows(present, base, partitions);
        }
        Fence begun = TopicRules.checkFence(base, request.ref(), topic);
        checkNotOpen(topic, partitions, begun, request);
        Fence next = advance(partitions, begun, request, stopEpoch(topic, highestEpoch, begun, request));
        FenceRules.checkFollows(begun, next, partitions);
        return next;
    }

    private static void checkNotOpen(String topic, int partitions, Fence fence, Request.AdvanceFence request)
            throws BridgeException {
        IntStream named = request.partitions().stream().mapToInt(Integer::intValue);
        boolean open = request.partitions().isEmpty()
                ? IntStream.range(0, partitions).allMatch(partition -> fence.phaseOf(partition) == Phase.STOPPED)
                : named.anyMatch(partition -> fence.phaseOf(partition) == Phase.STOPPED);
        if (open && request.phase() != Phase.STOPPED) {
            throw new BridgeException(
                    ErrorCode.NOT_FENCED,
                    "the fence of '" + topic + "' in generation " + fence.generation() + " is " + Phase.STOPPED + ", "
                            + request.phase() + " was requested");
        }
    }

    private static int stopEpoch(String topic, int highestEpoch, Fence fence, Request.AdvanceFence request)
            throws BridgeException {
        if (fence.stopEpoch() >= 0 || !request.decideStop()) {
            return fence.stopEpoch();
        }
        int epoch = UsedEpochs.blockAbove(highestEpoch);
        if (epoch > EpochRules.MAX_EPOCH) {
            throw new BridgeException(
                    ErrorCode.EPOCH_LIMIT,
                    highestEpoch,
                    "no block of leader epochs is left above " + highestEpoch + " of topic '" + topic + "'");
        }
        return epoch;
    }

    private static Fence advance(int partitions, Fence fence, Request.AdvanceFence request, int stopEpoch) {
        Phase[] phases = new Phase[partitions];
        Arrays.setAll(phases, fence::phaseOf);
        Phase rest = fence.phase();
        if (request.partitions().isEmpty()) {
            rest = later(rest, request.phase());
            Arrays.setAll(phases, partition -> later(phases[partition], request.phase()));
        }
        for (int partition : request.partitions()) {
            phases[partition] = later(phases[partition], request.phase());
        }
        // The earliest of all, so that a new partition of a topic is writable only once all others are
        // (hazards.md#partly-stopped-topic).
        Phase base = later(rest, Arrays.stream(phases).min(Phase::compareTo).orElse(rest));
        SortedMap<Integer, Phase> exceptions = new TreeMap<>();
        for (int partition = 0; partition < partitions; partition++) {
            if (phases[partition] != base) {
                exceptions.put(partition, phases[partition]);
            }
        }
        return new Fence(fence.mirror(), fence.generation(), base, stopEpoch, exceptions);
    }

    private static Phase later(Phase one, Phase two) {
        return one.compareTo(two) >= 0 ? one : two;
    }
}
