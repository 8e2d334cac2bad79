// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.request;

import io.kmirrord.cli.operation.Consent;
import io.kmirrord.cli.operation.Invocation;
import io.kmirrord.cli.operation.mirror.MirrorQueries;
import io.kmirrord.cli.report.ListReport;

/** A request for the summary of every mirror. */
public record ListMirrors() implements Request<ListReport> {
    public static final Syntax<ListMirrors> SYNTAX = Syntax.of(given -> new ListMirrors());

    @Override
    public ListReport run(Invocation call, LazyState state, Consent consent) {
        return new MirrorQueries(call).list(state.get());
    }
}
