// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.verb;

import io.kmirrord.cli.cluster.Destination;
import io.kmirrord.cli.io.CliError;
import io.kmirrord.cli.operation.Change;
import io.kmirrord.cli.operation.Consent;
import io.kmirrord.cli.operation.start.StartRun;
import io.kmirrord.cli.plan.EndDrillPlan;
import io.kmirrord.cli.plan.Patterns;
import io.kmirrord.cli.plan.Plan;
import io.kmirrord.cli.plan.Stamp;
import io.kmirrord.cli.plan.StartRequestPlan;
import io.kmirrord.cli.report.ChangeReport;
import io.kmirrord.statemachine.view.DaemonRequest;
import io.kmirrord.statetopic.TopicPatterns;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code mirrorctl end-drill}. */
@Command(
        name = EndDrillCommand.VERB,
        description = {
            "Removes the test records of a drill and resumes mirroring.",
            "It acts only on topics that `failover --drill` stopped. Everything that was written to them on the destination since then is salvaged and truncated.",
            "If the command is interrupted, run it again. Prompts for confirmation; a script must pass --yes."
        })
final class EndDrillCommand extends MirrorVerb {
    static final String VERB = "end-drill";

    /** The operator confirmed the truncation of all test records by declaring the drill. */
    private static final long ALL_RECORDS = 1L << 60;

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
        change.timeout();
        TopicPatterns patterns = topics.patterns();
        if (!change.waits()) {
            throw CliError.CONTRADICTION.with(VERB, "--no-wait");
        }
        try (Destination destination = open(false)) {
            EndDrillPlan plan = destination.readToEnd(view -> EndDrillPlan.of(view, mirror, patterns));
            if (change.dryRun()) {
                return print(preview(destination, plan));
            }
            Consent consent = agreement.consent(context());
            if (consent.isOpen() && !plan.stopped().isEmpty()) {
                ChangeReport preview = preview(destination, plan);
                consent.require(
                        invocation(),
                        VERB,
                        Stream.concat(preview.steps().stream(), preview.notes().stream())
                                .toList());
            }
            return print(end(destination, plan));
        }
    }

    private StartRun newRun(Destination destination) {
        return new StartRun(
                new Change(invocation(), change.mode(), VERB, mirror, context().stamp()), destination);
    }

    private StartRequestPlan start(StartRun run, EndDrillPlan plan) {
        return new StartRequestPlan(
                mirror,
                Patterns.parse(plan.stopped()),
                Patterns.parse(List.of()),
                false,
                false,
                ALL_RECORDS,
                DaemonRequest.StartRequest.EARLIEST,
                run.expiresMs(),
                false,
                confirmConsumers);
    }

    private ChangeReport preview(Destination destination, EndDrillPlan plan) {
        ChangeReport report = new ChangeReport(
                VERB,
                mirror,
                ChangeReport.Phase.DRY_RUN,
                plan.finish(context().stamp()).steps(),
                List.of(),
                List.of(),
                Map.of());
        if (plan.stopped().isEmpty()) {
            return report;
        }
        StartRun run = newRun(destination);
        ChangeReport start = StartRun.withoutEmptyDetails(run.preview(start(run, plan)));
        Map<String, String> details = new TreeMap<>(start.details());
        details.remove(DaemonRequest.StartPreview.TAKEN_OVER);
        return report.with(start.notes(), details);
    }

    private ChangeReport end(Destination destination, EndDrillPlan plan) {
        StartRun run = newRun(destination);
        Runnable finish = () -> {
            run.restore(plan.restore());
            Stamp stamp = context().stamp();
            new Change(invocation(), change.mode(), VERB, mirror, stamp)
                    .settle(destination, view -> plan.finish(stamp));
        };
        if (!plan.stopped().isEmpty()) {
            return run.start(start(run, plan), plan.started(), finish);
        }
        finish.run();
        Plan started = new Plan(List.of(), List.of(), plan.started(), List.of());
        return run.carried().await(destination, started, run.carried().waiter(destination), Map.of(), List.of());
    }
}
