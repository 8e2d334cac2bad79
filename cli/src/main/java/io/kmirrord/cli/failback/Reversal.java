// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.failback;

import io.kmirrord.cli.base.cluster.Destination;
import io.kmirrord.cli.base.io.CliError;
import io.kmirrord.cli.base.io.CliException;
import io.kmirrord.cli.base.operation.Change;
import io.kmirrord.cli.base.operation.ChangeMode;
import io.kmirrord.cli.base.operation.Invocation;
import io.kmirrord.cli.base.plan.Goal;
import io.kmirrord.cli.base.plan.Plan;
import io.kmirrord.cli.base.plan.Stamp;
import io.kmirrord.cli.base.report.ChangeReport;
import io.kmirrord.cli.base.report.Report;
import io.kmirrord.cli.check.CheckPlan;
import io.kmirrord.cli.check.CheckReport;
import io.kmirrord.cli.check.FailedCheckReport;
import io.kmirrord.cli.check.PermissionCheck;
import io.kmirrord.cli.check.SourceCheckRequest;
import io.kmirrord.cli.mirror.CreatePlan;
import io.kmirrord.cli.start.StartRequestPlan;
import io.kmirrord.cli.start.StartRun;
import io.kmirrord.model.view.DaemonRequest;
import io.kmirrord.statemachine.Desired;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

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
     * @param urgent whether to continue with a warning if the daemons lack a permission on their own cluster
     */
    public Optional<Report> check(List<String> topics, PermissionCheck permissions, boolean urgent) {
        Stamp stamp = call.stamp();
        CheckPlan defined = reverse.create()
                .map(CreatePlan::check)
                .orElseGet(() -> cluster.read(view -> CheckPlan.of(view, reverse.name())));
        // The check fails for a name or pattern without a topic, which a mirror keeps after the topic was deleted.
        List<String> includes = new ArrayList<>(reverse.includes().texts());
        includes.removeAll(reverse.includes().unmatchedBy(topics));
        CheckPlan plan = new CheckPlan(defined.mirror(), defined.config(), includes, defined.excludes());
        CheckReport check =
                new SourceCheckRequest(call, change.timeout(), permissions).run(cluster, plan, stamp.operationId());
        if (urgent ? !check.isOk() : !check.passes()) {
            call.note(name + " " + call.mirror() + ": nothing was changed, because " + check.failure());
            return Optional.of(new FailedCheckReport(check));
        }
        if (!check.passes()) {
            permissions.print();
        }
        return Optional.empty();
    }

    /**
     * Starts the topics, and returns the result.
     *
     * @param confirmedLoss the daemons count again before they fence, and truncate no more records than this
     * @param overwriteLocal also lifts the limits of a truncation, which a whole log exceeds
     */
    public ChangeReport start(
            Direction direction,
            long confirmedLoss,
            boolean confirmConsumers,
            boolean overwriteLocal,
            UnaryOperator<ChangeReport> review) {
        reverse.create().ifPresent(create -> {
            Stamp stamp = call.stamp();
            new Change(call, change, "create", create.mirror(), stamp)
                    .settle(cluster, view -> create.decide(view, stamp));
            call.note(name + " " + call.mirror() + ": created mirror " + create.mirror());
        });
        if (reverse.includes().isEmpty()) {
            return await(direction.started(), review);
        }
        StartRun run = new StartRun(new Change(call, change, name, reverse.name(), call.stamp(), review), cluster);
        StartRequestPlan start = new StartRequestPlan(
                reverse.name(),
                reverse.includes(),
                reverse.excludes(),
                overwriteLocal,
                overwriteLocal,
                confirmedLoss,
                DaemonRequest.StartRequest.EARLIEST,
                run.expiresMs(),
                false,
                confirmConsumers);
        try {
            return run.start(start, direction.started(), reverse.restore());
        } catch (CliException e) {
            // The request of a run that timed out stays pending, and the coordinator serves it first.
            List<Goal> goals = e.error() == CliError.REFUSED_BY_DAEMON ? mirroring(direction.topics()) : List.of();
            if (goals.isEmpty() || goals.size() < direction.topics().size()) {
                throw e;
            }
            run.restore(reverse.restore());
            return await(
                    Stream.concat(direction.started().stream(), goals.stream()).toList(), review);
        }
    }

    private List<Goal> mirroring(List<String> topics) {
        return cluster.readToEnd(view -> topics.stream()
                .flatMap(topic -> view.desiredTopic(reverse.name(), topic).stream())
                .filter(desired -> desired.state() == Desired.MIRRORING)
                .map(desired -> Goal.standing(desired.topic(), desired.generation(), desired.state()))
                .toList());
    }

    private ChangeReport await(List<Goal> goals, UnaryOperator<ChangeReport> review) {
        Change carried = new Change(call, change, name, reverse.name(), call.stamp(), review);
        Plan started = new Plan(List.of(), List.of(), goals, List.of());
        return change.waits()
                ? carried.await(cluster, started, carried.waiter(cluster), Map.of(), List.of())
                : carried.acknowledged(cluster, started, Map.of());
    }
}
