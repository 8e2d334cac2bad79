// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.verb;

import io.kmirrord.cli.io.ExitCode;
import io.kmirrord.cli.operation.Snapshot;
import io.kmirrord.cli.plan.Patterns;
import io.kmirrord.cli.report.Explanation;
import io.kmirrord.statemachine.view.RecordValue;
import io.kmirrord.statemachine.view.StateView;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

@Command(
        name = "explain",
        description = {
            "Explains the state of a topic, partition or consumer group.",
            "Shows the state, when it was entered, the reason, and what to do. For a topic that is not mirrored, it shows the pattern responsible and the command that changes it. For a consumer group, it shows which mirror syncs its offsets, or why they are skipped."
        })
final class ExplainCommand extends ClusterVerb {
    @Parameters(paramLabel = "NAME", description = "A topic, a partition such as orders-3, or a consumer group.")
    private String name = "";

    @Override
    int run() {
        try (var destination = openReadable(Optional.empty())) {
            var mirrors = Snapshot.of(
                    destination,
                    Optional.empty(),
                    Patterns.parse(List.of()),
                    invocation().heartbeats(destination));
            var explanation = Explanation.of(
                    name,
                    mirrors,
                    destination.read(ExplainCommand::definitions),
                    destination.committedPartitions(name),
                    destination.caller());
            print(explanation);
            destination.warnings().forEach(warning -> note("warning: " + warning));
            return ExitCode.OK;
        }
    }

    private static Map<String, RecordValue.Mirror> definitions(StateView view) {
        var definitions = new TreeMap<String, RecordValue.Mirror>();
        view.mirrors().forEach(mirror -> view.mirror(mirror).ifPresent(found -> definitions.put(mirror, found)));
        return definitions;
    }
}
