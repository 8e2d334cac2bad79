// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.request;

import io.kmirrord.cli.operation.Consent;
import io.kmirrord.cli.operation.Invocation;
import io.kmirrord.cli.operation.mirror.MirrorQueries;
import io.kmirrord.cli.report.DescribeReport;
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
