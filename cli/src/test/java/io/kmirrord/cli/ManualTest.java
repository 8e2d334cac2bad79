// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.testkit.junit.Golden;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ManualTest {
    @TempDir
    Path dir;

    @Test
    void everyCommandHasAPageAndIsCompleted() throws Exception {
        Manual.main(new String[] {dir.toString()});
        assertThat(Arrays.asList(dir.resolve("man").toFile().list()))
                .contains(
                        "mirrorctl.1", "mirrorctl-failover.1", "mirrorctl-plan-failover.1", "mirrorctl-salvage-list.1")
                .doesNotContain("mirrorctl-help.1");
        Golden.check("man-failover.txt", Files.readString(dir.resolve("man/mirrorctl-failover.1")));
        assertThat(Files.readString(dir.resolve("completion/mirrorctl")))
                .contains("failover", "--degraded", "on.long.pause", "migrate-mm2", "--state-topic");
        assertThat(Files.readString(dir.resolve("man/mirrorctl.1")))
                .contains(".B failover", ".B pause", ".B \\-\\-state\\-topic");
    }
}
