// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.deploy;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The GitHub workflows. */
final class WorkflowsTest {
    @Test
    void actionlintAcceptsEveryWorkflow() throws IOException, InterruptedException {
        Tool.assumeThere("actionlint");
        try (Stream<Path> files = Files.list(Path.of("..", ".github", "workflows"))) {
            List<String> command = Stream.concat(Stream.of("actionlint"), files.map(Path::toString))
                    .toList();
            assertThat(command).hasSizeGreaterThan(1);
            assertThat(Tool.run(Map.of(), command)).isEqualTo(new Tool(0, ""));
        }
    }
}
