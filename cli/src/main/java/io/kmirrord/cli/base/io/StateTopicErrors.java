// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.base.io;

import java.util.EnumSet;
import java.util.Set;

/** The errors that a leaderless, truncated, deleted or recreated state topic causes. Pure. */
public final class StateTopicErrors {
    private static final Set<CliError> ALL = EnumSet.of(
            CliError.LEADERLESS,
            CliError.STATE_TOPIC_MISSING,
            CliError.STATE_TOPIC_LOST,
            CliError.WRONG_STATE_TOPIC,
            CliError.FOREIGN_FORMAT,
            CliError.UNREACHABLE,
            CliError.OUT_OF_TIME);

    private StateTopicErrors() {}

    /** Returns whether a command that needs no state topic may succeed where this one failed. */
    public static boolean includes(CliException failure) {
        return ALL.contains(failure.error());
    }
}
