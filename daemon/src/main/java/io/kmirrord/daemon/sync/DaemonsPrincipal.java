// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.sync;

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
    static final String TEXT = "the daemons' principal";

    private DaemonsPrincipal() {}

    /**
     * Returns the text with the principal's name.
     *
     * @param writer of the daemon, which knows its principal
     */
    public static String named(String text, StateWriter writer) {
        String name = writer.principal();
        return name.isEmpty() ? text : text.replace(TEXT, TEXT + " " + name);
    }

    /**
     * Returns the destination's error, and the missing permission if there is one.
     *
     * @param right the permission and its resource, such as "ALTER on topic orders"
     */
    public static String refusal(@Nullable Throwable problem, String right) {
        Throwable cause = problem == null ? new IllegalStateException("no answer") : Problems.unwrap(problem);
        return cause instanceof AuthorizationException
                ? Problems.text(cause) + " Grant " + right + " to " + TEXT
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
