// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.check;

import com.fasterxml.jackson.annotation.JsonValue;
import io.kmirrord.cli.base.io.ExitCode;
import io.kmirrord.cli.base.report.Report;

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
