// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.request;

import io.kmirrord.cli.operation.Consent;
import io.kmirrord.cli.operation.Invocation;
import io.kmirrord.cli.report.HistoryReport;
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
