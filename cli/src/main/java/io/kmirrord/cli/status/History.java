// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.status;

import io.kmirrord.cli.base.operation.Consent;
import io.kmirrord.cli.base.operation.Invocation;
import io.kmirrord.cli.base.request.Arguments;
import io.kmirrord.cli.base.request.Field;
import io.kmirrord.cli.base.request.LazyState;
import io.kmirrord.cli.base.request.Parameter;
import io.kmirrord.cli.base.request.Request;
import io.kmirrord.cli.base.request.Syntax;
import java.util.Optional;

/** A request for the last operations of one mirror, or of all. */
public record History(Optional<String> mirror, long last) implements Request<HistoryReport> {
    private static final long DEFAULT_LAST = 20;

    public static final Syntax<History> SYNTAX = Syntax.of(
            History::of,
            Parameter.of(Field.LAST, "NUMBER", "Number of operations to show; default " + DEFAULT_LAST + "."));

    private static History of(Arguments given) {
        return new History(
                given.namedMirror(), Math.max(0, given.number(Field.LAST).orElse(DEFAULT_LAST)));
    }

    @Override
    public HistoryReport run(Invocation call, LazyState state, Consent consent) {
        return state.get().readToEnd(view -> HistoryReport.of(view, mirror, last));
    }
}
