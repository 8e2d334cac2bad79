// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.verb;

import io.kmirrord.cli.cluster.Destination;
import io.kmirrord.cli.io.CliError;
import io.kmirrord.cli.operation.Consent;
import io.kmirrord.cli.operation.failover.ConsistentRun;
import io.kmirrord.cli.plan.ConsistentPlan;
import io.kmirrord.cli.plan.DesiredStateVerb;
import java.time.Duration;
import java.util.Optional;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Implements {@code mirrorctl failover}: a stop that can be consistent, and accepts the {@code --confirm} of earlier scripts. */
final class FailoverCommand extends StopCommand {
    @Option(
            names = "--confirm",
            paramLabel = "MIRROR",
            description = "Deprecated: use --yes. Confirms the failover if MIRROR is the mirror's name. It does not"
                    + " lower min.insync.replicas.")
    private Optional<String> confirm = Optional.empty();

    @Option(
            names = "--consistent",
            description =
                    "Salvage and truncate the topics to a point at which every transaction is whole or absent, and set the group"
                            + " offsets to match. If a selected topic has no such point, nothing is changed and the exit code is 3. Needs"
                            + " consistent.failover=true. Cannot be used with --degraded, --no-wait or --confirm.")
    private boolean consistent;

    @Option(
            names = "--drill",
            description =
                    "Record the failover as a drill: the applications stay on the source, failback is rejected, and end-drill"
                            + " truncates the test records and resumes mirroring.")
    private boolean drill;

    @Mixin
    ConsistentOptions scope = new ConsistentOptions();

    @Option(
            names = "--confirm-loss",
            paramLabel = "OFFSETS",
            description =
                    "With --consistent: accept an old recovery point, if its plan truncates at most this many offsets. What is replicated after the plan is salvaged and truncated too.")
    private Optional<Long> confirmedLoss = Optional.empty();

    FailoverCommand() {
        super(DesiredStateVerb.FAILOVER);
    }

    @Override
    int run() {
        if (!consistent) {
            scope.requireNone(confirmedLoss);
            verb = drill ? DesiredStateVerb.DRILL : verb;
            return super.run();
        }
        // No partition opens before all are truncated, and only a command that waits learns of a rejection.
        if (!awaitsLeaders() || !change.waits()) {
            throw CliError.CONTRADICTION.with("--consistent", change.waits() ? "--degraded" : "--no-wait");
        }
        if (confirm.isPresent()) {
            throw CliError.CONTRADICTION.withRemedy("use --yes instead of --confirm", "--consistent", "--confirm");
        }
        Duration timeout = change.timeout();
        ConsistentPlan plan =
                scope.plan(mirror, topics.patterns(), confirmedLoss).with(gap());
        try (Destination destination = openReadable(Optional.of(mirror))) {
            ConsistentRun run = new ConsistentRun(invocation(), destination, plan, timeout, drill);
            return print(change.dryRun() ? run.preview() : run.carryOut(change.mode(), consent()));
        }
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
                    verb,
                    mirror,
                    "--confirm '" + confirm.get() + "' is not its name");
        }
    }
}
