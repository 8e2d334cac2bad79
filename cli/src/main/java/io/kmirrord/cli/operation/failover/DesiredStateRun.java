// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.operation.failover;

import io.kmirrord.cli.cluster.Destination;
import io.kmirrord.cli.facts.Figure;
import io.kmirrord.cli.facts.MirrorSnapshot;
import io.kmirrord.cli.facts.Observation;
import io.kmirrord.cli.io.Plural;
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
import io.kmirrord.cli.plan.Goal;
import io.kmirrord.cli.plan.OffsetGapPlan;
import io.kmirrord.cli.plan.Plan;
import io.kmirrord.cli.plan.Stamp;
import io.kmirrord.cli.plan.StopDetails;
import io.kmirrord.cli.plan.Texts;
import io.kmirrord.cli.report.ChangeReport;
import io.kmirrord.cli.rpo.RpoEffects;
import io.kmirrord.statemachine.assessment.Move;
import io.kmirrord.statemachine.view.StateView;
import io.kmirrord.statetopic.OrderAdvice;
import io.kmirrord.statetopic.TopicPatterns;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.function.UnaryOperator;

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
    /** Makes the change. Only a stop needs consent; the other changes can be taken back */
    public ChangeReport carryOut(Destination destination, Consent consent) {
        DesiredStatePlan plan = new DesiredStatePlan(verb, call.mirror(), patterns, gap);
        Stamp stamp = call.stamp();
        if (verb.stops()) {
            OffsetGapPlan.requireSupport(
                    call.mirror(), destination.readToEnd(plan::pendingGap), call.heartbeats(destination));
            confirm(destination, consent, view -> plan.decide(view, stamp));
        }
        // The confirmation may have taken long, and the time of a stop says which records of the source are later.
        Stamp agreed = stamp.at(call.clock().millis());
        Opening opening = verb.stops()
                ? Opening.before(new MoveCheck(
                                call, destination, call.mirror(), Move.FAILOVER, Snapshot.wanted(patterns), Set.of()))
                        .with(gap)
                : null;
        UnaryOperator<ChangeReport> review = opening == null || verb == DesiredStateVerb.DRILL
                ? UnaryOperator.identity()
                : opening::withForgottenTopics;
        return new Change(call, change, verb.toString(), call.mirror(), agreed, awaitsLeaders, review, opening)
                .run(destination, view -> plan.decide(view, agreed));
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
        consent.ask(
                call,
                verb.toString(),
                destination,
                effect(names, loss(call, destination, Set.copyOf(names)))
                        + destination
                                .read(view -> RpoEffects.closing(view, call.mirror(), names))
                                .map(text -> System.lineSeparator() + "Warning: " + text)
                                .orElse("")
                        + destination
                                .read(view -> OrderAdvice.of(view, call.mirror()))
                                .flatMap(OrderAdvice::ignored)
                                .map(text -> System.lineSeparator() + "Warning: " + text)
                                .orElse("")
                        + (drilled.isEmpty() ? "" : System.lineSeparator() + "Warning: " + DrillMarks.converts(drilled))
                        + (abandoned.isEmpty()
                                ? ""
                                : System.lineSeparator() + "Warning: " + ConsistentPlan.abandons(abandoned)));
    }

    static String effect(List<String> names, Figure loss) {
        return "stops replication of " + Plural.of(names.size(), "topic and makes it", "topics and makes them")
                + " writable on the destination: " + Texts.some(names) + "; loss: " + loss.text();
    }

    /** Uses only the daemons' last reports: a failover waits neither for the source nor for a coordinator. */
    static Figure loss(Invocation call, Destination destination, Set<String> topics) {
        MirrorSnapshot facts = destination.read(view -> MirrorSnapshot.of(view, call.mirror()));
        Observation seen =
                Snapshot.despiteErrors(call, destination, facts, topics::contains, call.heartbeats(destination));
        return Figure.of(StopDetails.loss(seen.evidence(topics::contains)));
    }
}
