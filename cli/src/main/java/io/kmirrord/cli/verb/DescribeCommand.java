// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.verb;

import io.kmirrord.cli.io.ExitCode;
import io.kmirrord.cli.operation.mirror.MirrorQueries;
import io.kmirrord.cli.report.DescribeReport;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "describe",
        description = {
            "Shows the health of mirrors, with problems and remedies.",
            "With --all, --topics or --failed it lists partitions with their state, offsets and leader. Offsets are those that the daemons last reported."
        })
final class DescribeCommand extends ClusterVerb {
    @Parameters(paramLabel = "MIRROR", arity = "0..1", description = "Name of the mirror; default all mirrors.")
    private Optional<String> mirror = Optional.empty();

    @Mixin
    private TopicOptions topics = new TopicOptions();

    @Option(names = "--all", description = "Also list healthy partitions and daemons, and do not shorten lists.")
    private boolean all;

    @Option(names = "--failed", description = "List only FAILED partitions and deleted topics.")
    private boolean failed;

    @Override
    int run() {
        var patterns = topics.patterns();
        try (var destination = openReadable(mirror)) {
            DescribeReport report = new MirrorQueries(invocation()).describe(destination, mirror, patterns, failed);
            print(report, () -> report.print(failed || !patterns.isEmpty(), all));
            destination.warnings().forEach(warning -> note("warning: " + warning));
            return ExitCode.OK;
        }
    }
}
