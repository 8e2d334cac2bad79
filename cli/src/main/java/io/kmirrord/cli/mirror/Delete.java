// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.mirror;

import io.kmirrord.cli.base.operation.ChangeMode;
import io.kmirrord.cli.base.operation.Consent;
import io.kmirrord.cli.base.operation.Invocation;
import io.kmirrord.cli.base.report.Report;
import io.kmirrord.cli.base.request.Arguments;
import io.kmirrord.cli.base.request.LazyState;
import io.kmirrord.cli.base.request.Parameter;
import io.kmirrord.cli.base.request.Request;
import io.kmirrord.cli.base.request.Syntax;

/** A request to delete a stopped mirror. */
public record Delete(ChangeMode mode) implements Request<Report> {

    public static final Syntax<Delete> SYNTAX =
            Syntax.of(Delete::of, Parameter.NO_WAIT, Parameter.TIMEOUT, Parameter.DRY_RUN, Parameter.YES);

    private static Delete of(Arguments given) {
        return new Delete(given.mode());
    }

    @Override
    public Report run(Invocation call, LazyState state, Consent consent) {
        return new MirrorChanges(call, mode).delete(state.get(), consent);
    }
}
