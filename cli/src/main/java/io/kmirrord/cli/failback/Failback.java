// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.failback;

import io.kmirrord.cli.base.operation.ChangeMode;
import io.kmirrord.cli.base.operation.Consent;
import io.kmirrord.cli.base.operation.Invocation;
import io.kmirrord.cli.base.report.Report;
import io.kmirrord.cli.base.request.Arguments;
import io.kmirrord.cli.base.request.Field;
import io.kmirrord.cli.base.request.LazyState;
import io.kmirrord.cli.base.request.Parameter;
import io.kmirrord.cli.base.request.Request;
import io.kmirrord.cli.base.request.Syntax;
import io.kmirrord.cli.start.Start;
import io.kmirrord.statetopic.TopicPatterns;
import java.util.Optional;
import java.util.Set;

/** A request to make the returned cluster a mirror. Its plan is a dry run. */
public record Failback(
        ChangeMode mode,
        TopicPatterns topics,
        Optional<String> peer,
        Optional<String> source,
        FailbackPlan.Consent confirmed,
        Set<String> accepted,
        boolean confirmConsumers)
        implements Request<Report> {
    private static final Syntax<Failback> SHARED = Syntax.of(
            given -> of(given, ChangeMode.dryRun(ChangeMode.DEFAULT.timeout())),
            Parameter.of(
                    Field.PEER,
                    "NAME",
                    "The other named cluster; default the one with the name of the mirror's source profile, or else with its source's id."),
            Parameter.of(
                    Field.SOURCE,
                    "PROFILE",
                    "For a new reverse mirror, the source profile of the active cluster on the returned cluster's hosts; default the active cluster's name."),
            Parameter.of(
                    Field.ACTIVE,
                    "NAME",
                    "The named cluster that the applications use. Required unless only that cluster was written after the failover, and no group consumes the topics on the other one."),
            Start.FROM_SCRATCH,
            Parameter.ACCEPT,
            Parameter.TOPICS,
            Parameter.ALL);

    public static final Syntax<Failback> PLAN = SHARED.extend(SHARED.reader(), Start.CONFIRM_LOSS);

    public static final Syntax<Failback> SYNTAX = SHARED.extend(
            given -> of(given, given.mode()),
            Parameter.of(
                    Field.CONFIRM_LOSS,
                    "RECORDS",
                    "Allow the returned cluster's unreplicated records to be salvaged and then truncated. Must be exactly the number that plan failback reports."),
            Parameter.flag(
                    Field.CONFIRM_CONSUMERS,
                    "Allow a truncation although groups with active members consume the partitions on the returned cluster."),
            Parameter.NO_WAIT,
            Parameter.TIMEOUT,
            Parameter.DRY_RUN,
            Parameter.YES);

    private static Failback of(Arguments given, ChangeMode mode) {
        return new Failback(
                mode,
                given.patterns(Field.TOPICS),
                given.text(Field.PEER),
                given.text(Field.SOURCE),
                new FailbackPlan.Consent(
                        given.number(Field.CONFIRM_LOSS).orElse(0L),
                        given.text(Field.ACTIVE),
                        given.has(Field.OVERWRITE_LOCAL)),
                given.accepted(),
                given.has(Field.CONFIRM_CONSUMERS));
    }

    @Override
    public Report run(Invocation call, LazyState state, Consent consent) {
        try (ClusterPair pair = new ClusterPair(call, peer)) {
            return new FailbackRun(call, pair, mode, accepted, confirmConsumers)
                    .carryOut(pair.failback(topics, source), confirmed, consent);
        }
    }
}
