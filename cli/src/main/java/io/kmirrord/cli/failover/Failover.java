// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.failover;

import io.kmirrord.cli.base.io.CliError;
import io.kmirrord.cli.base.operation.ChangeMode;
import io.kmirrord.cli.base.operation.Consent;
import io.kmirrord.cli.base.operation.Invocation;
import io.kmirrord.cli.base.operation.Snapshot;
import io.kmirrord.cli.base.plan.DesiredStateVerb;
import io.kmirrord.cli.base.plan.OffsetGapPlan;
import io.kmirrord.cli.base.report.Report;
import io.kmirrord.cli.base.request.Arguments;
import io.kmirrord.cli.base.request.Field;
import io.kmirrord.cli.base.request.LazyState;
import io.kmirrord.cli.base.request.Parameter;
import io.kmirrord.cli.base.request.Request;
import io.kmirrord.cli.base.request.Syntax;
import io.kmirrord.cli.mirror.ConsistentPlan;
import io.kmirrord.cli.mirror.SetSelection;
import java.util.Optional;
import java.util.function.Predicate;

/** A request for a failover or drill, which decides for each set of topics unless it has a consistent plan. */
public record Failover(StateChange stop, Optional<ConsistentPlan> consistent) implements Request<Report> {
    static final Parameter EXCLUDE = Parameter.of(
            Field.EXCLUDE,
            "PATTERN",
            "With --consistent: topic names or RE2 patterns that stay mirrored; takes precedence over --topics.");

    public static final Syntax<Failover> SYNTAX = StateChange.STOP.extend(
            Failover::of,
            Parameter.flag(
                    Field.CONSISTENT,
                    "All sets of topics or none: if a selected topic has no recovery point, nothing is changed and the exit code is 3."
                            + " Cannot be used with --degraded or --no-wait."),
            Parameter.flag(
                    Field.DRILL,
                    "Record the failover as a drill: the applications stay on the source, failback is rejected, and end-drill"
                            + " truncates the test records and resumes mirroring."),
            EXCLUDE);

    private static Failover of(Arguments given) {
        // No partition opens before all are truncated, and only a command that waits learns of a rejection.
        given.requireNotBoth(Field.CONSISTENT, Field.NO_WAIT);
        given.requireNotBoth(Field.CONSISTENT, Field.DEGRADED);
        if (given.accepted().contains(SetSelection.TORN)) {
            given.reject(SetSelection.TORN, Field.CONSISTENT);
        }
        Optional<ConsistentPlan> consistent = consistentPlan(given);
        StateChange stop =
                StateChange.of(given.has(Field.DRILL) ? DesiredStateVerb.DRILL : DesiredStateVerb.FAILOVER, given);
        return new Failover(stop, consistent.map(plan -> plan.with(stop.gap())));
    }

    static Optional<ConsistentPlan> consistentPlan(Arguments given) {
        if (!given.has(Field.CONSISTENT)) {
            // The failover would ignore the option, and open topics that the operator meant to keep.
            if (given.has(Field.EXCLUDE)) {
                throw given.requires(
                        Field.EXCLUDE,
                        Field.CONSISTENT,
                        CliError.CONTRADICTION.withRemedy(
                                "add --consistent, or remove --exclude and select the topics with --topics",
                                Field.EXCLUDE.flag,
                                "a failover without --consistent"));
            }
            return Optional.empty();
        }
        return Optional.of(new ConsistentPlan(
                given.mirror(),
                given.patterns(Field.TOPICS),
                given.patterns(Field.EXCLUDE),
                StateChange.confirmedLoss(given),
                OffsetGapPlan.BY_SETTING));
    }

    private Consent admit(Invocation call, LazyState state, Consent consent) {
        if (stop.verb() != DesiredStateVerb.FAILOVER || stop.mode().dryRun()) {
            return consent;
        }
        Predicate<String> selected = Snapshot.wanted(stop.topics())
                .and(topic -> consistent
                        .filter(plan -> plan.excludes().matches(topic))
                        .isEmpty());
        return new SourceGuard(call, state.get(), stop.choices().accepted()).admit(selected, consent);
    }

    @Override
    public Report run(Invocation call, LazyState state, Consent given) {
        Consent consent = admit(call, state, given);
        if (consistent.isEmpty()) {
            return stop.run(call, state, consent);
        }
        ChangeMode mode = stop.mode();
        ConsistentRun run = new ConsistentRun(
                call, state.get(), consistent.get(), mode.timeout(), stop.verb() == DesiredStateVerb.DRILL);
        return mode.dryRun() ? run.preview() : run.carryOut(mode, consent);
    }
}
