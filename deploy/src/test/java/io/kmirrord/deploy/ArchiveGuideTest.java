// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.deploy;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.daemon.config.DaemonConfig;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** The settings in the guide for the archives are valid, and do not rely on the Debian package's directories. */
final class ArchiveGuideTest {
    @Test
    void theDaemonAcceptsTheSettings() throws Exception {
        String guide = Files.readString(Path.of("..", "docs", "start", "install.md"));
        Map<String, String> settings = guide.substring(guide.indexOf("```ini"))
                .lines()
                .skip(1)
                .takeWhile(line -> !line.contains("```"))
                .map(line -> line.strip().split("=", 2))
                .collect(Collectors.toMap(pair -> pair[0], pair -> pair[1]));

        DaemonConfig config = DaemonConfig.of(settings);
        assertThat(List.of(
                        config.destination().dataDir(),
                        config.destination().salvageDir(),
                        config.sources().dir()))
                .allSatisfy(dir -> assertThat(dir).startsWithRaw(Path.of("/opt/kmirrord")));
        assertThat(Path.of("etc", "bridge.properties"))
                .content()
                .contains("socket.path=" + settings.get("bridge.socket") + "\n");
    }
}
