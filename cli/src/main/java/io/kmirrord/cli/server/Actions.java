// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.server;

import io.kmirrord.cli.failback.FailbackPlan;
import io.kmirrord.cli.io.CliError;
import io.kmirrord.cli.io.Durations;
import io.kmirrord.cli.operation.Change;
import io.kmirrord.cli.operation.ChangeMode;
import io.kmirrord.cli.operation.Consent;
import io.kmirrord.cli.operation.Invocation;
import io.kmirrord.cli.operation.failback.ClusterPair;
import io.kmirrord.cli.operation.failback.FailbackRun;
import io.kmirrord.cli.operation.failover.ConsistentRun;
import io.kmirrord.cli.operation.failover.DesiredStateRun;
import io.kmirrord.cli.operation.failover.MovePreview;
import io.kmirrord.cli.operation.failover.PromoteRun;
import io.kmirrord.cli.operation.mirror.MirrorChanges;
import io.kmirrord.cli.operation.mirror.MirrorQueries;
import io.kmirrord.cli.operation.mirror.VerifyRun;
import io.kmirrord.cli.operation.start.EndDrillRun;
import io.kmirrord.cli.operation.start.StartRun;
import io.kmirrord.cli.operation.switchover.SwitchoverAbort;
import io.kmirrord.cli.operation.switchover.SwitchoverRequest;
import io.kmirrord.cli.operation.switchover.SwitchoverRun;
import io.kmirrord.cli.plan.ConfigEditPlan;
import io.kmirrord.cli.plan.ConsistentPlan;
import io.kmirrord.cli.plan.CreatePlan;
import io.kmirrord.cli.plan.DefinitionLimits;
import io.kmirrord.cli.plan.DesiredStateVerb;
import io.kmirrord.cli.plan.PatternEdit;
import io.kmirrord.cli.plan.Patterns;
import io.kmirrord.cli.plan.Plan;
import io.kmirrord.cli.plan.PromotePlan;
import io.kmirrord.cli.plan.StartRequestPlan;
import io.kmirrord.cli.report.ChangeReport;
import io.kmirrord.cli.report.HistoryReport;
import io.kmirrord.cli.report.Report;
import io.kmirrord.statemachine.view.DaemonRequest;
import io.kmirrord.statetopic.StateTopicConfig;
import io.kmirrord.statetopic.TopicPatterns;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/** Turns requests into calls of operations. The fields are checked immediately, and the returned action does the work. */
record Actions(Invocation call, Input input) {
    /** Consent was checked with the request, so no operation prompts. */
    private static final Consent GIVEN = new Consent(true, question -> Optional.empty());

    /** Blocks, and returns the document that the command prints with {@code -o json}. */
    @FunctionalInterface
    interface Action {
        Object run(LazyState state);
    }

    /** @param current the state against which the fields are checked */
    Action action(LazyState current) {
        Route route = input.route();
        if (route.fields.contains(Field.YES) && !input.has(Field.YES) && !input.isQuery()) {
            throw CliError.NOT_AGREED.withRemedy(
                    "add \"yes\": true, or preview the operation with \"dryRun\": true",
                    route.verb(),
                    call.mirror(),
                    "the request does not confirm it");
        }
        ChangeMode mode =
                new ChangeMode(input.duration(Field.TIMEOUT, ChangeMode.DEFAULT.timeout()), true, input.isQuery());
        TopicPatterns topics = input.patterns(Field.TOPICS);
        MirrorQueries queries = new MirrorQueries(call);
        MirrorChanges changes = new MirrorChanges(call, mode);
        return switch (route) {
            case LIST -> state -> queries.list(state.get());
            case DESCRIBE -> state -> queries.describe(state.get(), Optional.of(call.mirror()), topics, false);
            case LAG -> state -> queries.lag(state.get(), topics);
            case HISTORY ->
                state -> state.get()
                        .readToEnd(view -> HistoryReport.of(
                                view,
                                Optional.of(call.mirror()),
                                input.number(Field.LAST).orElse(20L)));
            case CREATE -> create(changes);
            case CONFIG -> configure(changes, current);
            case DELETE -> state -> changes.delete(state.get(), GIVEN);
            case SYNC -> state -> changes.sync(state.get());
            case CHECK -> state -> queries.check(state.get(), mode.timeout());
            case VERIFY, VERIFY_STATUS -> verify(topics);
            case END_DRILL ->
                state -> new EndDrillRun(call, mode, topics, input.has(Field.CONFIRM_CONSUMERS))
                        .carryOut(state.get(), GIVEN);
            case START -> start(mode);
            case STOP -> desiredState(DesiredStateVerb.STOP, topics, mode);
            case PAUSE -> desiredState(DesiredStateVerb.PAUSE, topics, mode);
            case RESUME -> desiredState(DesiredStateVerb.RESUME, topics, mode);
            case RECOVER -> desiredState(DesiredStateVerb.RECOVER, topics, mode);
            case PLAN_FAILOVER, FAILOVER -> failover(topics, mode);
            case PLAN_PROMOTE -> preview(DesiredStateVerb.PROMOTE, topics);
            case PROMOTE -> promote(topics, mode);
            case PLAN_SWITCHOVER, SWITCHOVER -> switchover(topics, mode);
            case PLAN_FAILBACK, FAILBACK ->
                onBoth(pair -> new FailbackRun(call, pair, mode, input.accepted(), input.has(Field.CONFIRM_CONSUMERS))
                        .carryOut(
                                pair.failback(topics, input.text(Field.SOURCE)),
                                new FailbackPlan.Consent(
                                        input.number(Field.CONFIRM_LOSS).orElse(0L), input.text(Field.ACTIVE)),
                                GIVEN));
            case OPERATION -> throw new IllegalArgumentException("polling is not an operation");
        };
    }

    private TopicPatterns includes(Field field) {
        StateTopicConfig config = call.cluster().config();
        TopicPatterns patterns = input.patterns(field);
        return Input.parsed(
                field, () -> Patterns.withoutReserved(patterns, Set.of(config.stateTopic(), config.progressTopic())));
    }

    private Action create(MirrorChanges changes) {
        DefinitionLimits.requireLengths(call.mirror(), input.settings());
        CreatePlan plan = new CreatePlan(
                call.mirror(),
                CreatePlan.withSource(input.settings(), input.text(Field.SOURCE)),
                includes(Field.TOPICS),
                input.patterns(Field.EXCLUDE));
        return state -> changes.create(plan, input.has(Field.CHECK));
    }

    private Action configure(MirrorChanges changes, LazyState current) {
        DefinitionLimits.requireLengths(call.mirror(), input.settings());
        ConfigEditPlan plan = new ConfigEditPlan(
                call.mirror(),
                input.settings(),
                input.list(Field.UNSET),
                new PatternEdit("topics", includes(Field.ADD_TOPICS), input.list(Field.REMOVE_TOPICS)),
                new PatternEdit("exclude", input.patterns(Field.ADD_EXCLUDE), input.list(Field.REMOVE_EXCLUDE)));
        if (plan.isEmpty()) {
            throw CliError.API_BAD_REQUEST.with("it changes no setting or pattern");
        }
        // An invalid setting is an error of the request, not a failed operation.
        Plan unused = current.get().read(view -> plan.decide(view, call.stamp()));
        return state -> changes.configure(state.get(), plan);
    }

    private Action verify(TopicPatterns topics) {
        input.requireNotBoth(Field.STOP, Field.TOPICS);
        input.number(Field.RATE).flatMap(VerifyRun::rateProblem).ifPresent(problem -> {
            throw CliError.API_BAD_REQUEST.with(Field.RATE.key + " " + problem);
        });
        VerifyRun run = new VerifyRun(call, topics, input.number(Field.RATE));
        if (input.has(Field.STOP)) {
            return state -> new ChangeReport(
                    "verify",
                    call.mirror(),
                    ChangeReport.Phase.ENDED,
                    List.of(),
                    List.of(),
                    List.of(run.stop(state.get())),
                    Map.of());
        }
        Duration timeout = input.duration(Field.TIMEOUT, Durations.parse(VerifyRun.DEFAULT_TIMEOUT));
        return state -> input.isQuery() ? run.status(state.get()) : run.carryOut(state.get(), timeout);
    }

    private Action start(ChangeMode mode) {
        TopicPatterns includes = includes(Field.TOPICS);
        TopicPatterns excludes = input.patterns(Field.EXCLUDE);
        long fromMs = Input.parsed(
                Field.FROM,
                () -> StartRequestPlan.parseFrom(
                        input.text(Field.FROM).orElse("earliest"), call.clock().millis()));
        return state -> {
            StartRun run = new StartRun(new Change(call, mode, "start", call.mirror(), call.stamp()), state.get());
            StartRequestPlan plan = new StartRequestPlan(
                    call.mirror(),
                    includes,
                    excludes,
                    input.has(Field.OVERWRITE_LOCAL),
                    input.has(Field.CONFIRM_CUT),
                    input.number(Field.CONFIRM_LOSS).orElse(0L),
                    fromMs,
                    run.expiresMs(),
                    input.has(Field.REPLACE_EMPTY),
                    input.has(Field.CONFIRM_CONSUMERS));
            return mode.dryRun() ? StartRun.withoutEmptyDetails(run.preview(plan)) : run.start(plan, List.of());
        };
    }

    private Action desiredState(DesiredStateVerb verb, TopicPatterns topics, ChangeMode mode) {
        DesiredStateRun run = new DesiredStateRun(call, verb, topics, mode, !input.has(Field.DEGRADED), input.gap());
        return state -> run.carryOut(state.get(), GIVEN);
    }

    private Action preview(DesiredStateVerb verb, TopicPatterns topics) {
        return state -> new MovePreview(call, verb).run(state.get(), topics, input.accepted());
    }

    private Action failover(TopicPatterns topics, ChangeMode mode) {
        input.requireWith(Field.CONSISTENT, Field.EXCLUDE, Field.CONFIRM_LOSS);
        input.requireNotBoth(Field.CONSISTENT, Field.DEGRADED);
        boolean planned = input.route() == Route.PLAN_FAILOVER;
        if (!input.has(Field.CONSISTENT)) {
            return planned
                    ? preview(DesiredStateVerb.FAILOVER, topics)
                    : desiredState(
                            input.has(Field.DRILL) ? DesiredStateVerb.DRILL : DesiredStateVerb.FAILOVER, topics, mode);
        }
        ConsistentPlan plan = new ConsistentPlan(
                        call.mirror(),
                        topics,
                        input.patterns(Field.EXCLUDE),
                        input.number(Field.CONFIRM_LOSS).orElse(DaemonRequest.ScopedFailover.UNCONFIRMED))
                .with(input.gap());
        return state -> {
            ConsistentRun run = new ConsistentRun(
                    call,
                    state.get(),
                    plan,
                    planned ? MovePreview.SURVEY_TIMEOUT : mode.timeout(),
                    input.has(Field.DRILL));
            return mode.dryRun() ? run.preview() : run.carryOut(mode, GIVEN);
        };
    }

    private Action promote(TopicPatterns topics, ChangeMode mode) {
        PromotePlan plan = new PromotePlan(
                call.mirror(),
                topics,
                input.duration(
                        Field.QUIET_PERIOD, Duration.ofSeconds(DaemonRequest.PromotionCheck.DEFAULT_QUIET_SECONDS)));
        return state -> new PromoteRun(call, mode).carryOut(state.get(), plan, input.accepted(), GIVEN);
    }

    private Action switchover(TopicPatterns topics, ChangeMode mode) {
        input.requireWith(Field.ABORT, Field.FORCE);
        input.requireNotBoth(Field.ABORT, Field.TOPICS);
        if (input.has(Field.ABORT)) {
            return onBoth(pair -> new SwitchoverAbort(call, pair, mode, GIVEN).run(input.has(Field.FORCE)));
        }
        SwitchoverRequest request = new SwitchoverRequest(
                input.text(Field.PEER),
                input.text(Field.SOURCE),
                input.list(Field.MOVE_LISTENER),
                input.list(Field.MOVE_PRINCIPAL),
                input.has(Field.CONFIRM_CONSUMERS),
                input.accepted());
        return onBoth(pair -> {
            SwitchoverRun run = new SwitchoverRun(call, pair, request, topics, mode);
            return mode.dryRun() ? run.preview(false) : run.carryOut(GIVEN);
        });
    }

    private Action onBoth(Function<ClusterPair, Report> work) {
        return state -> {
            try (ClusterPair pair = new ClusterPair(call, input.text(Field.PEER))) {
                return work.apply(pair);
            }
        };
    }
}
