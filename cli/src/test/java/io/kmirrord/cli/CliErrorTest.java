// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.cli.base.io.CliError;
import io.kmirrord.cli.base.io.ExitCode;
import java.util.Arrays;
import org.junit.jupiter.api.Test;

final class CliErrorTest {
    @Test
    void numbersAreUniqueAndStayInTheirCategory() {
        assertThat(Arrays.stream(CliError.values()).map(CliError::number)).doesNotHaveDuplicates();
        for (var error : CliError.values()) {
            var exitCode = switch (error.number().charAt(2)) {
                case '1' -> ExitCode.USAGE;
                case '2' -> ExitCode.REFUSED;
                case '3' -> ExitCode.PERMISSION;
                case '4' -> ExitCode.UNREACHABLE;
                case '5' -> ExitCode.TIMEOUT;
                case '6' -> ExitCode.LAGGING;
                default -> -1;
            };
            assertThat(error.exitCode()).as(error.number()).isEqualTo(exitCode);
            assertThat(error.remedy()).as(error.number()).isNotBlank();
        }
    }

    @Test
    void theMessageHasNumberValuesAndRemedy() {
        var failure = CliError.BAD_DURATION.with("1 day");
        assertThat(failure.getMessage())
                .startsWith("KM1005: invalid duration '1 day'; accepted: ")
                .endsWith("what to do: retry with a number and a unit, such as 30s or 5m");
        assertThat(failure.exitCode()).isEqualTo(ExitCode.USAGE);
    }
}
