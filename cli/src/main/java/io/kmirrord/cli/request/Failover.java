// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.request;

import io.kmirrord.cli.io.CliError;
import io.kmirrord.cli.io.CliException;
import io.kmirrord.cli.io.ExitCode;
import io.kmirrord.cli.operation.ChangeMode;
import io.kmirrord.cli.operation.Consent;
import io.kmirrord.cli.operation.Invocation;
import io.kmirrord.cli.operation.failover.ConsistentRun;
import io.kmirrord.cli.plan.ConsistentPlan;
import io.kmirrord.cli.plan.DesiredStateVerb;
import io.kmirrord.cli.report.Report;
import io.kmirrord.statemachine.settings.Commands;
import io.kmirrord.statemachine.view.DaemonRequest;
import java.util.List;
import java.util.Optional;

/** A request for a failover or drill, which is a plain stop unless it has a consistent plan. */
public record Failover(StateChange stop, Optional<ConsistentPlan> consistent) implements Request<Report> {
    static final Parameter EXCLUDE = Parameter.of(
            Field.EXCLUDE,
            "PATTERN",
            "With --consistent: topic names or RE2 patterns that stay mirrored; takes precedence over --topics.");

    public static final Syntax<Failover> SYNTAX = StateChange.STOP.extend(
            Failover::of,
            Parameter.flag(
                    Field.CONSISTENT,
                    "Salvage and truncate the topics to a point at which every transaction is whole or absent, and set the group"
                            + " offsets to match. If a selected topic has no such point, nothing is changed and the exit code is 3. Needs"
                            + " consistent.failover=true. Cannot be used with --degraded, --no-wait or --confirm."),
            Parameter.flag(
                    Field.DRILL,
                    "Record the failover as a drill: the applications stay on the source, failback is rejected, and end-drill"
                            + " truncates the test records and resumes mirroring."),
            EXCLUDE,
            Parameter.of(
                    Field.CONFIRM_LOSS,
                    "OFFSETS",
                    "With --consistent: accept an old recovery point, if its plan truncates at most this many offsets. What is replicated after the plan is salvaged and truncated too."));

    private static Failover of(Arguments given) {
        // No partition opens before all are truncated, and only a command that waits learns of a rejection.
        given.requireNotBoth(Field.CONSISTENT, Field.NO_WAIT);
        given.requireNotBoth(Field.CONSISTENT, Field.DEGRADED);
        Optional<ConsistentPlan> consistent = consistentPlan(given);
        StateChange stop =
                StateChange.of(given.has(Field.DRILL) ? DesiredStateVerb.DRILL : DesiredStateVerb.FAILOVER, given);
        return new Failover(stop, consistent.map(plan -> plan.with(stop.gap())));
    }

    static Optional<ConsistentPlan> consistentPlan(Arguments given) {
        if (!given.has(Field.CONSISTENT)) {
            // A plain failover would ignore these options, and open topics that the operator meant to keep.
            for (Field field : List.of(Field.EXCLUDE, Field.CONFIRM_LOSS)) {
                if (given.has(field)) {
                    throw given.requires(
                            field,
                            Field.CONSISTENT,
                            CliError.CONTRADICTION.withRemedy(
                                    "add --consistent, or remove " + field.flag
                                            + ". A plain failover selects topics with --topics",
                                    field.flag,
                                    "a plain failover"));
                }
            }
            return Optional.empty();
        }
        Optional<Long> loss = given.number(Field.CONFIRM_LOSS);
        if (loss.isPresent() && loss.get() < 0) {
            throw new CliException(
                    ExitCode.USAGE,
                    "Invalid value " + loss.get() + " for " + given.name(Field.CONFIRM_LOSS)
                            + ". Accepted: 0 or more. Run `mirrorctl plan failover " + given.mirror()
                            + Commands.topics(given.list(Field.TOPICS))
                            + " --consistent` for the number.");
        }
        return Optional.of(new ConsistentPlan(
                given.mirror(),
                given.patterns(Field.TOPICS),
                given.patterns(Field.EXCLUDE),
                loss.orElse(DaemonRequest.ScopedFailover.UNCONFIRMED)));
    }

    @Override
    public Report run(Invocation call, LazyState state, Consent consent) {
        if (consistent.isEmpty()) {
            return stop.run(call, state, consent);
        }
        ChangeMode mode = stop.mode();
        ConsistentRun run = new ConsistentRun(
                call, state.get(), consistent.get(), mode.timeout(), stop.verb() == DesiredStateVerb.DRILL);
        return mode.dryRun() ? run.preview() : run.carryOut(mode, consent);
    }
}
