// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.promote;

import io.kmirrord.cli.base.operation.ChangeMode;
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
import io.kmirrord.model.view.DaemonRequest;
import java.time.Duration;
import java.util.Set;

/** A request to make topics writable once they have no replication lag. */
public record Promote(ChangeMode mode, PromotePlan plan, Set<String> accepted) implements Request<Report> {
    private static final Duration QUIET_PERIOD = Duration.ofSeconds(DaemonRequest.PromotionCheck.DEFAULT_QUIET_SECONDS);

    public static final Syntax<Promote> SYNTAX = Syntax.of(
            Promote::of,
            Parameter.TOPICS,
            Parameter.of(
                    Field.QUIET_PERIOD,
                    "DURATION",
                    "How long the source must receive no writes before the stop; default " + QUIET_PERIOD.toSeconds()
                            + "s. Choose more than the longest pause of any producer. It is added to --timeout."),
            Parameter.flag(
                    Field.CONFIRM_CONSUMERS,
                    "Proceed although a group runs on both clusters, and so keeps its own offsets on the destination."),
            Parameter.NO_WAIT.hidden(),
            Parameter.TIMEOUT,
            Parameter.DRY_RUN,
            Parameter.YES,
            Parameter.ACCEPT,
            Parameter.ALL);

    private static Promote of(Arguments given) {
        given.reject(DesiredStateVerb.PROMOTE.toString(), Field.NO_WAIT);
        return new Promote(
                given.mode(),
                new PromotePlan(
                        given.mirror(),
                        given.patterns(Field.TOPICS),
                        given.duration(Field.QUIET_PERIOD, QUIET_PERIOD),
                        given.has(Field.CONFIRM_CONSUMERS)),
                given.accepted());
    }

    @Override
    public Report run(Invocation call, LazyState state, Consent consent) {
        return new PromoteRun(call, mode).carryOut(state.get(), plan, accepted, consent);
    }
}
