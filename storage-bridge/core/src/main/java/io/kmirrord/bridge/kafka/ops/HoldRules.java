// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.bridge.kafka.ops;

import io.kmirrord.bridge.hold.Hold;
import io.kmirrord.bridge.hold.Hold.Step;
import io.kmirrord.bridge.wire.BridgeException;
import io.kmirrord.bridge.wire.ErrorCode;
import org.jspecify.annotations.Nullable;

/**
 * Allowed changes of a hold. The controller applies them one at a time, so of an abort and a commit exactly one succeeds
 * (hazards.md#abort-against-commit). Pure.
 */
final class HoldRules {
    private HoldRules() {}

    /**
     * Checks a new hold against the stored one.
     *
     * @param present null if the topic has none
     * @param force whether a committed hold may be released
     * @throws BridgeException {@link ErrorCode#NOT_MONOTONIC}
     */
    static void checkFollows(String topic, @Nullable Hold present, Hold next, boolean force) throws BridgeException {
        String problem = problem(present, next, force);
        if (problem != null) {
            throw new BridgeException(ErrorCode.NOT_MONOTONIC, "topic '" + topic + "': " + problem);
        }
    }

    private static @Nullable String problem(@Nullable Hold present, Hold next, boolean force) {
        if (present != null && next.attempt() < present.attempt()) {
            return "a later switchover command has taken over";
        }
        if (present != null && present.step() == Step.COMMITTED) {
            boolean allowed = next.step() == Step.COMMITTED
                    ? next.destination().equals(present.destination())
                    : next.step() == Step.RELEASED && force;
            return allowed ? null : "its switchover to cluster " + present.destination() + " is already committed";
        }
        Step before = present == null || present.attempt() != next.attempt() ? null : present.step();
        boolean follows = switch (next.step()) {
            case DRAINING -> before == null || before == Step.DRAINING;
            case CLOSED -> before == Step.DRAINING || before == Step.CLOSED;
            case COMMITTED -> before == Step.CLOSED;
            case RELEASED -> true;
        };
        if (follows) {
            return null;
        }
        return before == Step.RELEASED
                ? "the switchover was aborted, or has expired"
                : "step " + next.step() + " cannot follow " + (before == null ? "another attempt" : before);
    }
}
