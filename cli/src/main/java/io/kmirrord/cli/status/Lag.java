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
