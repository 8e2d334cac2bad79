// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.bridge.agent;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.bridge.kafka.ops.OperationSettings;
import io.kmirrord.bridge.server.ServerConfig;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** The bridge accepts the agent option in the Dockerfile of the Kafka image. */
final class ImageSettingsTest {
    private static final Path DOCKER = Path.of("..", "..", "docker");

    @Test
    void theBridgeServesTheUserOfTheDaemonImageOnTheSharedVolume() throws IOException {
        String option = find("kafka/Dockerfile", "-javaagent:[^=]+=(\\S+)");
        ServerConfig config =
                ServerConfig.parse(AgentSettings.read(option, "4L6g3nShT-eMCtK--X86sw", 1), OperationSettings.KEYS);
        assertThat(OperationSettings.fencesRequired(AgentSettings.read(option))).isTrue();
        assertThat(config.socketPath()).isEqualTo(Path.of(find("kafka/Dockerfile", "VOLUME (\\S+)"), "bridge.sock"));
        assertThat(config.allowedUsers()).containsExactly(find("kmirrord/Dockerfile", "USER (\\d+)"));
    }

    private static String find(String file, String pattern) throws IOException {
        Matcher found = Pattern.compile(pattern).matcher(Files.readString(DOCKER.resolve(file)));
        assertThat(found.find()).as("%s in %s", pattern, file).isTrue();
        return found.group(1);
    }
}
