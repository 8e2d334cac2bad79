// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.bridge.agent;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.bridge.kafka.ops.OperationSettings;
import io.kmirrord.bridge.server.ServerConfig;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** The manual lists the bridge's keys with their actual defaults. */
final class SettingsPageTest {
    private static final Path PAGE = Path.of("../../docs/reference/settings.md");
    private static final Pattern ROW = Pattern.compile("(?m)^\\| `([a-z.]+)` \\| (?:`([^`]+)`)?");

    @Test
    void theBridgeKnowsTheKeysOfItsTable() throws IOException {
        String page = Files.readString(PAGE);
        Matcher row = ROW.matcher(page.substring(page.indexOf("## Storage bridge"), page.indexOf("## Source profile")));
        Set<String> listed = new HashSet<>();
        Map<String, String> written = new HashMap<>();
        while (row.find()) {
            listed.add(row.group(1));
            if (row.group(2) != null) {
                written.put(row.group(1), row.group(2));
            }
        }
        Set<String> known = new HashSet<>(ServerConfig.KEYS);
        known.addAll(OperationSettings.KEYS);
        assertThat(listed).containsExactlyInAnyOrderElementsOf(known);
        assertThat(ServerConfig.parse(written, OperationSettings.KEYS))
                .isEqualTo(ServerConfig.parse(Map.of(), Set.of()));
        assertThat(OperationSettings.of(written)).isEqualTo(OperationSettings.DEFAULT);
    }
}
