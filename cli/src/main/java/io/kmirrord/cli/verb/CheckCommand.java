// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.verb;

import io.kmirrord.cli.io.Durations;
import io.kmirrord.cli.operation.mirror.MirrorQueries;
import io.kmirrord.cli.report.CheckReport;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(
        name = "check",
        description = {
            "Tests the source and the readiness for a disaster.",
            "Each daemon connects to the source, authenticates, and tests the requests that the mirror sends. Nothing is changed. The exit code is 7 if a daemon cannot use the source.",
            "The readiness report compares both clusters. It says what a disaster would do to which topics, and prints one config command with the settings that prevent it. The mirror setting check.dismissed lists the items whose risk you accept.",
            "Before the mirror's first start, it also tests what start needs on the destination: the nodes, the producer ID reservation and the creation of each topic. The exit code is 3 if the start would fail for any topic."
        })
final class CheckCommand extends MirrorVerb {
    @Option(
            names = "--timeout",
            paramLabel = "DURATION",
            description = "How long to wait for the daemons, such as 30s or 5m; default ${DEFAULT-VALUE}.")
    private String timeout = "60s";

    @Option(names = "--strict", description = "Also exit with 7 if an item of the readiness report is open or unknown.")
    private boolean strict;

    @Option(names = "--all", description = "List every result, topic and step.")
    private boolean all;

    @Override
    int run() {
        var wait = Durations.parse(timeout);
        try (var destination = open(false)) {
            CheckReport report = new MirrorQueries(invocation()).check(destination, wait, strict);
            print(report, () -> report.print(all));
            return report.exitCode();
        }
    }
}
