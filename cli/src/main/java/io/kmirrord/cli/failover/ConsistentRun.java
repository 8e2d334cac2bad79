// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.failover;

import io.kmirrord.cli.base.cluster.Destination;
import io.kmirrord.cli.base.facts.Figure;
import io.kmirrord.cli.base.facts.Observation;
import io.kmirrord.cli.base.io.CliError;
import io.kmirrord.cli.base.io.CliException;
import io.kmirrord.cli.base.io.Durations;
import io.kmirrord.cli.base.operation.Change;
import io.kmirrord.cli.base.operation.ChangeMode;
import io.kmirrord.cli.base.operation.Consent;
import io.kmirrord.cli.base.operation.Invocation;
import io.kmirrord.cli.base.operation.LiveSource;
import io.kmirrord.cli.base.operation.MoveCheck;
import io.kmirrord.cli.base.operation.Opening;
import io.kmirrord.cli.base.operation.Requests;
import io.kmirrord.cli.base.operation.Snapshot;
import io.kmirrord.cli.base.plan.DesiredStateVerb;
import io.kmirrord.cli.base.plan.Patterns;
import io.kmirrord.cli.base.plan.Plan;
import io.kmirrord.cli.base.plan.Stamp;
import io.kmirrord.cli.base.plan.StateQuota;
import io.kmirrord.cli.base.plan.Texts;
import io.kmirrord.cli.base.progress.GoalStatus;
import io.kmirrord.cli.base.progress.PartitionResult;
import io.kmirrord.cli.base.progress.Waiter;
import io.kmirrord.cli.base.report.ChangeReport;
import io.kmirrord.cli.base.report.MirrorReport;
import io.kmirrord.cli.base.report.RecoveryPointReport;
import io.kmirrord.cli.base.report.RecoverySetsReport;
import io.kmirrord.cli.check.ReadinessReport;
import io.kmirrord.cli.mirror.ConsistentPlan;
import io.kmirrord.cli.mirror.ConsistentPlan.Selection;
import io.kmirrord.cli.mirror.DrillMarks;
import io.kmirrord.cli.mirror.MoveTarget;
import io.kmirrord.model.assessment.Assessment;
import io.kmirrord.model.assessment.Evidence;
import io.kmirrord.model.settings.Commands;
import io.kmirrord.model.view.DaemonRequest.ConsistentFailover;
import io.kmirrord.model.view.RecordKey;
import io.kmirrord.model.view.RecordValue.Outcome;
import io.kmirrord.model.view.RecoveryCause;
import io.kmirrord.model.view.RecoveryPoint;
import io.kmirrord.model.view.RecoverySets;
import io.kmirrord.model.view.Rejection;
import io.kmirrord.model.view.StateRecord;
import io.kmirrord.statetopic.Consistency;
import io.kmirrord.statetopic.OrderAdvice;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Previews or requests a consistent failover, which the mirror's coordinator carries out. For one thread. */
public record ConsistentRun(
        Invocation call, Destination destination, ConsistentPlan plan, Duration timeout, boolean drill) {
    private static final String VERB = DesiredStateVerb.FAILOVER.toString();

    /** Returns the recovery point, and changes nothing. */
    public RecoveryPointReport preview() {
        return preview(select());
    }

    /** Returns the topics that keep this failover from a recovery point because of their drill. Previews it only after a recent drill. */
    EndedDrill blockedByDrill() {
        boolean ended = !drill && destination.readToEnd(view -> EndedDrill.isRecent(view, mirror()));
        if (ended && !destination.read(plan::unfinished).isEmpty()) {
            // A repeated command has no preview, and completes a decision that has left these topics out.
            return destination.read(view -> EndedDrill.withoutSource(view, mirror()));
        }
        RecoverySets sets = ended ? previewed().map(this::sets).orElse(RecoverySets.NONE) : RecoverySets.NONE;
        return destination.read(view -> EndedDrill.blocked(view, mirror(), sets));
    }

    /** Runs the failover, and returns the result. */
    public ChangeReport carryOut(ChangeMode options, Consent consent) {
        Selection selection = select();
        if (drill
                && !selection.running().isEmpty()
                && destination.read(plan::unfinished).isEmpty()) {
            destination
                    .read(view -> StateQuota.of(view, mirror(), call.clock().millis()))
                    .require();
        }
        if (consent.isOpen() && !selection.running().isEmpty()) {
            confirm(consent, preview(selection), selection);
        }
        Stamp stamp = call.stamp();
        RecordKey.Request key = new RecordKey.Request(mirror(), stamp.operationId());
        Opening opening = Opening.before(check())
                .with(plan.gap(), drill ? DesiredStateVerb.DRILL : DesiredStateVerb.FAILOVER, false);
        // The confirmation may have taken a long time, so the coordinator's timeout starts now.
        long expiresMs = requests().expiresMs();
        Plan request =
                destination.readToEnd(view -> plan.with(opening.gap()).request(view, stamp, key, expiresMs, drill));
        Change change = new Change(call, options, VERB, mirror(), stamp);
        Waiter waiter = change.waiter(destination, "the failover may still start or be running; " + again());
        destination.write(request.records());
        call.noteProgress(VERB + " " + mirror() + ": waiting for the mirror's coordinator");
        Outcome outcome = requests().await(waiter, key).orElseThrow(() -> timedOut(change, unanswered(expiresMs)));
        if (!outcome.done() && !has(outcome, ConsistentFailover.ABANDONED)) {
            if (drill && has(outcome, ConsistentFailover.NO_RECOVERY_POINT)) {
                requests()
                        .remove(DrillMarks.removed(mirror(), selection.running()).stream()
                                .map(StateRecord::key)
                                .toList());
            }
            throw notDone(change, request, outcome, selection);
        }
        Plan served = destination.readToEnd(view -> plan.served(view, request, selection));
        // The partitions of an abandoned failover may never open, and the result is already known.
        Waiter partitions = outcome.done() ? waiter : call.waiter(destination, Duration.ZERO, "nothing was changed");
        ChangeReport result = new Change(
                        call,
                        options,
                        VERB,
                        mirror(),
                        stamp,
                        true,
                        report -> review(report, outcome, opening)
                                .with(drill ? List.of(DrillMarks.ending(target())) : List.of(), Map.of()),
                        opening)
                .await(destination, served, partitions, Map.of(), List.of());
        return drill ? DesiredStateRun.drilled(result, destination, target()) : result.opening(DesiredStateRun.MOVE);
    }

    private MoveCheck check() {
        Predicate<String> selected =
                Snapshot.wanted(plan.patterns()).and(topic -> !plan.excludes().matches(topic));
        return MoveCheck.ofFailover(call, destination, selected);
    }

    /** Returns the selected topics, after the checks that need no coordinator. */
    private Selection select() {
        Selection selection = destination.readToEnd(plan::select);
        checkDrill(selection);
        if (!destination.read(plan::unfinished).isEmpty()
                || (selection.running().isEmpty() && !selection.rewound().isEmpty())) {
            // The command reports on a failover that has started, whatever has changed since.
            return selection;
        }
        if (selection.running().isEmpty()) {
            throw rejection(
                    RecoveryCause.NO_RUNNING_TOPIC,
                    "none of the selected topics is being mirrored",
                    "run `mirrorctl history " + mirror() + "` to see whether and how they were stopped");
        }
        if (!destination.read(view -> Consistency.isOn(view, mirror()))) {
            throw rejection(
                    RecoveryCause.NOT_ENABLED,
                    "the mirror has no journal",
                    "run the command without --consistent, which opens the topics that have no transactions");
        }
        destination
                .read(view -> OrderAdvice.of(view, mirror()))
                .flatMap(OrderAdvice::setting)
                .ifPresent(text -> call.note("warning: " + text));
        return selection;
    }

    /** Unlike a plain failover, this one leaves a drill as it is, so a later end-drill would truncate the applications' records. */
    private void checkDrill(Selection selection) {
        List<String> drilled = destination.read(view ->
                view.drilled(mirror()).stream().filter(check().selected()).toList());
        if (drill || drilled.isEmpty()) {
            return;
        }
        String fact = "a consistent failover does not cover the drill of " + Texts.some(drilled);
        String remedy =
                "first run `mirrorctl end-drill " + mirror() + "`, which removes the test records and needs no source";
        if (selection.running().isEmpty() && destination.read(plan::unfinished).isEmpty()) {
            throw rejection(RecoveryCause.NO_RUNNING_TOPIC, fact, remedy);
        }
        call.note("warning: " + fact + "; " + remedy);
    }

    private Optional<Outcome> previewed() {
        return requests().preview(expiresMs -> plan.message(true, expiresMs));
    }

    private RecoveryPointReport preview(Selection selection) {
        Outcome outcome = previewed().orElseThrow(() -> error(CliError.NO_PREVIEW, mirror(), silence()));
        if (has(outcome, ConsistentFailover.UNFINISHED)) {
            throw unfinished(outcome);
        }
        if (!outcome.done()) {
            throw noRecoveryPoint(outcome, "", selection);
        }
        Optional<RecoveryPoint> point = point(outcome);
        if (point.isEmpty() && !selection.running().isEmpty()) {
            throw error(CliError.NO_PREVIEW, mirror(), "the coordinator's response has no readable recovery point");
        }
        RecoverySets sets = sets(outcome);
        MoveCheck check = check();
        Observation seen = check.observe();
        Evidence known = check.evidence(seen);
        List<String> warnings = new ArrayList<>();
        ReadinessReport.reminder(MirrorReport.of(seen, check.selected(), known)).ifPresent(warnings::add);
        return new RecoveryPointReport(
                VERB,
                mirror(),
                selection.running().isEmpty()
                        ? selection.rewound()
                        : selection.running().stream()
                                .filter(Predicate.not(MoveCheck.deleted(known)::contains))
                                .toList(),
                point.orElse(null),
                RecoverySetsReport.of(sets, call.daemonsNowMs(destination)),
                selection.left(),
                sets.confirmLoss() <= plan.confirmedLoss()
                        ? null
                        : plan.command(sets, selection.running(), drill).orElse(null),
                check.findings(seen),
                Figure.of(Assessment.of(known, call.clock().millis()).loss()),
                warnings,
                "");
    }

    private void confirm(Consent consent, RecoveryPointReport preview, Selection selection) {
        RecoverySets sets = preview.recoverySets().source();
        if (sets.confirmLoss() > plan.confirmedLoss()) {
            throw noRecoveryPoint(RecoveryCause.OLD_POINT, sets.refusal(), sets, "", selection);
        }

        List<String> lines = new ArrayList<>();
        lines.add("--consistent " + DesiredStateRun.effect(preview.topics(), preview.loss())
                + RecoveryPointReport.plusTruncation(preview.recoveryPoint()));
        lines.addAll(RecoveryPointReport.preview(Objects.requireNonNull(preview.recoveryPoint())));
        lines.addAll(RecoveryPointReport.sets(preview.recoverySets(), false));
        lines.add("the recovery point is determined again after the confirmation, and can differ");
        Set<String> deleted = new HashSet<>(selection.running());
        preview.topics().forEach(deleted::remove);
        preview.warnings().forEach(text -> lines.add("Warning: " + text));
        consent.ask(
                call,
                VERB,
                destination,
                String.join(System.lineSeparator(), lines) + DesiredStateRun.deletionWarning(deleted));
    }

    private CliException notDone(Change change, Plan request, Outcome outcome, Selection selection) {
        if (has(outcome, ConsistentFailover.NO_RECOVERY_POINT)) {
            String except = request.steps().isEmpty() ? "" : " except to " + String.join(", ", request.steps());
            return change.rejected(destination, noRecoveryPoint(outcome, except, selection), outcome.message());
        }
        if (has(outcome, ConsistentFailover.UNFINISHED)
                || !destination.readToEnd(plan::unfinished).isEmpty()) {
            return timedOut(change, unfinished(outcome));
        }
        return change.rejected(
                destination,
                CliError.REFUSED_BY_DAEMON.with(ConsistentPlan.NAME, mirror(), outcome.message(), ""),
                outcome.message());
    }

    /** Stopped partitions alone do not show a consistent result: a plain stop opens them too. */
    private ChangeReport review(ChangeReport report, Outcome outcome, Opening opening) {
        String remedy = "keep exactly-once applications stopped until you have rebuilt their state; run `"
                + plainCommand() + "` to open any remaining topics";
        List<PartitionResult> results = destination.readToEnd(view -> report.partitions().stream()
                .map(result -> {
                    if (!outcome.done()) {
                        return result.failed("the consistent failover was abandoned", "");
                    }
                    return result.arrived() == GoalStatus.YES && !plan.isOpened(view, result.topic())
                            ? result.failed("stopped without the guarantee of a consistent failover", "")
                            : result;
                })
                .toList());
        ChangeReport checked = opening.withForgottenTopics(report.withPartitions(results));
        if (!outcome.done() || !results.equals(report.partitions())) {
            return checked.withRemedy(remedy)
                    .withShortfalls(Map.of(
                            ChangeReport.Shortfall.NOT_CONSISTENT,
                            outcome.done() ? "another command has stopped the listed partitions" : outcome.message()));
        }
        if (checked.phase() == ChangeReport.Phase.OUT_OF_TIME) {
            checked = checked.with(List.of("the failover continues in the background; " + again()), Map.of());
        }
        Optional<RecoveryPoint> point = point(outcome);
        return point.isPresent()
                ? checked.with(point.get())
                : checked.with(
                        List.of(
                                outcome.message(),
                                "`mirrorctl salvage list " + mirror() + "` shows any truncated records"),
                        Map.of());
    }

    private Optional<RecoveryPoint> point(Outcome outcome) {
        try {
            return RecoveryPoint.of(outcome.details());
        } catch (NumberFormatException e) {
            call.note("warning: the coordinator's recovery point cannot be read: " + e.getMessage());
            return Optional.empty();
        }
    }

    private Requests requests() {
        return new Requests(call, destination, mirror(), timeout, true);
    }

    private CliException timedOut(Change change, CliException failure) {
        return destination.failed(failure, List.of(change.notDone(failure.detail())));
    }

    private CliException unfinished(Outcome outcome) {
        return error(CliError.FAILOVER_UNFINISHED, mirror(), "continues in the background", outcome.message());
    }

    private CliException unanswered(long expiresMs) {
        List<String> started = destination.read(plan::unfinished);
        return started.isEmpty()
                ? error(
                        CliError.FAILOVER_UNFINISHED,
                        mirror(),
                        "may still start or be running",
                        silence() + "; the request is valid until " + Durations.utc(expiresMs))
                : error(
                        CliError.FAILOVER_UNFINISHED,
                        mirror(),
                        "continues in the background",
                        "it has started for " + Texts.some(started) + ", but " + silence());
    }

    private String silence() {
        return "the coordinator did not respond within " + Durations.text(timeout.toMillis())
                + new LiveSource(call)
                        .unserved(destination)
                        .map(why -> "; " + why.text())
                        .orElse("");
    }

    private RecoverySets sets(Outcome outcome) {
        try {
            return RecoverySets.of(outcome.details());
        } catch (IllegalArgumentException e) {
            call.note("warning: the coordinator's sets of topics cannot be read: " + e.getMessage());
            return RecoverySets.NONE;
        }
    }

    private CliException noRecoveryPoint(Outcome outcome, String except, Selection selection) {
        RecoverySets sets = sets(outcome);
        RecoveryCause cause = sets.sets().isEmpty()
                ? RecoveryCause.in(Rejection.of(outcome.details()))
                : sets.sets().get(0).problem().cause();
        return noRecoveryPoint(cause, outcome.message(), sets, except, selection);
    }

    /** Lists the sets, and recommends the command that keeps the guarantee for the most topics. */
    private CliException noRecoveryPoint(
            RecoveryCause cause, String reason, RecoverySets sets, String except, Selection selection) {
        String detail = Stream.concat(
                        Stream.of(reason), RecoverySetsReport.of(sets, call.daemonsNowMs(destination)).lines().stream())
                .collect(Collectors.joining(System.lineSeparator() + "  "));
        Optional<String> command =
                sets.equals(RecoverySets.NONE) ? Optional.empty() : plan.command(sets, selection.running(), drill);
        String purpose = sets.blocked().isEmpty()
                ? "to accept the recovery point"
                : "to fail over the other topics consistently";
        CliException rejected = error(CliError.NO_RECOVERY_POINT, mirror(), except, detail)
                .with(new CliException.Recovery(cause, sets, call.daemonsNowMs(destination)));
        EndedDrill ended = destination.read(view -> EndedDrill.blocked(view, mirror(), sets));
        if (!drill && !ended.topics().isEmpty()) {
            return rejected.withRemedy(
                    command.map(line -> purpose + ", run `" + line + "`. Then ").orElse("")
                            + ended.plain(plan.gap().option()));
        }
        return command.map(line -> rejected.withRemedy(purpose + ", run `" + line + "`. `" + plainCommand()
                        + "` opens the topics as they are, but can tear transactions"))
                .orElse(rejected);
    }

    private CliException rejection(RecoveryCause cause, String reason, String remedy) {
        return CliError.NO_RECOVERY_POINT
                .withRemedy(remedy, mirror(), "", reason)
                .with(new CliException.Recovery(
                        cause, RecoverySets.NONE, call.clock().millis()));
    }

    private static boolean has(Outcome outcome, String code) {
        return Rejection.of(outcome.details()).is(code);
    }

    private CliException error(CliError error, Object... values) {
        return error.with(values)
                .selecting(target().patterns().texts())
                .filling(CliException.STOP_OPTIONS, stopOptions());
    }

    /** Other commands have no --exclude, so they get the remaining topics by name. */
    private MoveTarget target() {
        if (plan.excludes().isEmpty()) {
            return new MoveTarget(mirror(), plan.patterns());
        }
        List<String> topics = destination.read(view -> view.topics(mirror()).keySet().stream()
                .filter(check().selected())
                .toList());
        return new MoveTarget(mirror(), Patterns.parse(Commands.only(topics)));
    }

    private String stopOptions() {
        return (drill ? " --drill" : "") + plan.gap().option();
    }

    private String plainCommand() {
        return "mirrorctl failover " + target().arguments() + stopOptions()
                + SetChoices.NONE.torn().options();
    }

    private static String again() {
        return "repeat the command to wait for it again";
    }

    private String mirror() {
        return plan.mirror();
    }
}
