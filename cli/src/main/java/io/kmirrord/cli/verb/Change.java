// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.verb;

import io.kmirrord.cli.cluster.Destination;
import io.kmirrord.cli.facts.Figure;
import io.kmirrord.cli.facts.MirrorSnapshot;
import io.kmirrord.cli.io.CliError;
import io.kmirrord.cli.io.CliException;
import io.kmirrord.cli.plan.CutDetails;
import io.kmirrord.cli.plan.Goal;
import io.kmirrord.cli.plan.Plan;
import io.kmirrord.cli.plan.Stamp;
import io.kmirrord.cli.plan.StopDetails;
import io.kmirrord.cli.progress.GoalCheck;
import io.kmirrord.cli.progress.GoalStatus;
import io.kmirrord.cli.progress.PartitionResult;
import io.kmirrord.cli.progress.Waiter;
import io.kmirrord.cli.report.ChangeReport;
import io.kmirrord.cli.report.ChangeReport.Phase;
import io.kmirrord.cli.report.HistoryReport;
import io.kmirrord.cli.rpo.RpoEffects;
import io.kmirrord.statemachine.Desired;
import io.kmirrord.statemachine.view.RecordKey;
import io.kmirrord.statemachine.view.RecordValue;
import io.kmirrord.statemachine.view.StateRecord;
import io.kmirrord.statemachine.view.StateView;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/**
 * Carries out a plan: writes it, waits for the partitions, and records the result. For one thread.
 *
 * @param awaitsLeaders whether partitions without a leader are waited for
 * @param review completes the report of a change before it is printed and recorded
 */
record Change(
        ClusterVerb verb,
        ChangeOptions options,
        String name,
        String mirror,
        Stamp stamp,
        boolean awaitsLeaders,
        UnaryOperator<ChangeReport> review) {
    Change(ClusterVerb verb, ChangeOptions options, String name, String mirror, Stamp stamp, boolean awaitsLeaders) {
        this(verb, options, name, mirror, stamp, awaitsLeaders, UnaryOperator.identity());
    }

    Change(ClusterVerb verb, ChangeOptions options, String name, String mirror, Stamp stamp) {
        this(verb, options, name, mirror, stamp, true);
    }

    /** Decides on the newest view, writes what has nothing to wait for, and returns the plan; prints nothing. */
    Plan settle(Destination destination, Function<StateView, Plan> decide) {
        var plan = destination.readToEnd(decide);
        write(destination, plan);
        record(destination, plan, report(plan, Phase.ENDED, List.of(), Map.of()), Map.of());
        return plan;
    }

    /** Decides on the newest view, and carries it out. */
    int run(Destination destination, Function<StateView, Plan> decide) {
        var plan = destination.readToEnd(decide);
        if (options.dryRun()) {
            return verb.print(report(plan, Phase.DRY_RUN, List.of(), Map.of()));
        }
        write(destination, plan);
        if (!options.waits()) {
            return acknowledged(destination, plan, Map.of());
        }
        return await(destination, plan, waiter(destination), Map.of(), List.of());
    }

    Waiter waiter(Destination destination) {
        return waiter(
                destination,
                "the operation continues in the background; run `mirrorctl describe " + mirror
                        + "` to see its progress");
    }

    /** @param goesOn said if the operator interrupts the wait */
    Waiter waiter(Destination destination, String goesOn) {
        return new Waiter(
                destination,
                verb.context().clock(),
                options.timeout(),
                awaitsLeaders,
                verb.progress(name + " " + mirror + ": "),
                goesOn);
    }

    /** Writes the plan, and makes sure that no other command's revision of the mirror won over it. */
    void write(Destination destination, Plan plan) {
        destination.write(plan.records());
        var overtaken = destination.readToEnd(view -> plan.records().stream()
                .filter(record -> record.key() instanceof RecordKey.Mirror)
                .anyMatch(record -> !isNewest(view, (RecordValue.Mirror) Objects.requireNonNull(record.value()))));
        if (overtaken) {
            throw destination.failed(
                    CliError.OVERTAKEN.with(mirror), List.of(notDone("superseded by a concurrent command")));
        }
    }

    private boolean isNewest(StateView view, RecordValue.Mirror written) {
        var present = view.mirror(mirror);
        return written.deleted() ? present.isEmpty() : present.equals(Optional.of(written));
    }

    int acknowledged(Destination destination, Plan plan, Map<String, String> details) {
        return verb.print(finish(destination, plan, report(plan, Phase.ACKNOWLEDGED, List.of(), details), Map.of()));
    }

    /**
     * Waits for the goals of a plan that was written.
     *
     * @param settled what is known without waiting
     */
    int await(
            Destination destination,
            Plan plan,
            Waiter waiter,
            Map<String, String> details,
            List<PartitionResult> settled) {
        return verb.print(complete(destination, plan, waiter, details, settled));
    }

    /** As {@link #await}, and returns the report instead of printing it. */
    ChangeReport complete(
            Destination destination,
            Plan plan,
            Waiter waiter,
            Map<String, String> details,
            List<PartitionResult> settled) {
        var results = new ArrayList<PartitionResult>(settled);
        if (!plan.goals().isEmpty()) {
            results.addAll(waiter.results(mirror, plan.goals()));
        }
        var phase = GoalCheck.ended(results) ? Phase.ENDED : Phase.OUT_OF_TIME;
        var shown = new TreeMap<>(details);
        var recorded = new TreeMap<String, String>();
        Map<String, String> bounds = Map.of();
        if (plan.goals().stream().anyMatch(goal -> goal.desired() == Desired.STOPPED)) {
            Set<String> topics = plan.goals().stream().map(Goal::topic).collect(Collectors.toSet());
            var progress = destination.progressAtHand(mirror, topics::contains);
            var stopped =
                    destination.read(view -> StopDetails.of(MirrorSnapshot.of(view, mirror), plan.goals(), progress));
            recorded.putAll(stopped.details());
            // These compare with the source, and report their own result.
            if (!name.equals("promote") && !name.equals("switchover")) {
                String loss = Figure.of(stopped.loss()).text();
                shown.put(StopDetails.LOSS, loss);
                recorded.put(StopDetails.LOSS, loss);
                shown.putAll(stopped.older());
                // A topic that was deleted on the destination counts as done, but has none of its records.
                Set<String> incomplete = results.stream()
                        .filter(one ->
                                one.arrived() != GoalStatus.YES || one.partition() == PartitionResult.WHOLE_TOPIC)
                        .map(PartitionResult::topic)
                        .collect(Collectors.toSet());
                bounds = destination.read(view -> RpoEffects.bounds(view, mirror, topics, incomplete));
                recorded.putAll(bounds);
            }
            if (stopped.missing() > 0) {
                shown.put(StopDetails.MISSING, Long.toString(stopped.missing()));
            }
            if (stopped.abortedTransactions() > 0) {
                shown.put(StopDetails.ABORTED, Long.toString(stopped.abortedTransactions()));
            }
        }
        if (CutDetails.concern(plan.goals())) {
            var cut = destination.read(view -> CutDetails.of(MirrorSnapshot.of(view, mirror), plan.goals()));
            recorded.putAll(cut.details());
            if (cut.cuts() > 0) {
                shown.put(CutDetails.RECORDS, cut.summary(mirror));
            }
        }
        ChangeReport reviewed =
                review.apply(report(plan, phase, results, shown).with(RpoEffects.conditions(bounds), bounds));
        for (String key : List.of(ChangeReport.LEFT_BEHIND, ChangeReport.RECOVERY_POINT, ChangeReport.NOT_CONSISTENT)) {
            Optional.ofNullable(reviewed.details().get(key)).ifPresent(value -> recorded.put(key, value));
        }
        return finish(destination, plan, reviewed, recorded);
    }

    private ChangeReport finish(Destination destination, Plan plan, ChangeReport report, Map<String, String> details) {
        try {
            record(destination, plan, report, details);
        } catch (CliException e) {
            verb.note(name + " " + mirror + ": failed to record this result in the history: " + e.getMessage());
        }
        return report;
    }

    private void record(Destination destination, Plan plan, ChangeReport report, Map<String, String> details) {
        if (!plan.records().isEmpty()) {
            var at = verb.context().clock().millis();
            destination.write(List.of(stamp.outcome(mirror, report.exitCode() == 0, report.summary(), at, details)));
        }
    }

    /** Returns the record of an operation that was not done. */
    StateRecord notDone(String message) {
        return stamp.outcome(mirror, false, message, verb.context().clock().millis(), Map.of());
    }

    /** Records that the coordinator rejected the operation, if that is possible. Returns the error, to be thrown. */
    CliException rejected(Destination destination, CliException error, String reason) {
        Map<String, String> details = Map.of(
                HistoryReport.REJECTED, Objects.requireNonNull(error.error()).number());
        return destination.failed(
                error,
                List.of(stamp.outcome(
                        mirror, false, reason, verb.context().clock().millis(), details)));
    }

    private ChangeReport report(Plan plan, Phase phase, List<PartitionResult> results, Map<String, String> details) {
        return new ChangeReport(name, mirror, phase, plan.steps(), results, plan.notes(), details);
    }
}
