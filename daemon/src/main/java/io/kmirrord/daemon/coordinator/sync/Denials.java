// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.sync;

import io.kmirrord.model.permission.Grant;
import io.kmirrord.model.permission.Role;
import io.kmirrord.statetopic.StateWriter;
import io.kmirrord.statetopic.kafka.Problems;
import org.apache.kafka.common.errors.AuthorizationException;
import org.jspecify.annotations.Nullable;

/** Explains the destination's authorization errors. {@link MirrorState#completed} does so for both clusters of a mirror. Pure. */
public final class Denials {
    private Denials() {}

    /**
     * Returns a message with the daemons' principal and the destination's address.
     *
     * @param writer of the daemon, which knows both
     */
    public static String named(String text, StateWriter writer) {
        return writer.grantee().map(own -> own.complete(Role.DAEMON, text)).orElse(text);
    }

    /**
     * Returns the destination's error, and the missing permission if there is one.
     *
     * @param needed the permission that the request requires
     */
    public static String refusal(@Nullable Throwable problem, Grant needed) {
        Throwable cause = problem == null ? new IllegalStateException("no answer") : Problems.unwrap(problem);
        return cause instanceof AuthorizationException
                ? Problems.text(cause).replaceFirst("[.]$", "") + "; " + needed.advice(Role.DAEMON)
                : String.valueOf(cause.getMessage());
    }
}
