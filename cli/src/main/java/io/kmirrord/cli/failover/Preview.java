// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.failover;

import io.kmirrord.cli.base.operation.Consent;
import io.kmirrord.cli.base.operation.Invocation;
import io.kmirrord.cli.base.plan.DesiredStateVerb;
import io.kmirrord.cli.base.report.Report;
import io.kmirrord.cli.base.request.Arguments;
import io.kmirrord.cli.base.request.Field;
import io.kmirrord.cli.base.request.LazyState;
import io.kmirrord.cli.base.request.Parameter;
import io.kmirrord.cli.base.request.Request;
import io.kmirrord.cli.base.request.Syntax;
import io.kmirrord.cli.mirror.ConsistentPlan;
import io.kmirrord.statetopic.TopicPatterns;
import java.util.Optional;
import java.util.Set;

/** A request for the plan of a failover or promotion. */
public record Preview(
        DesiredStateVerb verb, Optional<ConsistentPlan> consistent, TopicPatterns topics, Set<String> accepted)
        implements Request<Report> {
    public static final Syntax<Preview> FAILOVER = Syntax.of(
            given -> of(DesiredStateVerb.FAILOVER, given),
            Parameter.TOPICS,
            Parameter.flag(
                    Field.CONSISTENT,
                    "Preview failover --consistent instead. The exit code is 3 if a topic has no recovery point, or one that needs --confirm-loss."),
            Failover.EXCLUDE,
            Parameter.ALL);
    public static final Syntax<Preview> PROMOTE =
            Syntax.of(given -> of(DesiredStateVerb.PROMOTE, given), Parameter.TOPICS, Parameter.ACCEPT, Parameter.ALL);

    private static Preview of(DesiredStateVerb verb, Arguments given) {
        return new Preview(verb, Failover.consistentPlan(given), given.patterns(Field.TOPICS), given.accepted());
    }

    @Override
    public Report run(Invocation call, LazyState state, Consent consent) {
        return consistent.isPresent()
                ? new ConsistentRun(call, state.get(), consistent.get(), MovePreview.SURVEY_TIMEOUT, false).preview()
                : new MovePreview(call, verb).run(state.get(), topics, accepted);
    }
}
