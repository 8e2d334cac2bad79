// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.base.report;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.cli.base.io.ExitCode;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class ChangeReportTest {
    private final ChangeReport done =
            new ChangeReport("promote", "west", ChangeReport.Phase.ENDED, List.of(), List.of(), List.of(), Map.of());

    @Test
    void theExitCodeFollowsTheShortfallsAndNotTheDisplayedDetails() {
        for (ChangeReport.Shortfall shortfall : ChangeReport.Shortfall.values()) {
            ChangeReport partial = done.withShortfalls(Map.of(shortfall, "why")).withNext("retry");
            assertThat(partial.exitCode()).isEqualTo(ExitCode.PARTIAL);
            assertThat(partial.details()).isEqualTo(Map.of(shortfall.key(), "why"));
            assertThat(done.with(List.of(), partial.details()).exitCode()).isEqualTo(ExitCode.OK);
        }
    }
}
