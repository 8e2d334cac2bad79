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
import java.util.Optional;

/** A request for the health of one mirror, or of all. */
public record Describe(Optional<String> mirror, TopicPatterns topics, boolean onlyFailed)
        implements Request<DescribeReport> {

    public static final Syntax<Describe> SYNTAX = Syntax.of(
            Describe::of,
            Parameter.TOPICS,
            Parameter.flag(Field.ALL, "Also list healthy partitions and daemons, and do not shorten lists.")
                    .commandLineOnly(),
            Parameter.flag(Field.FAILED, "List only FAILED partitions and deleted topics.")
                    .commandLineOnly());

    private static Describe of(Arguments given) {
        return new Describe(given.namedMirror(), given.patterns(Field.TOPICS), given.has(Field.FAILED));
    }

    @Override
    public DescribeReport run(Invocation call, LazyState state, Consent consent) {
        return new MirrorQueries(call).describe(state.get(), mirror, topics, onlyFailed);
    }
}
