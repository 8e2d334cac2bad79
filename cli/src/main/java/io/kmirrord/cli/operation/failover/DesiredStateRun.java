// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.operation.failover;

import io.kmirrord.cli.cluster.Destination;
import io.kmirrord.cli.facts.Figure;
import io.kmirrord.cli.facts.MirrorSnapshot;
import io.kmirrord.cli.operation.Change;
import io.kmirrord.cli.operation.ChangeMode;
import io.kmirrord.cli.operation.Consent;
import io.kmirrord.cli.operation.Invocation;
import io.kmirrord.cli.operation.MoveCheck;
import io.kmirrord.cli.operation.Opening;
import io.kmirrord.cli.operation.Snapshot;
import io.kmirrord.cli.plan.ConsistentPlan;
import io.kmirrord.cli.plan.DesiredStatePlan;
import io.kmirrord.cli.plan.DesiredStateVerb;
import io.kmirrord.cli.plan.DrillMarks;
import io.kmirrord.cli.plan.FirstReplication;
import io.kmirrord.cli.plan.Goal;
import io.kmirrord.cli.plan.MoveTarget;
import io.kmirrord.cli.plan.OffsetGapPlan;
import io.kmirrord.cli.plan.PlainFailover;
import io.kmirrord.cli.plan.Plan;
import io.kmirrord.cli.plan.Stamp;
import io.kmirrord.cli.plan.StopDetails;
import io.kmirrord.cli.plan.Texts;
import io.kmirrord.cli.progress.GoalStatus;
import io.kmirrord.cli.progress.PartitionResult;
import io.kmirrord.cli.report.ChangeReport;
import io.kmirrord.cli.report.RecoveryPointReport;
import io.kmirrord.cli.rpo.RpoEffects;
import io.kmirrord.statemachine.assessment.Evidence;
import io.kmirrord.statemachine.assessment.Move;
import io.kmirrord.statemachine.settings.Plural;
import io.kmirrord.statemachine.view.StateView;
import io.kmirrord.statetopic.TopicPatterns;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/**
 * Fails over, stops, pauses, resumes or recovers topics. For one thread; blocks.
 *
 * @param awaitsLeaders whether partitions without a leader are waited for
 */
public record DesiredStateRun(
        Invocation call,
        DesiredStateVerb verb,
        TopicPatterns patterns,
        ChangeMode change,
        boolean awaitsLeaders,
        OffsetGapPlan gap) {
    static final String MOVE = "move the applications, and keep the source closed";

    /** Makes the change. Only a stop needs confirmation; the other changes can be undone. */
    public ChangeReport carryOut(Destination destination, Consent consent) {
        DesiredStatePlan plan = new DesiredStatePlan(verb, call.mirror(), patterns, gap);
        Stamp stamp = call.stamp();
        if (verb.stops()) {
            confirm(destination, consent, view -> plan.decide(view, stamp));
        }
        // The confirmation may have taken a long time, and the stop time determines which source records count as
        // later.
        Stamp agreed = stamp.at(call.clock().millis());
        Opening opening = verb.stops() ? Opening.before(check(destination)).with(gap, verb) : null;
        DesiredStatePlan sized =
                opening == null ? plan : new DesiredStatePlan(verb, call.mirror(), patterns, opening.gap());
        UnaryOperator<ChangeReport> review = opening == null || verb == DesiredStateVerb.DRILL
                ? UnaryOperator.identity()
                : opening::withForgottenTopics;
        // Only a preview looks them up first: no request may delay a failover.
        Set<String> deleted =
                verb.stops() && change.dryRun() ? check(destination).deleted() : Set.of();
        ChangeReport report = new Change(
                        call, change, verb.toString(), call.mirror(), agreed, awaitsLeaders, review, opening)
                .run(destination, view -> sized.withDeleted(deleted).decide(view, agreed));
        if (verb.stops()
                && change.dryRun()
                && !report.steps().isEmpty()
                && destination.read(view -> PlainFailover.ignoresProtection(
                        MirrorSnapshot.definition(view, call.mirror()).config()))) {
            report = report.withRemedy(
                    "to keep transactions whole, preview `failover --consistent` with the same options");
        }
        return switch (verb) {
            case FAILOVER -> report.opening(MOVE + ". " + PlainFailover.RECOVER_FIRST);
            case STOP ->
                report.opening("if the applications are to use this cluster, move them, and keep the source closed");
            case DRILL -> drilled(report, destination, new MoveTarget(call.mirror(), patterns));
            default -> report;
        };
    }

    /** Completes the report of a drill, whose applications and unreplicated records stay on the source. */
    static ChangeReport drilled(ChangeReport report, Destination destination, MoveTarget target) {
        if (report.phase() != ChangeReport.Phase.DRY_RUN
                && destination.read(view -> report.partitions().stream()
                        .map(PartitionResult::topic)
                        .noneMatch(view.drilled(report.mirror())::contains))) {
            return report;
        }
        String ending = DrillMarks.ending(target);
        Figure loss = report.loss();
        return report.opening(
                        "test on this cluster, and keep the applications on the source. To end the drill, run `mirrorctl end-drill "
                                + target.arguments() + "`")
                .folding(
                        report.partitions().stream().anyMatch(one -> one.arrived() == GoalStatus.YES)
                                ? List.of(ending)
                                : List.of(),
                        "")
                .withLost(
                        loss == null
                                ? ""
                                : "in a real failover, " + loss.text()
                                        + RecoveryPointReport.plusTruncation(report.recoveryPoint()));
    }

    /** A stop cannot be undone, so the operator confirms that this is the intended mirror. */
    private void confirm(Destination destination, Consent consent, Function<StateView, Plan> decide) {
        if (!consent.isOpen() || change.dryRun()) {
            return;
        }
        var plan = destination.readToEnd(decide);
        if (plan.records().isEmpty()) {
            return;
        }
        var names = plan.goals().stream().map(Goal::topic).toList();
        List<String> abandoned = destination.read(new ConsistentPlan(call.mirror(), patterns)::unfinished);
        List<String> drilled = verb == DesiredStateVerb.DRILL
                ? List.of()
                : destination.read(view -> names.stream()
                        .filter(view.drilled(call.mirror())::contains)
                        .toList());
        List<String> warnings = new ArrayList<>(destination.read(view -> PlainFailover.warnings(view, call.mirror())));
        destination.read(view -> RpoEffects.closing(view, call.mirror(), names)).ifPresent(warnings::add);
        if (!drilled.isEmpty()) {
            warnings.add(DrillMarks.endFirst(call.mirror(), drilled));
        }
        destination.read(view -> DrillMarks.unfinished(view, call.mirror())).ifPresent(warnings::add);
        if (!abandoned.isEmpty()) {
            warnings.add(ConsistentPlan.abandons(abandoned));
        }
        MoveCheck check = check(destination);
        Evidence known = check.evidence(check.observe());
        Set<String> deleted = MoveCheck.deleted(known);
        FirstReplication.unfinished(known).ifPresent(warnings::add);
        consent.ask(
                call,
                verb.toString(),
                destination,
                effect(
                                names.stream()
                                        .filter(name -> !deleted.contains(name))
                                        .toList(),
                                Figure.of(StopDetails.loss(known)))
                        + warnings.stream()
                                .map(text -> System.lineSeparator() + "Warning: " + text)
                                .collect(Collectors.joining())
                        + deletionWarning(deleted));
    }

    /** Returns the line that a prompt appends for deleted topics; empty if there are none. */
    static String deletionWarning(Set<String> deleted) {
        return deleted.isEmpty()
                ? ""
                : System.lineSeparator() + "Warning: deleted on the destination, and not available afterwards: "
                        + Texts.some(deleted);
    }

    static String effect(List<String> names, Figure loss) {
        return "stops replication of " + Plural.of(names.size(), "topic and makes it", "topics and makes them")
                + " writable on the destination: " + Texts.some(names) + "; loss: " + loss.text();
    }

    private MoveCheck check(Destination destination) {
        return new MoveCheck(call, destination, call.mirror(), Move.FAILOVER, Snapshot.wanted(patterns), Set.of());
    }
}
