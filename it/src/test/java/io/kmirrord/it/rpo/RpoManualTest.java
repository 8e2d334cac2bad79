// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.rpo;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

/** The steps of the manual whose omission closes a source. */
final class RpoManualTest {
    private static String page(String name) throws IOException {
        return Files.readString(Path.of("..", name));
    }

    @Test
    void anUninstallReleasesTheLimitsFirst() throws IOException {
        assertThat(page("docs/start/install.md"))
                .containsSubsequence("release all RPO limits", "this cluster enforces", "east stop west");
    }

    @Test
    void onlyASourceWithoutTheBridgeCanBeUpgradedAtAnyTime() throws IOException {
        assertThat(page("docs/runbooks/upgrade.md").lines().filter(line -> line.contains("at any time")))
                .isNotEmpty()
                .allMatch(line -> line.contains("without the bridge"));
    }

    @Test
    void theSecurityPagesSayWhoCanConfirm() throws IOException {
        assertThat(page("SECURITY.md")).containsPattern("confirmations for RPO limits.*client listeners");
        assertThat(page("docs/deploy/security.md")).containsPattern("confirm .* on any listener, without an ACL");
    }
}
