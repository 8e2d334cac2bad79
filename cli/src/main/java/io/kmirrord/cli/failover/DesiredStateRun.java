// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.failover;

import io.kmirrord.cli.base.cluster.Destination;
import io.kmirrord.cli.base.facts.Figure;
import io.kmirrord.cli.base.facts.MirrorSnapshot;
import io.kmirrord.cli.base.io.ExitCode;
import io.kmirrord.cli.base.operation.Change;
import io.kmirrord.cli.base.operation.ChangeMode;
import io.kmirrord.cli.base.operation.Consent;
import io.kmirrord.cli.base.operation.Invocation;
import io.kmirrord.cli.base.operation.MoveCheck;
import io.kmirrord.cli.base.operation.Opening;
import io.kmirrord.cli.base.operation.Snapshot;
import io.kmirrord.cli.base.plan.DesiredStateVerb;
import io.kmirrord.cli.base.plan.FirstReplication;
import io.kmirrord.cli.base.plan.Goal;
import io.kmirrord.cli.base.plan.OffsetGapPlan;
import io.kmirrord.cli.base.plan.Stamp;
import io.kmirrord.cli.base.plan.StopDetails;
import io.kmirrord.cli.base.plan.Texts;
import io.kmirrord.cli.base.progress.GoalStatus;
import io.kmirrord.cli.base.progress.PartitionResult;
import io.kmirrord.cli.base.report.ChangeReport;
import io.kmirrord.cli.base.report.RecoveryPointReport;
import io.kmirrord.cli.base.rpo.RpoEffects;
import io.kmirrord.cli.mirror.ConsistentPlan;
import io.kmirrord.cli.mirror.DesiredStatePlan;
import io.kmirrord.cli.mirror.DrillMarks;
import io.kmirrord.cli.mirror.MoveTarget;
import io.kmirrord.cli.mirror.PlainFailover;
import io.kmirrord.cli.mirror.SetSelection;
import io.kmirrord.model.assessment.Evidence;
import io.kmirrord.model.settings.Plural;
import io.kmirrord.model.view.RecoveryPoint;
import io.kmirrord.statetopic.TopicPatterns;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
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
        OffsetGapPlan gap,
        SetChoices choices) {
    public static final String MOVE = "move the applications, and keep the source closed";

    /** Makes the change. Only a stop needs confirmation; the other changes can be undone. */
    public ChangeReport carryOut(Destination destination, Consent consent) {
        DesiredStatePlan plan = new DesiredStatePlan(verb, call.mirror(), patterns, gap);
        Stamp stamp = call.stamp();
        if (verb.stops() && consent.isOpen() && !change.dryRun()) {
            confirm(destination, consent, plan.with(sets(destination)), stamp);
        }
        boolean sourceStays = verb == DesiredStateVerb.STOP && !isSourceLost(destination);
        // After the prompt, during which a topic can start or get its first transaction.
        SetSelection sets = sets(destination);
        // The confirmation may have taken a long time, and the stop time determines which source records count as
        // later.
        Stamp agreed = stamp.at(call.clock().millis());
        Opening opening = verb.stops() ? Opening.before(check(destination)).with(gap, verb, sourceStays) : null;
        DesiredStatePlan sized =
                opening == null ? plan : new DesiredStatePlan(verb, call.mirror(), patterns, opening.gap()).with(sets);
        UnaryOperator<ChangeReport> review = opening == null || verb == DesiredStateVerb.DRILL
                ? UnaryOperator.identity()
                : opening::withForgottenTopics;
        Change carried =
                new Change(call, change, verb.toString(), call.mirror(), agreed, awaitsLeaders, review, opening);
        if (!sets.rewound().isEmpty() && !change.dryRun()) {
            SetsRun.Result result = setsRun(destination, sized, consent).carryOut(carried);
            ChangeReport report = withNext(result.report(), destination, sets, Optional.of(result.sets()));
            return offer(report, result.sets(), consent)
                    .map(other -> new DesiredStateRun(call, verb, patterns, change, awaitsLeaders, gap, other)
                            .carryOut(destination, new Consent(true, consent.terminal())))
                    .orElse(report);
        }
        // Only a preview looks them up first: no request may delay a failover.
        Set<String> deleted =
                verb.stops() && change.dryRun() ? check(destination).deleted() : Set.of();
        ChangeReport report =
                carried.run(destination, view -> sized.withDeleted(deleted).decide(view, agreed));
        Optional<SetsReport> preview = setsRun(destination, sized, consent).preview(change.timeout());
        return withNext(preview.isPresent() ? preview.get().addTo(report) : report, destination, sets, preview);
    }

    /** Only a derived offset gap depends on the probe, and a dry run writes no request. */
    private boolean isSourceLost(Destination destination) {
        return !change.dryRun()
                && gap.chosen(destination.readToEnd(view -> MirrorSnapshot.of(view, call.mirror())))
                        .isEmpty()
                && new SourceGuard(call, destination, Set.of()).isLost(Snapshot.wanted(patterns));
    }

    private SetSelection sets(Destination destination) {
        return verb.stops() ? SetsRun.select(call, destination, verb, patterns, choices.accepted()) : SetSelection.NONE;
    }

    private SetsRun setsRun(Destination destination, DesiredStatePlan plan, Consent consent) {
        String command = "mirrorctl " + verb + " " + new MoveTarget(call.mirror(), patterns).arguments() + gap.option()
                + (consent.yes() ? " --yes" : "");
        return new SetsRun(call, destination, plan, choices, command);
    }

    private ChangeReport withNext(
            ChangeReport report, Destination destination, SetSelection sets, Optional<SetsReport> rewinds) {
        String first = sets.tears() ? ". " + PlainFailover.RECOVER_FIRST : "";
        if (report.recoveryPoint() != null && report.recoveryPoint().truncatedOffsets() > 0) {
            first = ". " + SetsReport.LOCAL_STATE;
        }
        ChangeReport next = switch (verb) {
            case FAILOVER -> withLocalState(report).opening(MOVE + first);
            case STOP ->
                report.opening(
                        "keep the applications on the source; a stop moves no client" + (sets.tears() ? "" : first));
            case DRILL -> drilled(report, destination, new MoveTarget(call.mirror(), patterns));
            default -> report;
        };
        return rewinds.map(one -> one.withChoices(next)).orElse(next);
    }

    /** The daemons finish a rewind that has outlasted the command, so no later result may give this step. */
    private static ChangeReport withLocalState(ChangeReport report) {
        RecoveryPoint point = report.recoveryPoint();
        return point != null && point.truncatedOffsets() > 0 && report.exitCode() != ExitCode.OK
                ? report.with(List.of(SetsReport.LOCAL_STATE_LATER), Map.of())
                : report;
    }

    /** Returns the consent that the operator gives on a terminal, for the topics that have stayed read-only. */
    private Optional<SetChoices> offer(ChangeReport report, SetsReport sets, Consent consent) {
        if (!consent.isOpen() || sets.closed().isEmpty()) {
            return Optional.empty();
        }
        Optional<SetChoices> older = sets.olderPoint();
        String typed = consent.terminal()
                .ask(report.print(false) + System.lineSeparator() + "Type "
                        + (older.isPresent() ? "'older' to accept the older recovery point, " : "")
                        + "'torn' to open the topics as they are, or nothing to leave them read-only: ")
                .orElse("")
                .strip();
        return typed.equals("torn") ? Optional.of(choices.torn()) : older.filter(_ -> typed.equals("older"));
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
    private void confirm(Destination destination, Consent consent, DesiredStatePlan planned, Stamp stamp) {
        var plan = destination.readToEnd(view -> planned.decide(view, stamp));
        if (plan.records().isEmpty()) {
            return;
        }
        var names = plan.goals().stream().map(Goal::topic).toList();
        List<String> abandoned = planned.sets().tears()
                ? destination.read(new ConsistentPlan(call.mirror(), patterns)::unfinished)
                : List.of();
        List<String> drilled = verb == DesiredStateVerb.DRILL
                ? List.of()
                : destination.read(view -> names.stream()
                        .filter(view.drilled(call.mirror())::contains)
                        .toList());
        List<String> warnings = new ArrayList<>();
        destination
                .read(view -> PlainFailover.duringUpgrade(view, call.mirror(), stamp.nowMs()))
                .ifPresent(warnings::add);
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
                        + setsRun(destination, planned, consent)
                                .preview(change.timeout())
                                .map(SetsReport::preview)
                                .orElse(List.of())
                                .stream()
                                .map(text -> System.lineSeparator() + text)
                                .collect(Collectors.joining())
                        + warnings.stream()
                                .map(text -> System.lineSeparator() + "Warning: " + text)
                                .collect(Collectors.joining())
                        + deletionWarning(deleted));
    }

    /** Returns the line that a prompt appends for deleted topics; empty if there are none. */
    public static String deletionWarning(Set<String> deleted) {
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
        return MoveCheck.ofFailover(call, destination, Snapshot.wanted(patterns));
    }
}
