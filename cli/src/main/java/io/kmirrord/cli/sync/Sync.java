// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.sync;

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

/** A request to run discovery and every sync immediately. */
public record Sync(ChangeMode mode) implements Request<Report> {

    public static final Syntax<Sync> SYNTAX =
            Syntax.of(Sync::of, Parameter.NO_WAIT.hidden(), Parameter.TIMEOUT, Parameter.DRY_RUN.hidden());

    private static Sync of(Arguments given) {
        given.reject("sync", Field.NO_WAIT);
        given.reject("sync", Field.DRY_RUN);
        return new Sync(given.mode());
    }

    @Override
    public Report run(Invocation call, LazyState state, Consent consent) {
        return new SyncRun(call, mode).run(state.get());
    }
}
