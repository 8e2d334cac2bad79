// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.sync;

import io.kmirrord.statemachine.permission.Grant;
import io.kmirrord.statemachine.permission.Role;
import io.kmirrord.statemachine.settings.Commands;
import io.kmirrord.statemachine.view.Skipped;
import io.kmirrord.statetopic.StateWriter;
import io.kmirrord.statetopic.kafka.Problems;
import org.apache.kafka.common.errors.AuthorizationException;
import org.jspecify.annotations.Nullable;

/**
 * Names the daemons' principal in messages for operators. Most messages come from pure functions that do not know the daemon's principal,
 * and contain {@link #TEXT} instead. Pure functions.
 */
public final class DaemonsPrincipal {
    /** The words that the name is added to. */
    static final String TEXT = Role.DAEMON.text();

    private DaemonsPrincipal() {}

    /**
     * Returns the text with the principal's name, which also replaces the placeholder of a grant if it is certain.
     *
     * @param writer of the daemon, which knows its principal
     */
    public static String named(String text, StateWriter writer) {
        String name = writer.principal();
        String named = name.isEmpty() ? text : text.replace(TEXT, TEXT + " " + name);
        return writer.certainPrincipal()
                .map(certain -> named.replace(Role.DAEMON.placeholder(), Commands.word(certain)))
                .orElse(named);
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

    static Skipped named(Skipped skipped, StateWriter writer) {
        return new Skipped(
                skipped.kind(),
                skipped.name(),
                skipped.reason(),
                named(skipped.text(), writer),
                skipped.offsets(),
                skipped.clauses() == null ? null : skipped.clauses().map(part -> named(part, writer)));
    }
}
