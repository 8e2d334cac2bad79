// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.base.request;

import io.kmirrord.cli.base.operation.ChangeMode;
import java.util.List;

/**
 * An option of one operation. Immutable.
 *
 * @param label stands for its value in the help; empty for a flag
 * @param inApi whether the admin API has it too
 * @param listed whether the help shows it
 */
public record Parameter(Field field, String label, String help, boolean inApi, boolean listed) {
    public static final String TOPICS_HELP =
            "Comma-separated topic names or RE2 patterns (matching the whole name); default all topics of the mirror.";
    public static final String YES_HELP = "Do not prompt for confirmation. Recommended in scripts.";

    public static final String DEFAULT_TIMEOUT = ChangeMode.DEFAULT.timeout().toSeconds() + "s";

    public static final Parameter TOPICS = of(Field.TOPICS, "PATTERN", TOPICS_HELP);
    public static final Parameter YES = flag(Field.YES, YES_HELP);
    public static final Parameter TIMEOUT = of(
            Field.TIMEOUT,
            "DURATION",
            "How long to wait for completion, such as 500ms, 30s or 5m; default " + DEFAULT_TIMEOUT
                    + ". A change that has been written continues after the timeout.");
    public static final Parameter DRY_RUN = flag(Field.DRY_RUN, "Show the changes without applying them.");
    public static final Parameter NO_WAIT = flag(Field.NO_WAIT, "Return as soon as the desired state is written.")
            .commandLineOnly();
    public static final Parameter ACCEPT = of(
            Field.ACCEPT,
            "FINDING",
            "Proceed despite these findings, as a blocked command names them, separated by commas. The comparison of records and group offsets still applies.");
    public static final Parameter ALL =
            flag(Field.ALL, "List every topic and detail instead of a summary.").commandLineOnly();

    /** The options that {@link Arguments#mode} reads. */
    public static final List<Parameter> OF_CHANGES = List.of(NO_WAIT, TIMEOUT, DRY_RUN);

    public static Parameter of(Field field, String label, String help) {
        return new Parameter(field, label, help, true, true);
    }

    public static Parameter flag(Field field, String help) {
        return of(field, "", help);
    }

    public Parameter commandLineOnly() {
        return new Parameter(field, label, help, false, listed);
    }

    /** Returns an option that the command line still parses, so that existing scripts get the same result or error. */
    public Parameter hidden() {
        return new Parameter(field, label, help, false, false);
    }
}
