// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.verb;

import io.kmirrord.cli.cluster.Destination;
import io.kmirrord.cli.failback.FailbackPlan;
import io.kmirrord.cli.failback.ReverseMirror;
import io.kmirrord.cli.io.CliError;
import io.kmirrord.cli.io.ExitCode;
import io.kmirrord.cli.plan.CreatePlan;
import io.kmirrord.cli.plan.Plan;
import io.kmirrord.cli.plan.Stamp;
import io.kmirrord.cli.plan.StartRequestPlan;
import io.kmirrord.cli.report.CheckReport;
import io.kmirrord.statemachine.view.DaemonRequest;
import io.kmirrord.statetopic.TopicPatterns;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Turns the cluster that was lost into the mirror of the cluster that took over. Each step can be repeated. */
@Command(
        name = FailbackCommand.VERB,
        description = {
            "Makes the returned cluster a mirror after a failover.",
            "It reads both named clusters and finds the one that took over last. On the other one, it creates the reverse mirror if necessary, makes the topics read-only, salvages and truncates the records that were never replicated, and replicates the difference.",
            "The active cluster is only read, and the applications stay on it. If the command is interrupted, run it again. Prompts for confirmation; a script must pass --yes."
        })
final class FailbackCommand extends MirrorVerb {
    static final String VERB = "failback";

    @Mixin
    private FailbackOptions clusters = new FailbackOptions();

    @Mixin
    private TopicOptions topics = new TopicOptions();

    @Option(
            names = "--confirm-loss",
            paramLabel = "RECORDS",
            description =
                    "Allow the returned cluster's unreplicated records to be salvaged and then truncated. Must be exactly the number that plan failback reports.")
    private long confirmedLoss;

    @Option(
            names = "--confirm-consumers",
            description =
                    "Allow a truncation although groups with active members consume the partitions on the returned cluster.")
    private boolean confirmConsumers;

    @Mixin
    private ChangeOptions change = new ChangeOptions();

    @Mixin
    private Confirmation agreement = new Confirmation();

    @Override
    int run() {
        change.timeout();
        TopicPatterns patterns = topics.patterns();
        ClusterPair pair = new ClusterPair(this, clusters.peer);
        FailbackPlan plan = pair.plan(patterns, clusters.source);
        FailbackPlan.Consent consent = clusters.consent(confirmedLoss);
        if (change.dryRun()) {
            return print(plan.preview(consent));
        }
        plan.requireStandby(consent);
        plan.requireConsent(consent);
        if (!plan.steps().isEmpty() && agreement.isOpen()) {
            String indent = System.lineSeparator() + "  ";
            String effect = VERB + " " + mirror + " will" + indent + String.join(indent, plan.steps());
            if (!Confirmation.prompt(this, VERB, effect)) {
                throw CliError.NOT_AGREED.with(VERB, mirror, "there is no terminal to prompt on");
            }
        }
        return pair.change(plan.direction().returned(), destination -> reverse(destination, plan));
    }

    private int reverse(Destination returned, FailbackPlan plan) {
        ReverseMirror reverse = plan.reverse();
        if (reverse.create().isPresent() && !create(returned, reverse.create().get())) {
            return ExitCode.REFUSED;
        }
        Stamp stamp = context().stamp();
        Change carried = new Change(this, change, VERB, reverse.name(), stamp, true, plan::review);
        Plan started = new Plan(List.of(), List.of(), plan.direction().started(), List.of());
        if (reverse.includes().isEmpty()) {
            return change.waits()
                    ? carried.await(returned, started, carried.waiter(returned), Map.of(), List.of())
                    : carried.acknowledged(returned, started, Map.of());
        }
        StartRun run = new StartRun(carried, returned);
        // The daemons count again before they fence, and truncate no more than was shown.
        StartRequestPlan start = new StartRequestPlan(
                reverse.name(),
                reverse.includes(),
                reverse.excludes(),
                false,
                false,
                plan.divergence().written(),
                DaemonRequest.StartRequest.EARLIEST,
                run.expiresMs(),
                false,
                confirmConsumers);
        return run.start(start, started.goals());
    }

    /** Returns false, after printing the problems, if a daemon cannot use the active cluster as a source. */
    private boolean create(Destination returned, CreatePlan create) {
        Stamp stamp = context().stamp();
        CheckReport check =
                new SourceCheckRequest(this, change.timeout()).run(returned, create.check(), stamp.operationId());
        if (!check.isOk()) {
            note(VERB + " " + mirror + ": nothing was changed, because at least one daemon failed the source check");
            print(check);
            return false;
        }
        new Change(this, change, "create", create.mirror(), stamp).settle(returned, view -> create.decide(view, stamp));
        note(VERB + " " + mirror + ": created mirror " + create.mirror());
        return true;
    }
}
