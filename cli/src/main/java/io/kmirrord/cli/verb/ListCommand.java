// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.verb;

import io.kmirrord.cli.facts.Heartbeats;
import io.kmirrord.cli.io.ExitCode;
import io.kmirrord.cli.operation.Snapshot;
import io.kmirrord.cli.report.ListReport;
import io.kmirrord.cli.report.RpoLimitsReport;
import io.kmirrord.cli.report.SwitchoverReport;
import java.util.Optional;
import picocli.CommandLine.Command;

@Command(
        name = "list",
        description = {"Lists mirrors with their lag and partition states."})
final class ListCommand extends ClusterVerb {
    @Override
    int run() {
        try (var destination = openReadable(Optional.empty())) {
            Heartbeats heartbeats = invocation().heartbeats(destination);
            var mirrors = Snapshot.withoutRates(destination, heartbeats);
            print(ListReport.of(
                    mirrors,
                    destination.read(SwitchoverReport::of),
                    heartbeats.moved(),
                    destination.read(RpoLimitsReport::of)));
            destination.warnings().forEach(warning -> note("warning: " + warning));
            return ExitCode.OK;
        }
    }
}
