// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.switchover;

import io.kmirrord.bridge.hold.Hold;
import io.kmirrord.cli.base.cluster.Destination;
import io.kmirrord.cli.base.facts.Figure;
import io.kmirrord.cli.base.io.CliError;
import io.kmirrord.cli.base.io.CliException;
import io.kmirrord.cli.base.io.Durations;
import io.kmirrord.cli.base.io.ExitCode;
import io.kmirrord.cli.base.operation.Change;
import io.kmirrord.cli.base.operation.ChangeMode;
import io.kmirrord.cli.base.operation.Consent;
import io.kmirrord.cli.base.operation.FailedException;
import io.kmirrord.cli.base.operation.Invocation;
import io.kmirrord.cli.base.operation.MoveCheck;
import io.kmirrord.cli.base.operation.Opening;
import io.kmirrord.cli.base.operation.Quorum;
import io.kmirrord.cli.base.operation.Snapshot;
import io.kmirrord.cli.base.plan.DesiredStateVerb;
import io.kmirrord.cli.base.plan.Patterns;
import io.kmirrord.cli.base.plan.Plan;
import io.kmirrord.cli.base.plan.Stamp;
import io.kmirrord.cli.base.plan.Texts;
import io.kmirrord.cli.base.progress.GoalStatus;
import io.kmirrord.cli.base.progress.PartitionResult;
import io.kmirrord.cli.base.report.ChangeReport;
import io.kmirrord.cli.base.report.ClusterReport;
import io.kmirrord.cli.base.report.MoveFinding;
import io.kmirrord.cli.base.report.Report;
import io.kmirrord.cli.failback.ClusterPair;
import io.kmirrord.cli.failback.OlderRecords;
import io.kmirrord.cli.failback.Reversal;
import io.kmirrord.cli.failback.ReverseMirror;
import io.kmirrord.cli.failback.RpoReversal;
import io.kmirrord.cli.mirror.DesiredStatePlan;
import io.kmirrord.cli.mirror.MoveTarget;
import io.kmirrord.cli.switchover.HoldRequests.Write;
import io.kmirrord.model.assessment.Move;
import io.kmirrord.model.assessment.Quantity;
import io.kmirrord.model.settings.Commands;
import io.kmirrord.model.view.DaemonRequest.PromotionCheck;
import io.kmirrord.statetopic.TopicPatterns;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The steps of a switchover (hazards.md#abort-against-commit). For one thread; blocks. */
public final class SwitchoverRun {
    public static final String VERB = "switchover";
    private static final String TO_RESTART = "transactional ids to restart";
    private static final String LOST = "records lost";
    private static final String AGAIN = "run the same command again to complete the switchover";

    /** The time by which a hold outlives the command's own timeout, so that a running command reopens the source first. */
    private static final Duration GRACE = Duration.ofSeconds(10);

    private final Invocation call;
    private final ClusterPair pair;
    private final SwitchoverRequest options;
    private final TopicPatterns patterns;
    private final ChangeMode change;
    private final SwitchoverChecks checks;
    private final HoldRequests requests;
    private final ReversePermissions permissions;

    private final Set<String> notes = new LinkedHashSet<>();

    /** The notes that are from the coordinator. */
    private final Set<String> compared = new LinkedHashSet<>();

    private final Map<String, String> details =
            new TreeMap<>(Map.of(TO_RESTART, "unknown (the switchover is already committed)"));
    private final Map<ChangeReport.Shortfall, String> shortfalls = new TreeMap<>();
    private List<MoveFinding> findings = List.of();
    private @Nullable Figure loss;

    public SwitchoverRun(
            Invocation call, ClusterPair pair, SwitchoverRequest options, TopicPatterns patterns, ChangeMode change) {
        this.call = call;
        this.pair = pair;
        this.options = options;
        this.patterns = patterns;
        this.change = change;
        this.checks = new SwitchoverChecks(call, pair.here(), options.confirmConsumers());
        this.requests = HoldRequests.toSource(call, pair);
        this.permissions = new ReversePermissions(call, pair);
    }

    /**
     * Runs the checks, and returns the steps.
     *
     * @param prepare whether to create the source's state topics, without which its daemons cannot be checked
     */
    public Report preview(boolean prepare) {
        Report report = permissions.preview(() -> checked(prepare));
        return prepare && report instanceof ChangeReport plan ? plan.asPreparation() : report;
    }

    private Report checked(boolean prepare) {
        if (!sourceHasState()) {
            // Planned first, so that a wrong --peer gets no state topics.
            plan(SourceHolds.NONE);
            if (!prepare) {
                return previewDestination();
            }
            createState();
        }
        SourceHolds holds = requests.read(Quorum.ANY, change.timeout());
        List<String> clients = clients(holds);
        return whenReady(plan(holds), holds, plan -> planned(plan, plan.steps(clients)));
    }

    private ChangeReport previewDestination() {
        checks.requireCoordinator();
        requireKeptUp();
        notes.add("the daemons of " + pair.peer().name()
                + " were not checked, because it has no state topic yet; they create it once they have a source profile for "
                + pair.here().name() + ", and so does --prepare."
                + " If it does not run kmirrord, use `mirrorctl promote "
                + new MoveTarget(call.mirror(), patterns).arguments() + "`");
        SwitchoverPlan plan = plan(SourceHolds.NONE);
        return planned(plan, firstSteps(plan));
    }

    /** This is the first request to the source. */
    private boolean sourceHasState() {
        try {
            return pair.peer().hasState();
        } catch (CliException e) {
            throw e.error() == CliError.UNREACHABLE
                    ? e.withAdvice("A switchover needs the source, "
                            + pair.peer().name() + "; if it is lost, run `mirrorctl plan failover " + call.mirror()
                            + Commands.TOPICS + "`")
                    : e;
        }
    }

    private void createState() {
        step("creating the state topics on " + pair.peer().name() + ", and waiting for its daemons");
        requests.createState(change.timeout());
    }

    private ChangeReport planned(SwitchoverPlan plan, List<String> steps) {
        OlderRecords older = pair.older(plan.direction());

        return summarized(new ChangeReport(
                        VERB,
                        call.mirror(),
                        ChangeReport.Phase.DRY_RUN,
                        steps,
                        List.of(),
                        List.copyOf(notes),
                        plan.roles())
                .with(older.notes(), older.details())
                .with(plan.reverse().notes(), details)
                .withFindings(findings));
    }

    /** Returns the steps for a source without a state topic, whose listeners cannot be checked yet. */
    private List<String> firstSteps(SwitchoverPlan plan) {
        List<String> clients = Stream.concat(options.listeners().stream(), options.principals().stream())
                .toList();
        return Stream.concat(
                        Stream.of("create the state topics on " + pair.peer().name()), plan.steps(clients).stream())
                .toList();
    }

    /** Runs the remaining steps, and returns the result. */
    public Report carryOut(Consent consent) {
        boolean prepared = sourceHasState();
        if (!prepared) {
            consent.require(call, VERB, firstSteps(plan(SourceHolds.NONE)));
            createState();
        }
        SourceHolds holds = requests.read(Quorum.ANY, change.timeout());
        List<String> clients = clients(holds);
        SwitchoverPlan first = plan(holds);
        consent.require(call, VERB, prepared ? first.steps(clients) : List.of());
        return whenReady(first, holds, plan -> recorded(plan, holds, clients));
    }

    private Report recorded(SwitchoverPlan plan, SourceHolds holds, List<String> clients) {
        SwitchoverHistory history = SwitchoverHistory.begin(call, pair, plan, options.words(patterns), clients);
        try {
            Report report = switchOver(plan, holds, clients);
            int exitCode = report.exitCode();
            history.end(
                    exitCode == ExitCode.OK,
                    exitCode == ExitCode.OK
                            ? "switched over to " + pair.here().name()
                            : "the command ended with exit code " + exitCode);
            return report;
        } catch (CliException e) {
            history.end(false, e.detail().replaceAll("\\s+", " "));
            throw e;
        }
    }

    private Report switchOver(SwitchoverPlan plan, SourceHolds holds, List<String> clients) {
        long expiresMs = pair.peer().change(call::daemonsNowMs)
                + change.timeout().plus(GRACE).toMillis();
        String destination = plan.direction().active().clusterId();
        long attempt = holds.nextAttempt();
        close(plan, new Hold(attempt, Hold.Step.DRAINING, expiresMs, call.mirror(), destination));
        Stamp stamp = call.stamp();
        Hold committed = new Hold(attempt + 1, Hold.Step.COMMITTED, expiresMs, call.mirror(), destination);
        if (plan.direction().topics().isEmpty()) {
            move(plan, committed, clients);
        } else {
            ChangeReport opened = open(plan, stamp, committed, clients);
            if (!opened.allDone()) {
                return opened.with(List.of(), plan.roles()).withRemedy(AGAIN);
            }
            findings = opened.findings();
        }
        compare(plan, stamp);
        ChangeReport reversed = summarized(reverse(plan, clients));
        if (!shortfalls.isEmpty()) {
            reversed = reversed.withRemedy("resolve what is listed, then " + AGAIN);
        }
        reversed = loss == null ? reversed.withLost("unknown") : reversed.withLoss(loss, List.of());
        return new ClusterReport(pair.peer().name(), reversed);
    }

    private ChangeReport summarized(ChangeReport report) {
        return report.folding(List.of(LOST), "")
                .abridging(compared, "note")
                .opening("check that the applications use " + pair.here().name());
    }

    /** Returns the clients to move, which are checked now because they are moved only after the commit. */
    private List<String> clients(SourceHolds holds) {
        List<String> clients = holds.clients(options.listeners(), options.principals());
        requests.checkMovable(options.principals(), change.timeout());
        return clients;
    }

    private SwitchoverPlan plan(SourceHolds holds) {
        ClusterPair.Sides sides = pair.read();
        return SwitchoverPlan.of(
                sides.here(),
                sides.peer(),
                holds,
                call.mirror(),
                patterns,
                options.source().orElse(pair.here().name()));
    }

    /** Checks everything that can be checked while the source is open, and continues unless the source check fails. */
    private Report whenReady(SwitchoverPlan plan, SourceHolds holds, Function<SwitchoverPlan, Report> next) {
        if (plan.open().isEmpty()) {
            return next.apply(plan);
        }
        // Only a new hold needs every daemon. After the commit, a dead one must not keep the destination closed.
        requests.read(Quorum.ALL, change.timeout());
        pair.peer().requireAllowed(plan.open().keySet(), CliError.NO_SWITCHOVER);
        checks.requireCoordinator();
        Optional<Report> failed = pair.peer()
                .change(source -> new Reversal(call.notingOn(pair.peer().name()), VERB, change, source, plan.reverse())
                        .check(plan.direction().topics(), permissions.check(), false));
        if (failed.isPresent()) {
            return new ClusterReport(pair.peer().name(), failed.get());
        }
        requireKeptUp();
        // The check's discovery may have started topics.
        return next.apply(plan(holds));
    }

    /** Compares lag and groups, which needs only the destination's coordinator. */
    private void requireKeptUp() {
        step("waiting until " + pair.here().name() + " keeps up, and syncing groups and settings");
        SwitchoverChecks.Result result = checks.run(
                patterns.texts(), false, PromotionCheck.BEFORE_STOP, change.timeout(), "nothing was changed");
        if (result.problem().isPresent()) {
            String problem = result.problem().get();
            String reason =
                    pair.here().change(destination -> check(destination).withUncompared(problem, result.obstacles()));
            throw CliError.NO_SWITCHOVER
                    .with(call.mirror(), reason)
                    .withAdvice("To leave a topic behind, select the others with --topics");
        }
        report(result);
        findings =
                pair.here().change(destination -> check(destination).require(change.timeout(), CliError.NO_SWITCHOVER));
    }

    private void report(SwitchoverChecks.Result result) {
        notes.addAll(result.notes());
        compared.addAll(result.notes());
        result.transactionalIds().ifPresent(ids -> details.put(TO_RESTART, ids));
    }

    private String withFullDisks(String problem) {
        return pair.here().change(destination -> check(destination).withFullDisks(problem));
    }

    private MoveCheck check(Destination destination) {
        return new MoveCheck(
                call, destination, call.mirror(), Move.SWITCHOVER, Snapshot.wanted(patterns), options.accepted());
    }

    /** Returns once the source is closed, the destination has everything, and the switchover can no longer be aborted. */
    private void close(SwitchoverPlan plan, Hold hold) {
        if (plan.mirrored().isEmpty()) {
            return;
        }
        long endNs = System.nanoTime() + change.timeout().toNanos();
        Supplier<Duration> left = () -> Duration.ofNanos(Math.max(0, endNs - System.nanoTime()));
        List<UUID> topicIds = List.copyOf(plan.open().values());
        String interrupted =
                AGAIN + ", or add --abort. Otherwise the source reopens at " + Durations.utc(hold.expiresMs());
        Optional<String> problem;
        try {
            step("waiting for open transactions on " + pair.peer().name());
            requests.put(Write.of(topicIds, hold), Quorum.ALL, left.get(), interrupted);
            step("closing " + pair.peer().name());
            requests.put(Write.of(topicIds, hold.at(Hold.Step.CLOSED)), Quorum.ALL, left.get(), interrupted);
            step("replicating the remaining records and group offsets");
            SwitchoverChecks.Result result =
                    checks.run(plan.mirrored(), true, PromotionCheck.BEFORE_STOP, left.get(), interrupted);
            report(result);
            problem = result.problem().map(this::withFullDisks);
            if (problem.isEmpty()) {
                step("committing");
                // Includes those of an earlier run, which may have been aborted by force since they were read.
                requests.put(
                        Write.of(plan.topicIds(), hold.at(Hold.Step.COMMITTED)), Quorum.ANY, change.timeout(), AGAIN);
            }
        } catch (FailedException e) {
            problem = Optional.of(String.valueOf(e.getMessage()));
        } catch (CliException e) {
            problem = Optional.of(e.detail());
        }
        if (problem.isPresent()) {
            throw reopened(plan, hold, problem.get());
        }
    }

    /** Releases the hold, and returns the error to throw. */
    private CliException reopened(SwitchoverPlan plan, Hold hold, String why) {
        step("reopening " + pair.peer().name());
        try {
            requests.put(
                    Write.of(List.copyOf(plan.open().values()), hold.at(Hold.Step.RELEASED)),
                    Quorum.ANY,
                    change.timeout(),
                    AGAIN);
        } catch (FailedException | CliException e) {
            return CliError.SWITCHOVER_INCOMPLETE.with(
                    call.mirror(),
                    why + ". Reopening it failed: "
                            + (e instanceof CliException failure ? failure.detail() : e.getMessage())
                            + ". Unless the switchover is committed, its daemons reopen it at "
                            + Durations.utc(hold.expiresMs()));
        }
        return (plan.committed().isEmpty() ? CliError.NOT_SWITCHED : CliError.SWITCHOVER_INCOMPLETE)
                .with(call.mirror(), why);
    }

    /** Stops the topics, moves the clients, and only then confirms the result, because producers are waiting. */
    private ChangeReport open(SwitchoverPlan plan, Stamp stamp, Hold committed, List<String> clients) {
        step("opening " + pair.here().name());
        DesiredStatePlan stop = new DesiredStatePlan(
                DesiredStateVerb.SWITCHOVER,
                call.mirror(),
                Patterns.parse(plan.direction().topics()));
        Change carried = onDestination(destination -> new Change(
                call,
                change,
                VERB,
                call.mirror(),
                stamp,
                true,
                UnaryOperator.identity(),
                Opening.before(check(destination))));
        // A topic that is mirrored again since the plan was made has no hold.
        Plan written = onDestination(
                destination -> destination.readToEnd(view -> stop.decide(view, stamp, Set.copyOf(plan.mirrored()))));
        List<PartitionResult> results = onDestination(destination -> {
            carried.write(destination, written);
            return carried.waiter(destination, AGAIN).results(call.mirror(), written.goals(), false);
        });
        if (results.stream().allMatch(result -> result.arrived() == GoalStatus.YES)) {
            move(plan, committed, clients);
        }
        return onDestination(destination -> carried.complete(destination, written, Map.of(), results));
    }

    private <T> T onDestination(Function<Destination, T> step) {
        return incomplete(() -> pair.here().change(step));
    }

    /** Also runs without clients, which ends the move that an earlier run requested. */
    private void move(SwitchoverPlan plan, Hold hold, List<String> clients) {
        step(pair.here().name() + " is writable");
        incomplete(() ->
                requests.put(new Write(plan.topicIds(), hold, clients, false), Quorum.ANY, change.timeout(), AGAIN));
    }

    /** Provides the evidence for the report, and finds topics that were created on the source meanwhile. */
    private void compare(SwitchoverPlan plan, Stamp stopped) {
        SwitchoverChecks.Result result =
                incomplete(() -> checks.run(patterns.texts(), true, stopped.nowMs(), change.timeout(), AGAIN));
        report(result);
        if (!plan.direction().started().isEmpty()) {
            // Mirroring a topic back replaces its producer state on the old source.
            String gap = "unknown for topics that are already mirrored back";
            details.merge(
                    TO_RESTART, gap, (ids, same) -> plan.direction().topics().isEmpty() ? gap : ids + "; " + gap);
        }
        if (result.problem().isPresent()) {
            shortfalls.put(ChangeReport.Shortfall.LEFT_BEHIND, result.problem().get());
        } else if (plan.direction().started().isEmpty() && findings.stream().noneMatch(MoveFinding::lacksRecords)) {
            // A topic that is already mirrored back can no longer be compared, and equal end offsets do not show
            // removed records.
            details.put(LOST, "0");
            loss = Figure.of(new Quantity.Exact(0, call.clock().millis()));
        }
    }

    private ChangeReport reverse(SwitchoverPlan planned, List<String> clients) {
        step("starting mirror " + planned.reverse().name() + " on "
                + pair.peer().name());
        // Planned again, because the patterns of the reverse mirror must not match a topic that was started meanwhile.
        ClusterPair.Sides sides = incomplete(pair::read);
        ReverseMirror reverse = planned.reverse(
                sides.here(), sides.peer(), options.source().orElse(pair.here().name()));
        details.putAll(planned.roles());
        OlderRecords older = pair.older(planned.direction());
        details.putAll(older.details());
        notes.addAll(older.notes());
        notes.addAll(reverse.notes());
        notes.add(
                clients.isEmpty()
                        ? "running clients stay on " + pair.peer().name()
                                + ": repoint their bootstrap name and restart them"
                        : "these clients of " + pair.peer().name() + " bootstrap again: " + Texts.some(clients));
        notes.add("to switch back once the reverse mirror is healthy, run `mirrorctl --cluster "
                + pair.peer().name() + " switchover " + reverse.name() + Commands.topics(patterns.texts()) + "`");
        UnaryOperator<ChangeReport> review = started -> new ChangeReport(
                        VERB,
                        call.mirror(),
                        started.phase(),
                        planned.steps(clients),
                        started.partitions(),
                        List.copyOf(notes),
                        details)
                .withShortfalls(shortfalls)
                .withFindings(findings);
        ChangeReport reversed = incomplete(() -> pair.peer()
                .change(source -> new Reversal(call.notingOn(pair.peer().name()), VERB, change, source, reverse)
                        .start(planned.direction(), 0, false, false, review)));
        return new RpoReversal(call, pair, planned.direction(), reverse.name(), change.timeout())
                .after(reversed, patterns.texts());
    }

    /** Runs a step after the commit. The hints of other commands, such as --confirm-loss, do not apply to its failures. */
    private <T> T incomplete(Supplier<T> step) {
        try {
            return step.get();
        } catch (FailedException e) {
            throw CliError.SWITCHOVER_INCOMPLETE.with(call.mirror(), e.getMessage());
        } catch (CliException e) {
            throw e.error() == CliError.LOCAL_RECORDS
                    ? CliError.SWITCHOVER_INCOMPLETE.withRemedy(
                            "run `mirrorctl plan failback " + call.mirror() + Commands.TOPICS + "`",
                            call.mirror(),
                            pair.peer().name() + " has records that "
                                    + pair.here().name() + " lacks")
                    : CliError.SWITCHOVER_INCOMPLETE.with(call.mirror(), e.detail());
        }
    }

    private void step(String text) {
        call.note(VERB + " " + call.mirror() + ": " + text);
    }
}
