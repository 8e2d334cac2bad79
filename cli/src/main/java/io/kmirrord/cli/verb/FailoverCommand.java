// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.verb;

import io.kmirrord.cli.cluster.Destination;
import io.kmirrord.cli.io.CliError;
import io.kmirrord.cli.plan.DesiredStateVerb;
import io.kmirrord.cli.plan.Plan;
import io.kmirrord.statemachine.view.StateView;
import java.util.Optional;
import java.util.function.Function;
import picocli.CommandLine.Option;

/** Implements {@code mirrorctl failover}: a stop that also accepts the {@code --confirm} of earlier scripts. */
final class FailoverCommand extends StopCommand {
    @Option(
            names = "--confirm",
            paramLabel = "MIRROR",
            description = "Deprecated: use --yes. Confirms the failover if MIRROR is the mirror's name. It does not"
                    + " lower min.insync.replicas.")
    private Optional<String> confirm = Optional.empty();

    FailoverCommand() {
        super(DesiredStateVerb.FAILOVER);
    }

    @Override
    void agree(Destination destination, Function<StateView, Plan> decide) {
        if (confirm.isEmpty()) {
            super.agree(destination, decide);
        } else if (confirm.get().equals(mirror)) {
            note("Warning: --confirm is deprecated and no longer lowers min.insync.replicas. Use --yes instead.");
        } else {
            throw CliError.NOT_AGREED.withRemedy(
                    "check which mirror you want to fail over, then retry with --yes instead of --confirm",
                    verb,
                    mirror,
                    "--confirm '" + confirm.get() + "' is not its name");
        }
    }
}
