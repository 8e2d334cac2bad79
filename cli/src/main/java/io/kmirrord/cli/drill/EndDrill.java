// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.drill;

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

/** A request to remove the test records of a drill and resume mirroring. */
public record EndDrill(ChangeMode mode, TopicPatterns topics, boolean confirmConsumers, boolean overwriteLocal)
        implements Request<Report> {

    public static final Syntax<EndDrill> SYNTAX = Syntax.of(
            EndDrill::of,
            Parameter.TOPICS,
            Parameter.flag(
                    Field.CONFIRM_CONSUMERS,
                    "Allow the truncation although groups with active members consume the partitions on the destination. Those consumers can skip or reread records."),
            Start.FROM_SCRATCH,
            Parameter.NO_WAIT.hidden(),
            Parameter.TIMEOUT,
            Parameter.DRY_RUN,
            Parameter.YES,
            Parameter.ALL);

    private static EndDrill of(Arguments given) {
        given.reject(EndDrillRun.VERB, Field.NO_WAIT);
        return new EndDrill(
                given.mode(),
                given.patterns(Field.TOPICS),
                given.has(Field.CONFIRM_CONSUMERS),
                given.has(Field.OVERWRITE_LOCAL));
    }

    @Override
    public Report run(Invocation call, LazyState state, Consent consent) {
        return new EndDrillRun(call, mode, topics, confirmConsumers, overwriteLocal).carryOut(state.get(), consent);
    }
}
