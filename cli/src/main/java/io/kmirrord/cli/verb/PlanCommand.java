// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.verb;

import io.kmirrord.cli.io.ExitCode;
import io.kmirrord.cli.plan.DesiredStateVerb;
import io.kmirrord.cli.report.PlanReport;
import java.util.Optional;
import picocli.CommandLine;
import picocli.CommandLine.Mixin;

/** {@code mirrorctl plan failover} and {@code plan promote}. */
final class PlanCommand extends MirrorVerb {
    private final DesiredStateVerb verb;

    @Mixin
    private TopicOptions topics = new TopicOptions();

    private PlanCommand(DesiredStateVerb verb) {
        this.verb = verb;
    }

    static CommandLine line(DesiredStateVerb verb) {
        return Verbs.named(
                new PlanCommand(verb),
                verb.toString(),
                "Previews the effect of " + verb + " without changing anything.",
                "Shows the records, bytes and time not yet replicated, open transactions, partitions that cannot become writable, consumer groups whose offsets are not synced, and topics with recent writes on the source.");
    }

    @Override
    int run() {
        var patterns = topics.patterns();
        try (var destination = openReadable(Optional.of(mirror))) {
            var heartbeats = heartbeats(destination);
            var seen = Snapshot.of(destination, Optional.of(mirror), patterns, heartbeats)
                    .get(0);
            var report = PlanReport.of(
                    verb.toString(),
                    seen,
                    destination.clusterId(),
                    destination.openTransactions(seen.led()),
                    heartbeats);
            print(report);
            destination.warnings().forEach(warning -> note("warning: " + warning));
            return ExitCode.OK;
        }
    }
}
