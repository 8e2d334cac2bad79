// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.request;

import io.kmirrord.cli.operation.ChangeMode;
import io.kmirrord.cli.operation.Consent;
import io.kmirrord.cli.operation.Invocation;
import io.kmirrord.cli.operation.mirror.MirrorChanges;
import io.kmirrord.cli.report.Report;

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
