// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.verb;

import io.kmirrord.cli.operation.Consent;
import io.kmirrord.cli.plan.DesiredStateVerb;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Implements {@code mirrorctl stop}. {@link FailoverCommand} is the same operation under another name. */
class StopCommand extends DesiredStateCommand {
    @Option(names = "--degraded", description = "List partitions without a leader instead of waiting for them.")
    private boolean degraded;

    @Mixin
    Confirmation agreement = new Confirmation();

    StopCommand(DesiredStateVerb verb) {
        super(verb);
    }

    @Override
    boolean awaitsLeaders() {
        return !degraded;
    }

    @Override
    Consent consent() {
        return agreement.consent(context());
    }
}
