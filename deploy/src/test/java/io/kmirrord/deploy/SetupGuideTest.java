// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.deploy;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Keeps docs/start/setup.md short; {@link SetupGuideIT} executes it. */
final class SetupGuideTest {
    @Test
    void thePageIsShortAndNeedsAtMostTenCommands() throws IOException {
        String page = Files.readString(Path.of("..", "docs", "start", "setup.md"));
        assertThat(page.split("\\s+", -1)).hasSizeLessThanOrEqualTo(1500);
        assertThat(page).doesNotContain("kafka-acls", "```properties");
        assertThat(Stream.of(page.split("\n## ", -1))
                        .filter(section ->
                                !section.matches("(?s)\\d\\. (Install the packages|Restart each node|Run a drill)\n.*"))
                        .flatMap(String::lines)
                        .filter(line -> line.startsWith("$ ")))
                .hasSizeBetween(1, 10);
    }
}
