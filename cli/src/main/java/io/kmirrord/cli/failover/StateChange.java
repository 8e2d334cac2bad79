// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.failover;

import io.kmirrord.cli.base.io.CliError;
import io.kmirrord.cli.base.io.CliException;
import io.kmirrord.cli.base.io.ExitCode;
import io.kmirrord.cli.base.operation.ChangeMode;
import io.kmirrord.cli.base.operation.Consent;
import io.kmirrord.cli.base.operation.Invocation;
import io.kmirrord.cli.base.plan.DesiredStateVerb;
import io.kmirrord.cli.base.plan.OffsetGapPlan;
import io.kmirrord.cli.base.report.Report;
import io.kmirrord.cli.base.request.Arguments;
import io.kmirrord.cli.base.request.Field;
import io.kmirrord.cli.base.request.LazyState;
import io.kmirrord.cli.base.request.Parameter;
import io.kmirrord.cli.base.request.Request;
import io.kmirrord.cli.base.request.Syntax;
import io.kmirrord.cli.mirror.SetSelection;
import io.kmirrord.model.settings.Commands;
import io.kmirrord.model.view.DaemonRequest;
import io.kmirrord.statetopic.TopicPatterns;
import java.util.Optional;

/** A request to pause, resume, recover or stop topics. A failover is a stop. */
public record StateChange(
        DesiredStateVerb verb,
        ChangeMode mode,
        TopicPatterns topics,
        boolean degraded,
        OffsetGapPlan gap,
        SetChoices choices)
        implements Request<Report> {
    public static final Syntax<StateChange> PAUSE = syntax(DesiredStateVerb.PAUSE);
    public static final Syntax<StateChange> RESUME = syntax(DesiredStateVerb.RESUME);
    public static final Syntax<StateChange> RECOVER = syntax(DesiredStateVerb.RECOVER);
    public static final Syntax<StateChange> STOP = PAUSE.extend(
            given -> of(DesiredStateVerb.STOP, given),
            Parameter.flag(Field.DEGRADED, "List partitions without a leader instead of waiting for them."),
            Parameter.of(
                    Field.OFFSET_GAP,
                    "OFFSETS",
                    "Leave this many offsets unused in each partition, so that applications with offsets stored outside Kafka skip no new record: 1000 to 2000000000, or 0 for none. Default: the mirror's failover.offset.gap, or else derived from each topic's rate."),
            Parameter.of(
                    Field.CONFIRM_LOSS,
                    "OFFSETS",
                    "Accept an old recovery point, if its plan truncates at most this many offsets. What is replicated after the plan is salvaged and truncated too."),
            Parameter.of(
                    Field.ACCEPT,
                    "RISK",
                    "TORN_TRANSACTIONS opens the topics as they are, without a recovery point, and ends a rewind that is stuck. SOURCE_RUNNING lets a failover proceed although its source responds."),
            Parameter.YES);

    private static Syntax<StateChange> syntax(DesiredStateVerb verb) {
        return Syntax.of(
                given -> of(verb, given),
                Parameter.TOPICS,
                Parameter.NO_WAIT,
                Parameter.TIMEOUT,
                Parameter.DRY_RUN,
                Parameter.ALL);
    }

    static StateChange of(DesiredStateVerb verb, Arguments given) {
        return new StateChange(
                verb,
                given.mode(),
                given.patterns(Field.TOPICS),
                given.has(Field.DEGRADED),
                given.parsed(Field.OFFSET_GAP, () -> OffsetGapPlan.parse(given.text(Field.OFFSET_GAP))),
                new SetChoices(given.accepted(), confirmedLoss(given)));
    }

    static long confirmedLoss(Arguments given) {
        Optional<Long> loss = given.number(Field.CONFIRM_LOSS);
        if (loss.isPresent() && loss.get() < 0) {
            throw new CliException(
                    ExitCode.USAGE,
                    "Invalid value " + loss.get() + " for " + given.name(Field.CONFIRM_LOSS)
                            + ". Accepted: 0 or more. Run `mirrorctl plan failover " + given.mirror()
                            + Commands.topics(given.list(Field.TOPICS))
                            + (given.has(Field.CONSISTENT) ? " --consistent" : "")
                            + "` for the number.");
        }
        if (loss.isPresent() && given.accepted().contains(SetSelection.TORN)) {
            throw CliError.CONTRADICTION.with(SetSelection.TORN, given.name(Field.CONFIRM_LOSS));
        }
        return loss.orElse(DaemonRequest.ScopedFailover.UNCONFIRMED);
    }

    @Override
    public Report run(Invocation call, LazyState state, Consent consent) {
        return new DesiredStateRun(call, verb, topics, mode, !degraded, gap, choices).carryOut(state.get(), consent);
    }
}
