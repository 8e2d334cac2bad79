// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.request;

import io.kmirrord.cli.operation.Consent;
import io.kmirrord.cli.operation.Invocation;
import io.kmirrord.cli.operation.mirror.MirrorQueries;
import io.kmirrord.cli.report.LagReport;
import io.kmirrord.statetopic.TopicPatterns;

/** A request for the replication lag. */
public record Lag(TopicPatterns topics) implements Request<LagReport> {

    public static final Syntax<Lag> SYNTAX = Syntax.of(Lag::of, Parameter.TOPICS);

    private static Lag of(Arguments given) {
        return new Lag(given.patterns(Field.TOPICS));
    }

    @Override
    public LagReport run(Invocation call, LazyState state, Consent consent) {
        return new MirrorQueries(call).lag(state.get(), topics);
    }
}
