// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.verb;

import io.kmirrord.cli.plan.Patterns;
import io.kmirrord.cli.request.Parameter;
import io.kmirrord.statetopic.TopicPatterns;
import java.util.List;
import picocli.CommandLine.Option;

/** Options that select topics. Filled by the parser. */
final class TopicOptions {
    @Option(names = "--topics", paramLabel = "PATTERN", split = ",", description = Parameter.TOPICS_HELP)
    private List<String> topics = List.of();

    TopicPatterns patterns() {
        return Patterns.parse(topics);
    }
}
