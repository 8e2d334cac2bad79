// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.request;

import io.kmirrord.cli.operation.ChangeMode;
import io.kmirrord.cli.operation.Consent;
import io.kmirrord.cli.operation.Invocation;
import io.kmirrord.cli.operation.mirror.SyncRun;
import io.kmirrord.cli.report.Report;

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
