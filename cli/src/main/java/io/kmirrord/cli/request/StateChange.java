// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.request;

import io.kmirrord.cli.operation.ChangeMode;
import io.kmirrord.cli.operation.Consent;
import io.kmirrord.cli.operation.Invocation;
import io.kmirrord.cli.operation.failover.DesiredStateRun;
import io.kmirrord.cli.plan.DesiredStateVerb;
import io.kmirrord.cli.plan.OffsetGapPlan;
import io.kmirrord.cli.report.Report;
import io.kmirrord.statetopic.TopicPatterns;

/** A request to pause, resume, recover or stop topics. A plain failover is a stop. */
public record StateChange(
        DesiredStateVerb verb, ChangeMode mode, TopicPatterns topics, boolean degraded, OffsetGapPlan gap)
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
                given.parsed(Field.OFFSET_GAP, () -> OffsetGapPlan.parse(given.text(Field.OFFSET_GAP))));
    }

    @Override
    public Report run(Invocation call, LazyState state, Consent consent) {
        return new DesiredStateRun(call, verb, topics, mode, !degraded, gap).carryOut(state.get(), consent);
    }
}
