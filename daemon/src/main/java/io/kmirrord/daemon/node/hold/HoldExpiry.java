// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.node.hold;

import io.kmirrord.bridge.hold.Hold;
import io.kmirrord.bridge.wire.BridgeException;
import io.kmirrord.bridge.wire.ErrorCode;
import io.kmirrord.bridge.wire.Request;
import io.kmirrord.bridge.wire.Response;
import io.kmirrord.daemon.threads.NoAnswerException;
import io.kmirrord.model.settings.Printable;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reopens the source of a switchover whose command has died. Every daemon does it, and the controller rejects the release of a
 * committed hold, so a wrong clock can only abort a switchover. Confined to one thread; blocks.
 *
 * @param nowMs wall clock
 */
record HoldExpiry(HoldCalls calls, LongSupplier nowMs) {
    private static final Logger LOG = LoggerFactory.getLogger(HoldExpiry.class);
    private static final Duration CHECK_AGAIN = Duration.ofSeconds(1);

    /** Returns the time until the next check; null if no hold is pending. */
    @Nullable
    Duration run() {
        Response.Holds seen;
        try {
            seen = calls.describe(List.of());
        } catch (NoAnswerException e) {
            if (e.reason() instanceof BridgeException refusal && refusal.code().remedy() == ErrorCode.Remedy.GIVE_UP) {
                LOG.debug("this bridge has no holds", e);
                return null;
            }
            throw e;
        }
        Map<Hold, List<UUID>> pending = seen.holds().entrySet().stream()
                .filter(one -> one.getValue().isPending() && !one.getValue().isOfFailover())
                .collect(Collectors.groupingBy(
                        Map.Entry::getValue, Collectors.mapping(Map.Entry::getKey, Collectors.toList())));
        pending.forEach((hold, topicIds) -> {
            if (hold.expiresMs() <= nowMs.getAsLong()) {
                calls.put(new Request.PutHold(topicIds, hold.at(Hold.Step.RELEASED), List.of(), false));
                LOG.warn(
                        "the switchover of mirror {} was not completed in time; its topics accept writes on this cluster again",
                        Printable.line(hold.mirror()));
            }
        });
        return pending.isEmpty() && seen.viewOffset() >= 0 ? null : CHECK_AGAIN;
    }
}
