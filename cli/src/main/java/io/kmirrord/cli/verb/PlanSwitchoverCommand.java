// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.verb;

import io.kmirrord.cli.operation.ChangeMode;
import io.kmirrord.cli.operation.failback.ClusterPair;
import io.kmirrord.cli.operation.switchover.SwitchoverRun;
import io.kmirrord.statetopic.TopicPatterns;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code mirrorctl plan switchover}. */
@Command(
        name = SwitchoverCommand.VERB,
        description = {
            "Checks both clusters and previews a switchover.",
            "It runs the checks of the switchover command, which include topic discovery and one round of each sync. No topic is fenced or stopped."
        })
final class PlanSwitchoverCommand extends MirrorVerb {
    @Mixin
    private SwitchoverOptions clusters = new SwitchoverOptions();

    @Mixin
    private TopicOptions topics = new TopicOptions();

    @Option(
            names = "--prepare",
            description =
                    "Create the state topics on the source if it has none, so that its daemons can be checked before the first switchover.")
    private boolean prepare;

    @Override
    int run() {
        TopicPatterns patterns = topics.patterns();
        try (ClusterPair pair = new ClusterPair(invocation(), clusters.peer)) {
            return print(new SwitchoverRun(invocation(), pair, clusters.request(), patterns, ChangeMode.DEFAULT)
                    .preview(prepare));
        }
    }
}
