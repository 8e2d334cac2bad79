// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.promote;

import io.kmirrord.cli.base.cluster.Destination;
import io.kmirrord.cli.base.io.CliError;
import io.kmirrord.cli.base.io.CliException;
import io.kmirrord.cli.base.operation.Change;
import io.kmirrord.cli.base.operation.ChangeMode;
import io.kmirrord.cli.base.operation.Consent;
import io.kmirrord.cli.base.operation.Invocation;
import io.kmirrord.cli.base.operation.MoveCheck;
import io.kmirrord.cli.base.operation.Opening;
import io.kmirrord.cli.base.operation.Requests;
import io.kmirrord.cli.base.operation.Snapshot;
import io.kmirrord.cli.base.plan.DesiredStateVerb;
import io.kmirrord.cli.base.plan.Stamp;
import io.kmirrord.cli.base.plan.Texts;
import io.kmirrord.cli.base.report.ChangeReport;
import io.kmirrord.cli.base.report.ChangeReport.Shortfall;
import io.kmirrord.cli.base.report.MoveFinding;
import io.kmirrord.cli.failover.DesiredStateRun;
import io.kmirrord.cli.mirror.DesiredStatePlan;
import io.kmirrord.cli.mirror.MoveTarget;
import io.kmirrord.model.assessment.Move;
import io.kmirrord.model.assessment.MoveRule;
import io.kmirrord.model.settings.Commands;
import io.kmirrord.model.view.ComparisonCode;
import io.kmirrord.model.view.DaemonRequest.PromotionCheck;
import io.kmirrord.model.view.ObstacleLines;
import io.kmirrord.model.view.PromotionOutcome;
import io.kmirrord.model.view.RecordKey;
import io.kmirrord.model.view.RecordValue;
import io.kmirrord.model.view.Rejection;
import java.time.Duration;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Collectors;

/** Stops once the destination has everything, and compares with the source again (hazards.md#early-promotion). For one thread and one use; blocks. */
public final class PromoteRun {
    private static final String VERB = DesiredStateVerb.PROMOTE.toString();
    private static final String GOES_ON = "no topic was stopped, and replication continues";

    private static final int LEFT_SHOWN = 10;

    /** The notes of both comparisons, for the report. */
    private final Set<String> notes = new LinkedHashSet<>();

    private final Invocation call;
    private final ChangeMode change;

    public PromoteRun(Invocation call, ChangeMode change) {
        this.call = call;
        this.change = change;
    }

    /** Promotes the topics despite the accepted findings. */
    public ChangeReport carryOut(Destination destination, PromotePlan plan, Set<String> accepted, Consent consent) {
        Stamp stamp = call.stamp();
        MoveCheck check = new MoveCheck(
                call, destination, call.mirror(), Move.PROMOTE, Snapshot.wanted(plan.patterns()), accepted);
        List<String> names = destination.readToEnd(view -> plan.topics(view, Long.MAX_VALUE));
        if (!change.dryRun() && (!names.isEmpty() || destination.read(plan::awaitsTopics))) {
            Set<String> deleted = consent.isOpen() ? check.deleted() : Set.of();
            consent.ask(
                    call,
                    VERB,
                    destination,
                    "waits until the replication lag is zero, then stops replication and makes these topics writable on the"
                            + " destination: "
                            + Texts.some(names.stream()
                                    .filter(name -> !deleted.contains(name))
                                    .toList()) + DesiredStateRun.deletionWarning(deleted));
            names = awaitReady(check, plan, stamp, change.timeout());
        }
        Set<String> compared = Set.copyOf(names);
        Stamp stopped = stamp.at(call.clock().millis());
        DesiredStatePlan stop = new DesiredStatePlan(DesiredStateVerb.PROMOTE, call.mirror(), plan.patterns())
                .withDeleted(change.dryRun() ? check.deleted() : Set.of());
        Opening opening = Opening.before(check);
        return new Change(
                        call,
                        change,
                        VERB,
                        call.mirror(),
                        stamp,
                        true,
                        report -> opening.withForgottenTopics(review(destination, plan, stopped, report)),
                        opening)
                .run(destination, view -> stop.decide(view, stopped, compared))
                .opening(DesiredStateRun.MOVE);
    }

    /** Returns the topics to stop, once they have caught up and no finding blocks them. */
    private List<String> awaitReady(MoveCheck check, PromotePlan plan, Stamp stamp, Duration timeout) {
        Destination destination = check.destination();
        Duration wait = timeout.plus(plan.quiet());
        long generation = catchUp(check, plan, stamp, stamp.operationId(), wait);
        List<String> names = destination.readToEnd(view -> plan.topics(view, generation));
        // Topics that were started since the comparison are not stopped, and the result names them.
        Set<String> later = new HashSet<>(destination.read(view -> plan.topics(view, Long.MAX_VALUE)));
        names.forEach(later::remove);
        MoveCheck compared = check.without(later);
        if (compared.findings().stream().anyMatch(MoveFinding::blocks)) {
            requireUnblocked(compared, stamp);
            // The source may have been written during that wait.
            catchUp(check, plan, stamp, stamp.operationId() + ".again", wait);
            requireUnblocked(compared, stamp);
        }
        return names;
    }

    /** Runs after the comparison, which has renewed the reports. */
    private void requireUnblocked(MoveCheck check, Stamp stamp) {
        try {
            check.require(change.timeout(), CliError.LAGGING);
        } catch (CliException e) {
            throw e.error() == CliError.LAGGING
                    ? new Change(call, change, VERB, call.mirror(), stamp)
                            .rejected(check.destination(), e, e.detail().replaceAll("\\s+", " "))
                    : e;
        }
    }

    /** Returns once the destination has everything, with the highest generation of the topics that were compared. */
    private long catchUp(MoveCheck check, PromotePlan plan, Stamp stamp, String requestId, Duration wait) {
        Destination destination = check.destination();
        Change carried = new Change(call, change, VERB, call.mirror(), stamp);
        Requests requests = new Requests(call, destination, call.mirror(), wait);
        // The confirmation may have taken a long time, so the coordinator's timeout starts now.
        long expiresMs = requests.expiresMs();
        RecordKey.Request key = requests.send(
                requestId,
                plan.request(PromotionCheck.BEFORE_STOP, expiresMs),
                stamp.operation(call.mirror(), VERB, destination.readToEnd(view -> plan.topics(view, Long.MAX_VALUE))));
        RecordValue.Outcome outcome = requests.require(
                VERB,
                call.waiter(destination, wait, GOES_ON),
                key,
                expiresMs,
                message -> List.of(carried.notDone(message)));
        OptionalLong generation = PromotionOutcome.of(outcome.details()).generation();
        if (outcome.done() && generation.isPresent()) {
            call.note(VERB + " " + call.mirror() + ": " + outcome.message());
            notes.addAll(notes(outcome));
            return generation.getAsLong();
        }
        CliException failure = ComparisonCode.LAG.isOf(outcome)
                ? CliError.LAGGING.withRemedy(
                        beforeRetry(check)
                                + ". To accept the loss of unreplicated records instead, run `mirrorctl failover "
                                + call.mirror() + Commands.TOPICS + "`",
                        call.mirror(),
                        check.withUncompared(MoveCheck.obstacles(outcome), ObstacleLines.of(outcome)))
                : CliError.REFUSED_BY_DAEMON.with(VERB, call.mirror(), outcome.message(), "");
        throw carried.rejected(
                destination, failure.withReason(Rejection.of(outcome.details()).code()), outcome.message());
    }

    private static String beforeRetry(MoveCheck check) {
        return check.findings(check.observe()).stream().anyMatch(one -> one.rule() == MoveRule.NO_SOURCE)
                ? "a promotion needs the source, so retry when it responds"
                : "stop the clients on the source and resolve what is listed, then retry. To leave a topic behind, select the others with --topics, or exclude it";
    }

    /** Adds the comparison with the source to the report of the stop. The source is not fenced, so it may have changed. */
    private ChangeReport review(Destination destination, PromotePlan plan, Stamp stopped, ChangeReport report) {
        if (report.phase() != ChangeReport.Phase.ENDED) {
            return report;
        }
        RecordValue.Outcome outcome;
        try {
            outcome = compareAfterStop(destination, plan, stopped);
        } catch (CliException e) {
            outcome = notCompared(e.detail());
        }
        if (outcome.done()) {
            notes.addAll(notes(outcome));
            return report.with(List.copyOf(notes), Map.of())
                    .abridging(notes, "note")
                    .withLost(
                            report.allDone() && report.findings().stream().noneMatch(MoveFinding::lacksRecords)
                                    ? "the comparison with the source found no unreplicated record"
                                    : "unknown");
        }
        String remedy =
                "stop the clients that still use the source. If no client has written to the destination yet, run `mirrorctl start "
                        + new MoveTarget(call.mirror(), plan.patterns()).arguments() + "` and promote again";
        List<String> left = ObstacleLines.leftBehind(outcome);
        return report.with(List.copyOf(notes), Map.of())
                .withShortfalls(Map.of(Shortfall.LEFT_BEHIND, String.join("; ", left)))
                .abridging(notes, "note")
                .folding(
                        left.size() > LEFT_SHOWN ? List.of(Shortfall.LEFT_BEHIND.key()) : List.of(),
                        Shortfall.LEFT_BEHIND.key() + ": "
                                + left.stream().limit(LEFT_SHOWN).collect(Collectors.joining("; "))
                                + "; and more, which --all shows")
                .withLost("unknown")
                .withRemedy(remedy);
    }

    private RecordValue.Outcome compareAfterStop(Destination destination, PromotePlan plan, Stamp stopped) {
        Requests requests = new Requests(call, destination, call.mirror(), change.timeout());
        long expiresMs = requests.expiresMs();
        RecordKey.Request key =
                requests.send(stopped.operationId() + ".after", plan.request(stopped.nowMs(), expiresMs));
        String interrupted = "the topics are stopped; run promote again to compare them with the source";
        return requests.require(
                VERB, call.waiter(destination, change.timeout(), interrupted), key, expiresMs, message -> List.of());
    }

    private static List<String> notes(RecordValue.Outcome outcome) {
        return PromotionOutcome.of(outcome.details()).notes().lines();
    }

    private static RecordValue.Outcome notCompared(String why) {
        return new RecordValue.Outcome(
                false,
                "unknown, because the comparison with the source failed: " + why + ". Run promote again to repeat it",
                -1,
                0,
                Map.of());
    }
}
