// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.report;

import com.fasterxml.jackson.annotation.JsonValue;
import io.kmirrord.cli.io.ExitCode;

/** A source check whose failure kept an operation from changing anything. Immutable. */
public record FailedCheckReport(@JsonValue CheckReport check) implements Report {
    @Override
    public String print() {
        return check.print();
    }

    @Override
    public int exitCode() {
        return ExitCode.REFUSED;
    }
}
