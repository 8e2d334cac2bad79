// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.node.monitoring.systemd;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class SandboxTest {
    private static final Map<String, String> IN_UNIT = Map.of("STATE_DIRECTORY", "/var/lib/kmirrord/main");
    private static final Path DIR = Path.of("/usr/no-such-disk/salvage");

    @Test
    void aDirectoryThatCanBeCreatedIsFine() {
        assertThat(new Sandbox(IN_UNIT, Path.of("/usr")::equals).problem("salvage.dir", DIR))
                .isEmpty();
    }

    @Test
    void aReadOnlyDirectoryIsReportedWithTheRemedyThatApplies() {
        assertThat(new Sandbox(IN_UNIT, path -> false)
                        .problem("salvage.dir", DIR)
                        .orElseThrow())
                .contains("salvage.dir " + DIR + " is not writable", "ReadWritePaths=" + DIR);
        assertThat(new Sandbox(Map.of(), path -> false)
                        .problem("salvage.dir", DIR)
                        .orElseThrow())
                .doesNotContain("ReadWritePaths");
    }

    @Test
    void aPrivateTemporaryDirectoryIsReportedAlthoughItIsWritable() {
        Path temporary = Path.of("/var/tmp/salvage");
        assertThat(new Sandbox(IN_UNIT, path -> true)
                        .problem("salvage.dir", temporary)
                        .orElseThrow())
                .contains("PrivateTmp=yes");
        assertThat(new Sandbox(Map.of(), path -> true).problem("salvage.dir", temporary))
                .isEmpty();
    }
}
