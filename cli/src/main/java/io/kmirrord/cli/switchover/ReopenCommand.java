// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.switchover;

import io.kmirrord.cli.base.command.Confirmation;
import io.kmirrord.cli.base.command.MirrorVerb;
import io.kmirrord.cli.base.command.TopicOptions;
import io.kmirrord.cli.base.io.Durations;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code mirrorctl reopen}. */
@Command(
        name = ReopenRun.VERB,
        description = {
            "Reopens a source that closed itself after a failover.",
            "Run it on the former source, with that cluster's topic names; the other cluster is not needed. Both clusters then accept writes, so use it only if the applications stay on this cluster.",
            "Prompts for confirmation; a script must pass --yes."
        })
public final class ReopenCommand extends MirrorVerb {

    @Option(
            names = "--timeout",
            paramLabel = "DURATION",
            description = "How long to wait for each step; default ${DEFAULT-VALUE}.")
    private String timeout = "60s";

    @Mixin
    TopicOptions topics = new TopicOptions();

    @Mixin
    Confirmation agreement = new Confirmation();

    @Override
    protected int run() {
        return print(new ReopenRun(invocation(), topics.patterns(), Durations.parse(timeout))
                .carryOut(agreement.consent(context())));
    }
}
