// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.verb;

import io.kmirrord.cli.cluster.Destination;
import io.kmirrord.cli.io.CliError;
import io.kmirrord.cli.io.Durations;
import io.kmirrord.cli.operation.ChangeMode;
import io.kmirrord.cli.operation.failover.PromoteRun;
import io.kmirrord.cli.plan.DesiredStateVerb;
import io.kmirrord.cli.plan.PromotePlan;
import io.kmirrord.statemachine.view.DaemonRequest.PromotionCheck;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code mirrorctl promote}. */
@Command(
        name = "promote",
        description = {
            "Waits for zero lag, then makes the topics writable.",
            "Use it instead of switchover if the source does not run kmirrord. Stop the producers and consumers on the source first. It runs topic discovery, waits until the source is idle, has no open transaction and is fully replicated, syncs group offsets, stops replication, and compares with the source again.",
            "Every topic, partition or group that would be left behind is named. The exit code is 8 if it is found before the stop, and replication continues; it is 7 if it is found after the stop.",
            "The wait, the stop and the final comparison each have their own --timeout. On a terminal, prompts for confirmation unless --yes is given."
        })
final class PromoteCommand extends MirrorVerb {
    private static final String VERB = DesiredStateVerb.PROMOTE.toString();

    @Mixin
    private TopicOptions topics = new TopicOptions();

    @Option(
            names = "--quiet-period",
            paramLabel = "DURATION",
            description =
                    "How long the source must receive no writes before the stop; default ${DEFAULT-VALUE}. Choose more than the longest pause of any producer. It is added to --timeout.")
    private String quietPeriod = PromotionCheck.DEFAULT_QUIET_SECONDS + "s";

    @Mixin
    private ChangeOptions change = new ChangeOptions();

    @Mixin
    private Confirmation agreement = new Confirmation();

    @Mixin
    private AcceptOption accept = new AcceptOption();

    @Override
    int run() {
        ChangeMode mode = change.mode();
        if (!mode.waits()) {
            throw CliError.CONTRADICTION.with(VERB, "--no-wait");
        }
        PromotePlan plan = new PromotePlan(mirror, topics.patterns(), Durations.parse(quietPeriod));
        try (Destination destination = open(false)) {
            return print(new PromoteRun(invocation(), mode)
                    .carryOut(destination, plan, accept.names(), agreement.consent(context())));
        }
    }
}
