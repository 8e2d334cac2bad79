// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.verb;

import io.kmirrord.cli.io.ExitCode;
import io.kmirrord.cli.report.HistoryReport;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "history",
        description = {
            "Shows who changed what, when, and what came of it: the newest first.",
            "For a stop it shows the records that were lost and the transactions that were aborted. Names are as the clients gave"
                    + " them; the authorizer log of the brokers proves who wrote to the state topic."
        })
final class HistoryCommand extends ClusterVerb {
    @Parameters(paramLabel = "MIRROR", arity = "0..1", description = "Also one that was deleted; default all.")
    private Optional<String> mirror = Optional.empty();

    @Option(names = "--last", paramLabel = "NUMBER", description = "How many operations; default ${DEFAULT-VALUE}.")
    private int last = 20;

    @Option(names = "--details", description = "Where each partition ended, and what was cut.")
    private boolean details;

    @Override
    int run() {
        try (var destination = openReadable(Optional.empty())) {
            var report = destination.readToEnd(view -> HistoryReport.of(view, mirror, Math.max(0, last)));
            print(report, () -> report.print(details));
            return ExitCode.OK;
        }
    }
}
