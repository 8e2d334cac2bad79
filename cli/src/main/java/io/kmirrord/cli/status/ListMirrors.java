// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.status;

import io.kmirrord.cli.base.operation.Consent;
import io.kmirrord.cli.base.operation.Invocation;
import io.kmirrord.cli.base.request.LazyState;
import io.kmirrord.cli.base.request.Request;
import io.kmirrord.cli.base.request.Syntax;

/** A request for the summary of every mirror. */
public record ListMirrors() implements Request<ListReport> {
    public static final Syntax<ListMirrors> SYNTAX = Syntax.of(given -> new ListMirrors());

    @Override
    public ListReport run(Invocation call, LazyState state, Consent consent) {
        return new MirrorQueries(call).list(state.get());
    }
}
