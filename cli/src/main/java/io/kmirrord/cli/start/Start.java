// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.start;

import io.kmirrord.cli.base.operation.Change;
import io.kmirrord.cli.base.operation.ChangeMode;
import io.kmirrord.cli.base.operation.Consent;
import io.kmirrord.cli.base.operation.Invocation;
import io.kmirrord.cli.base.report.ChangeReport;
import io.kmirrord.cli.base.report.Report;
import io.kmirrord.cli.base.request.Arguments;
import io.kmirrord.cli.base.request.Field;
import io.kmirrord.cli.base.request.LazyState;
import io.kmirrord.cli.base.request.Parameter;
import io.kmirrord.cli.base.request.Request;
import io.kmirrord.cli.base.request.Syntax;
import io.kmirrord.cli.check.ReadinessReport;
import io.kmirrord.model.assessment.FindingCode;
import io.kmirrord.statetopic.TopicPatterns;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;

/** A request to start replicating topics. The components are those of {@link StartRequestPlan}. */
public record Start(
        ChangeMode mode,
        TopicPatterns includes,
        TopicPatterns excludes,
        boolean overwriteLocal,
        boolean confirmCut,
        long confirmedLoss,
        long fromMs,
        boolean replaceEmpty,
        boolean confirmConsumers,
        boolean acceptWiderAccess)
        implements Request<Report> {
    private static final String DEFAULT_FROM = "earliest";

    public static final Parameter CONFIRM_LOSS = Parameter.of(
            Field.CONFIRM_LOSS,
            "RECORDS",
            "Allow up to this many records that were written on the destination to be salvaged and then truncated. A rejected start and --dry-run report the number.");

    public static final Parameter FROM_SCRATCH = Parameter.flag(
            Field.OVERWRITE_LOCAL,
            "Allow partitions that cannot continue from their last common record to be salvaged, emptied and replicated from scratch.");

    public static final Syntax<Start> SYNTAX = Syntax.of(
            Start::of,
            Parameter.TOPICS,
            Parameter.of(
                    Field.EXCLUDE,
                    "PATTERN",
                    "Topic names or RE2 patterns that are never mirrored; takes precedence over --topics."),
            Parameter.flag(
                    Field.OVERWRITE_LOCAL,
                    "Allow a destination log that contains its own records to be emptied and replicated from scratch."),
            Parameter.flag(
                    Field.REPLACE_EMPTY,
                    "Allow a different destination topic of the same name to be deleted and replaced, if it was never written to. Use it for a topic that a consumer auto-created; the consumer can keep running."),
            Parameter.flag(Field.CONFIRM_CUT, "Allow a truncation larger than max.cut.records or max.cut.bytes."),
            CONFIRM_LOSS,
            Parameter.flag(
                    Field.CONFIRM_CONSUMERS,
                    "Allow a truncation although groups with active members consume the partitions on the destination. Those consumers can skip or reread records."),
            Parameter.of(
                    Field.FROM,
                    "TIME",
                    "Where replication starts for topics that do not exist on the destination yet: earliest, latest, or a time such as 2026-12-24T06:00Z; default "
                            + DEFAULT_FROM + ". Older records are not replicated."),
            Parameter.of(
                    Field.ACCEPT,
                    "FINDING",
                    "With WIDER_ACCESS, mirror topics although principals whom the source denies can read them on the destination. The mirror stores this choice."),
            Parameter.NO_WAIT,
            Parameter.TIMEOUT,
            Parameter.DRY_RUN,
            Parameter.ALL);

    private static Start of(Arguments given) {
        return new Start(
                given.mode(),
                given.includes(Field.TOPICS),
                given.patterns(Field.EXCLUDE),
                given.has(Field.OVERWRITE_LOCAL),
                given.has(Field.CONFIRM_CUT),
                given.number(Field.CONFIRM_LOSS).orElse(0L),
                given.parsed(
                        Field.FROM,
                        () -> StartRequestPlan.parseFrom(given.text(Field.FROM).orElse(DEFAULT_FROM), given.nowMs())),
                given.has(Field.REPLACE_EMPTY),
                given.has(Field.CONFIRM_CONSUMERS),
                given.accepted().contains(FindingCode.WIDER_ACCESS.name()));
    }

    @Override
    public Report run(Invocation call, LazyState state, Consent consent) {
        return with(
                call,
                state,
                (run, plan) -> new StartCauses(call, state.get(), plan)
                        .around(() -> mode.dryRun()
                                ? run.preview(plan)
                                        .report("start")
                                        .with(List.of(), run.fromScratch(plan).details())
                                : reminded(call, state, run.start(plan, List.of()))));
    }

    private static ChangeReport reminded(Invocation call, LazyState state, ChangeReport started) {
        return started.with(
                ReadinessReport.afterStart(call.mirror(), call.heartbeats(state.get())).stream()
                        .toList(),
                Map.of());
    }

    /** Opens the state topic, and passes the start to an action that previews it or carries it out. */
    public Report with(Invocation call, LazyState state, BiFunction<StartRun, StartRequestPlan, Report> action) {
        StartRun run = new StartRun(new Change(call, mode, "start", call.mirror(), call.stamp()), state.get());
        return action.apply(
                run,
                new StartRequestPlan(
                        call.mirror(),
                        includes,
                        excludes,
                        overwriteLocal,
                        confirmCut,
                        confirmedLoss,
                        fromMs,
                        run.expiresMs(),
                        replaceEmpty,
                        confirmConsumers,
                        acceptWiderAccess));
    }
}
