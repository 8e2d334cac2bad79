// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.check;

import io.kmirrord.cli.base.cluster.Destination;
import io.kmirrord.cli.base.operation.Consent;
import io.kmirrord.cli.base.operation.Invocation;
import io.kmirrord.cli.base.report.Report;
import io.kmirrord.cli.base.request.Arguments;
import io.kmirrord.cli.base.request.Field;
import io.kmirrord.cli.base.request.LazyState;
import io.kmirrord.cli.base.request.Parameter;
import io.kmirrord.cli.base.request.Request;
import io.kmirrord.cli.base.request.Syntax;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/** A request to test the source and the readiness for a disaster. */
public record Check(Duration timeout, boolean strict) implements Request<Report> {

    public static final Syntax<Check> SYNTAX = Syntax.of(
            Check::of,
            Parameter.of(
                    Field.TIMEOUT,
                    "DURATION",
                    "How long to wait for the daemons, such as 30s or 5m; default " + Parameter.DEFAULT_TIMEOUT + "."),
            Parameter.flag(Field.STRICT, "Also exit with 7 if an item of the readiness report is open or unknown."),
            Parameter.flag(Field.ALL, "List every result, topic and step.").commandLineOnly());

    private static Check of(Arguments given) {
        return new Check(given.mode().timeout(), given.has(Field.STRICT));
    }

    @Override
    public Report run(Invocation call, LazyState state, Consent consent) {
        // The mirror's definition is unknown to a caller that cannot read the state topic.
        CheckPlan unknown = new CheckPlan(call.mirror(), Map.of(), List.of(), List.of());
        Destination destination = PermissionCheck.of(call, unknown, List.of()).explaining(state::get);
        return new CheckRun(call, destination, timeout).run(strict);
    }
}
