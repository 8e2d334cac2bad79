// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.operation.failback;

import io.kmirrord.cli.cluster.Destination;
import io.kmirrord.cli.failback.ReverseMirror;
import io.kmirrord.cli.operation.Change;
import io.kmirrord.cli.operation.ChangeMode;
import io.kmirrord.cli.operation.Invocation;
import io.kmirrord.cli.operation.SourceCheckRequest;
import io.kmirrord.cli.operation.start.StartRun;
import io.kmirrord.cli.plan.CheckPlan;
import io.kmirrord.cli.plan.CreatePlan;
import io.kmirrord.cli.plan.Goal;
import io.kmirrord.cli.plan.Plan;
import io.kmirrord.cli.plan.Stamp;
import io.kmirrord.cli.plan.StartRequestPlan;
import io.kmirrord.cli.report.ChangeReport;
import io.kmirrord.cli.report.CheckReport;
import io.kmirrord.cli.report.FailedCheckReport;
import io.kmirrord.cli.report.Report;
import io.kmirrord.statemachine.view.DaemonRequest;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * Creates and starts the reverse mirror of a failback or switchover. For one thread; blocks.
 *
 * @param name of the command
 * @param cluster the former source
 */
public record Reversal(Invocation call, String name, ChangeMode change, Destination cluster, ReverseMirror reverse) {
    /**
     * Returns the problems if a daemon cannot use the other cluster as a source.
     *
     * @param topics to be reversed, by their names on the former source
     */
    public Optional<Report> check(List<String> topics) {
        CheckPlan defined = reverse.create()
                .map(CreatePlan::check)
                .orElseGet(() -> cluster.read(view -> CheckPlan.of(view, reverse.name())));
        // The check fails for a name or pattern without a topic, which a mirror keeps after the topic was deleted.
        List<String> includes = new ArrayList<>(reverse.includes().texts());
        includes.removeAll(reverse.includes().unmatchedBy(topics));
        CheckPlan plan = new CheckPlan(defined.mirror(), defined.config(), includes, defined.excludes());
        CheckReport check = new SourceCheckRequest(call, change.timeout())
                .run(cluster, plan, call.stamp().operationId());
        if (!check.isOk()) {
            call.note(name + " " + call.mirror()
                    + ": nothing was changed, because at least one daemon failed the source check");
            return Optional.of(new FailedCheckReport(check));
        }
        return Optional.empty();
    }

    /**
     * Starts the topics, and returns the result.
     *
     * @param standing goals of the topics that an earlier run started
     * @param confirmedLoss the daemons count again before they fence, and truncate no more records than this
     */
    public ChangeReport start(
            List<Goal> standing, long confirmedLoss, boolean confirmConsumers, UnaryOperator<ChangeReport> review) {
        reverse.create().ifPresent(create -> {
            Stamp stamp = call.stamp();
            new Change(call, change, "create", create.mirror(), stamp)
                    .settle(cluster, view -> create.decide(view, stamp));
            call.note(name + " " + call.mirror() + ": created mirror " + create.mirror());
        });
        Change carried = new Change(call, change, name, reverse.name(), call.stamp(), review);
        if (reverse.includes().isEmpty()) {
            Plan started = new Plan(List.of(), List.of(), standing, List.of());
            return change.waits()
                    ? carried.await(cluster, started, carried.waiter(cluster), Map.of(), List.of())
                    : carried.acknowledged(cluster, started, Map.of());
        }
        StartRun run = new StartRun(carried, cluster);
        StartRequestPlan start = new StartRequestPlan(
                reverse.name(),
                reverse.includes(),
                reverse.excludes(),
                false,
                false,
                confirmedLoss,
                DaemonRequest.StartRequest.EARLIEST,
                run.expiresMs(),
                false,
                confirmConsumers);
        return run.start(start, standing, reverse.restore());
    }
}
