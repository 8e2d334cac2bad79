// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.base.report;

import io.kmirrord.cli.base.io.ExitCode;

/** Output of a command: its components are the JSON and YAML document, {@link #print} lays them out for a terminal. */
public interface Report {
    /** Returns the text for stdout. */
    String print();

    /** Returns the text for stdout; with {@code all}, a report that summarizes lists every topic and detail. */
    default String print(boolean all) {
        return print();
    }

    /** Returns the exit code that reports the result to scripts. */
    default int exitCode() {
        return ExitCode.OK;
    }
}
