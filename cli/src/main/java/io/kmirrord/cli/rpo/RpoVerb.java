// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.rpo;

import io.kmirrord.cli.base.command.Confirmation;
import io.kmirrord.cli.base.command.MirrorVerb;
import io.kmirrord.cli.base.command.TopicOptions;
import io.kmirrord.cli.base.io.Durations;
import io.kmirrord.cli.base.operation.Consent;
import io.kmirrord.statetopic.TopicPatterns;
import java.time.Duration;
import java.util.Optional;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The options that {@code rpo set} and {@code rpo release} share. */
abstract class RpoVerb extends MirrorVerb {

    @Option(
            names = "--peer",
            paramLabel = "NAME",
            description =
                    "Named cluster of the mirror's source; default the one with the name of its source profile, or else with its id. With --force, that of its destination.")
    Optional<String> peer = Optional.empty();

    @Option(
            names = "--timeout",
            paramLabel = "DURATION",
            description = "How long to wait for each step; default ${DEFAULT-VALUE}.")
    private String timeout = "60s";

    @Mixin
    TopicOptions topics = new TopicOptions();

    @Mixin
    Confirmation agreement = new Confirmation();

    abstract RpoRun operation(Consent consent);

    @Override
    protected final int run() {
        TopicPatterns patterns = topics.patterns();
        Duration stepTimeout = Durations.parse(timeout);
        return print(operation(agreement.consent(context())).carryOut(patterns, stepTimeout));
    }
}
