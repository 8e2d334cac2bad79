// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.sync;

import io.kmirrord.statemachine.view.Skipped;
import io.kmirrord.statetopic.StateWriter;
import io.kmirrord.statetopic.kafka.Problems;
import org.apache.kafka.common.errors.AuthorizationException;
import org.jspecify.annotations.Nullable;

/**
 * Names the daemons' principal in texts for operators. Most of them are made by pure functions that do not know whom the daemon
 * logs in as: they say {@link #TEXT}. Pure functions.
 */
public final class DaemonsPrincipal {
    /** The words that the name is added to. */
    static final String TEXT = "the daemons' principal";

    private DaemonsPrincipal() {}

    /**
     * Returns the text with the principal's name.
     *
     * @param writer of the daemon, which knows its login
     */
    public static String named(String text, StateWriter writer) {
        String name = writer.principal();
        return name.isEmpty() ? text : text.replace(TEXT, TEXT + " " + name);
    }

    /**
     * Returns what the destination answered; where a right is missing, also which.
     *
     * @param right and its resource, such as "ALTER on topic orders"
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
