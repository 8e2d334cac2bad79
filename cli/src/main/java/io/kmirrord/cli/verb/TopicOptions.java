// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.verb;

import io.kmirrord.cli.plan.Patterns;
import io.kmirrord.statetopic.TopicPatterns;
import java.util.List;
import picocli.CommandLine.Option;

/** Options that select topics. Filled by the parser. */
final class TopicOptions {
    @Option(
            names = "--topics",
            paramLabel = "PATTERN",
            split = ",",
            description =
                    "Comma-separated topic names or RE2 patterns (matching the whole name); default all topics of the mirror.")
    private List<String> topics = List.of();

    TopicPatterns patterns() {
        return Patterns.parse(topics);
    }
}
