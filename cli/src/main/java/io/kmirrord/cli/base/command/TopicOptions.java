// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.base.command;

import io.kmirrord.cli.base.plan.Patterns;
import io.kmirrord.cli.base.request.Parameter;
import io.kmirrord.statetopic.TopicPatterns;
import java.util.List;
import picocli.CommandLine.Option;

/** Options that select topics. Filled by the parser. */
public final class TopicOptions {
    @Option(names = "--topics", paramLabel = "PATTERN", split = ",", description = Parameter.TOPICS_HELP)
    private List<String> topics = List.of();

    public TopicPatterns patterns() {
        return Patterns.parse(topics);
    }
}
