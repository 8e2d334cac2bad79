// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.verb;

import io.kmirrord.cli.cluster.Destination;
import io.kmirrord.cli.io.CliError;
import io.kmirrord.cli.operation.start.EndDrillRun;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code mirrorctl end-drill}. */
@Command(
        name = EndDrillRun.VERB,
        description = {
            "Removes the test records of a drill and resumes mirroring.",
            "It acts only on topics that `failover --drill` stopped. Everything that was written to them on the destination since then is salvaged and truncated.",
            "If the command is interrupted, run it again. Prompts for confirmation; a script must pass --yes."
        })
final class EndDrillCommand extends MirrorVerb {

    @Mixin
    private TopicOptions topics = new TopicOptions();

    @Option(
            names = "--confirm-consumers",
            description =
                    "Allow the truncation although groups with active members consume the partitions on the destination. Those consumers can skip or reread records.")
    private boolean confirmConsumers;

    @Mixin
    private ChangeOptions change = new ChangeOptions();

    @Mixin
    private Confirmation agreement = new Confirmation();

    @Override
    int run() {
        EndDrillRun run = new EndDrillRun(invocation(), change.mode(), topics.patterns(), confirmConsumers);
        if (!change.waits()) {
            throw CliError.CONTRADICTION.with(EndDrillRun.VERB, "--no-wait");
        }
        try (Destination destination = open(false)) {
            return print(run.carryOut(destination, agreement.consent(context())));
        }
    }
}
