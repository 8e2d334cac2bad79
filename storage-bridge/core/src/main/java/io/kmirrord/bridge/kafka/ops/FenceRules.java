// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.bridge.kafka.ops;

import io.kmirrord.bridge.wire.BridgeException;
import io.kmirrord.bridge.wire.ErrorCode;
import io.kmirrord.bridge.wire.Fence;
import io.kmirrord.bridge.wire.Phase;
import org.jspecify.annotations.Nullable;

/**
 * The allowed changes of a fence (hazards.md#state-topic-rollback). The fence is authoritative if the state topic is lost or rolled back,
 * so it only moves forwards. Pure.
 */
final class FenceRules {
    private FenceRules() {}

    /**
     * Checks a new value against the one that the metadata holds.
     *
     * @param present null if the topic has none
     * @throws BridgeException {@link ErrorCode#NOT_MONOTONIC} naming both values
     */
    static void checkFollows(@Nullable Fence present, Fence next, int partitions) throws BridgeException {
        checkAlone(next, partitions);
        if (present == null || next.generation() > present.generation()) {
            checkNewGeneration(present, next, partitions);
            return;
        }
        if (next.generation() < present.generation()) {
            throw backwards(present, next, "generation " + next.generation() + " is lower");
        }
        if (!next.mirror().equals(present.mirror())) {
            throw backwards(present, next, "generation " + next.generation() + " belongs to another mirror");
        }
        if (present.stopEpoch() >= 0 && next.stopEpoch() != present.stopEpoch()) {
            throw backwards(present, next, "the stop epoch is set once per generation");
        }
        for (int partition = 0; partition < partitions; partition++) {
            if (next.phaseOf(partition).compareTo(present.phaseOf(partition)) < 0) {
                throw backwards(present, next, "the phase of partition " + partition + " would move backwards");
            }
        }
        if (next.phase().compareTo(present.phase()) < 0) {
            throw backwards(present, next, "the phase of future partitions would move backwards");
        }
    }

    /**
     * A new generation starts before its truncation, so that the markers of clients' open transactions are still appended
     * (hazards.md#markers-at-a-fence).
     */
    private static void checkNewGeneration(@Nullable Fence present, Fence next, int partitions) throws BridgeException {
        if (next.phase() != Phase.PREPARING || !next.exceptions().isEmpty() || next.stopEpoch() >= 0) {
            throw new BridgeException(
                    ErrorCode.NOT_MONOTONIC,
                    "fence '" + next.toText()
                            + "' starts a generation; accepted: PREPARING for all partitions and stop epoch -1, then the"
                            + " later phases");
        }
        if (present != null && !next.mirror().equals(present.mirror())) {
            for (int partition = 0; partition < partitions; partition++) {
                if (present.phaseOf(partition) != Phase.STOPPED) {
                    throw backwards(present, next, "another mirror owns partition " + partition + ": stop it first");
                }
            }
        }
    }

    /**
     * Checks the fence of a topic that is about to be created.
     *
     * @param leftOver the fence of an earlier topic of the same id, null if there was none
     */
    static void checkCreates(@Nullable Fence leftOver, Fence next, int partitions) throws BridgeException {
        checkAlone(next, partitions);
        boolean closed = next.phase() == Phase.PREPARING || next.phase() == Phase.MIRRORING;
        if (!closed || !next.exceptions().isEmpty() || next.stopEpoch() >= 0) {
            throw new BridgeException(
                    ErrorCode.INVALID_REQUEST,
                    "fence '" + next.toText() + "' for a new topic; accepted: PREPARING or MIRRORING for all "
                            + "partitions, and stop epoch -1");
        }
        if (leftOver != null && next.generation() <= leftOver.generation()) {
            throw backwards(
                    leftOver, next, "a topic with this id was mirrored before: use a generation above its last one");
        }
    }

    private static void checkAlone(Fence next, int partitions) throws BridgeException {
        boolean named = !next.exceptions().isEmpty();
        if (named && (next.exceptions().firstKey() < 0 || next.exceptions().lastKey() >= partitions)) {
            throw new BridgeException(
                    ErrorCode.INVALID_REQUEST,
                    "fence '" + next.toText() + "' refers to a partition that the topic does not have; accepted: 0 to "
                            + (partitions - 1));
        }
        boolean anyStopped = next.phase() == Phase.STOPPED || next.exceptions().containsValue(Phase.STOPPED);
        if (anyStopped && next.stopEpoch() < 0) {
            throw new BridgeException(
                    ErrorCode.INVALID_REQUEST,
                    "fence '" + next.toText() + "' opens a partition without a stop epoch, by which mirrored producers "
                            + "are distinguished from local ones; accepted: the first epoch of the block that the stop raised to");
        }
    }

    private static BridgeException backwards(Fence present, Fence next, String why) {
        return new BridgeException(
                ErrorCode.NOT_MONOTONIC,
                present.generation(),
                "fence '" + next.toText() + "' cannot follow '" + present.toText() + "': " + why);
    }
}
