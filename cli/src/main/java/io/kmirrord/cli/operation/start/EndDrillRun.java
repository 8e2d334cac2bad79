// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.operation.start;

import io.kmirrord.cli.cluster.Destination;
import io.kmirrord.cli.operation.Change;
import io.kmirrord.cli.operation.ChangeMode;
import io.kmirrord.cli.operation.Consent;
import io.kmirrord.cli.operation.Invocation;
import io.kmirrord.cli.plan.EndDrillPlan;
import io.kmirrord.cli.plan.FromScratch;
import io.kmirrord.cli.plan.Patterns;
import io.kmirrord.cli.plan.Plan;
import io.kmirrord.cli.plan.Stamp;
import io.kmirrord.cli.plan.StartRequestPlan;
import io.kmirrord.cli.plan.Texts;
import io.kmirrord.cli.report.ChangeReport;
import io.kmirrord.statemachine.settings.NameList;
import io.kmirrord.statemachine.view.DaemonRequest;
import io.kmirrord.statemachine.view.PreviewOutcome;
import io.kmirrord.statetopic.TopicPatterns;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Removes the test records of a drill and resumes mirroring. For one thread; blocks. */
public record EndDrillRun(
        Invocation call, ChangeMode mode, TopicPatterns patterns, boolean confirmConsumers, boolean overwriteLocal) {
    public static final String VERB = "end-drill";

    /** The operator confirmed the truncation of all test records by declaring the drill. */
    private static final long ALL_RECORDS = 1L << 60;

    /** Ends the drill, or previews that in a dry run. Fails as {@link EndDrillPlan#of} and a start do. */
    public ChangeReport carryOut(Destination destination, Consent consent) {
        EndDrillPlan plan = destination.readToEnd(view -> EndDrillPlan.of(view, call.mirror(), patterns));
        String next = "run `mirrorctl describe " + call.mirror()
                + "` until the mirror is healthy again, then `mirrorctl sync " + call.mirror()
                + "` to reset the groups";
        StartRun run = newRun(destination);
        FromScratch fromScratch = plan.stopped().isEmpty() ? FromScratch.NONE : run.fromScratch(start(run, plan));
        if (mode.dryRun()) {
            ChangeReport preview = preview(destination, plan, fromScratch).withNext(next);
            return fromScratch.emptiesLogs() && !overwriteLocal
                    ? preview.withRemedy("run end-drill with --overwrite-local for the same topics")
                    : preview;
        }
        fromScratch.require(VERB, call.mirror(), overwriteLocal);
        if (consent.isOpen() && !plan.stopped().isEmpty()) {
            ChangeReport preview = preview(destination, plan, fromScratch);
            consent.require(
                    call,
                    VERB,
                    Stream.concat(preview.steps().stream(), preview.notes().stream())
                            .map(Texts::withShortLists)
                            .toList());
        }
        return end(destination, plan).withNext(next);
    }

    private StartRun newRun(Destination destination) {
        return new StartRun(new Change(call, mode, VERB, call.mirror(), call.stamp()), destination);
    }

    private StartRequestPlan start(StartRun run, EndDrillPlan plan) {
        return new StartRequestPlan(
                call.mirror(),
                Patterns.parse(plan.stopped()),
                Patterns.parse(List.of()),
                overwriteLocal,
                overwriteLocal,
                ALL_RECORDS,
                DaemonRequest.StartRequest.EARLIEST,
                run.expiresMs(),
                false,
                confirmConsumers);
    }

    private ChangeReport preview(Destination destination, EndDrillPlan plan, FromScratch fromScratch) {
        List<String> steps = new ArrayList<>(plan.finish(call.stamp()).steps());
        steps.addAll(fromScratch.steps());
        if (plan.stopped().isEmpty()) {
            return new PreviewedStart(call.mirror(), steps, List.of(), PreviewOutcome.NONE).report(VERB);
        }
        StartRun run = newRun(destination);
        PreviewedStart start = run.preview(start(run, plan));
        // A drill stops topics as a failover does, but the applications stay on the source.
        PreviewOutcome response = start.response().withTakenOver(NameList.EMPTY);
        return new PreviewedStart(call.mirror(), steps, start.notes(), response)
                .report(VERB)
                .with(List.of(), fromScratch.details());
    }

    private ChangeReport end(Destination destination, EndDrillPlan plan) {
        StartRun run = newRun(destination);
        Runnable finish = () -> {
            run.restore(plan.restore());
            Stamp stamp = call.stamp();
            new Change(call, mode, VERB, call.mirror(), stamp).settle(destination, view -> plan.finish(stamp));
        };
        if (!plan.stopped().isEmpty()) {
            return run.start(start(run, plan), plan.started(), finish);
        }
        finish.run();
        Plan started = new Plan(List.of(), List.of(), plan.started(), List.of());
        return run.carried().await(destination, started, run.carried().waiter(destination), Map.of(), List.of());
    }
}
