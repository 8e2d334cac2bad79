// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.verb;

import io.kmirrord.cli.io.CliError;
import io.kmirrord.cli.operation.Consent;
import io.kmirrord.cli.plan.DesiredStateVerb;
import io.kmirrord.cli.request.Failover;
import io.kmirrord.cli.request.Field;
import io.kmirrord.cli.request.LazyState;
import java.util.Optional;
import picocli.CommandLine.Option;

/** Implements {@code mirrorctl failover}: a stop that can be consistent, and accepts the {@code --confirm} of earlier scripts. */
final class FailoverCommand extends DesiredStateCommand<Failover> {
    @Option(
            names = "--confirm",
            paramLabel = "MIRROR",
            description = "Deprecated: use --yes. Confirms the failover if MIRROR is the mirror's name. It does not"
                    + " lower min.insync.replicas.")
    private Optional<String> confirm = Optional.empty();

    FailoverCommand() {
        super(Failover.SYNTAX);
    }

    @Override
    int run(Failover request, LazyState state) {
        if (request.consistent().isEmpty()) {
            return carryOut(request.stop(), state);
        }
        if (confirm.isPresent()) {
            throw CliError.CONTRADICTION.withRemedy("use --yes instead of --confirm", "--consistent", "--confirm");
        }
        return super.run(request, state);
    }

    @Override
    Consent consent() {
        if (confirm.isEmpty()) {
            return super.consent();
        } else if (confirm.get().equals(mirror)) {
            note("Warning: --confirm is deprecated and no longer lowers min.insync.replicas. Use --yes instead.");
            return new Consent(true, context().terminal());
        } else {
            throw CliError.NOT_AGREED.withRemedy(
                    "check which mirror you want to fail over, then retry with --yes instead of --confirm",
                    arguments().has(Field.DRILL) ? DesiredStateVerb.DRILL : DesiredStateVerb.FAILOVER,
                    mirror,
                    "--confirm '" + confirm.get() + "' is not its name");
        }
    }
}
