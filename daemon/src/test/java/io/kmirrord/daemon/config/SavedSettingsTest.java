// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kmirrord.model.settings.SettingsException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The settings file of a daemon as editors save it. */
final class SavedSettingsTest {
    @TempDir
    Path dir;

    @ParameterizedTest
    @CsvSource({"UTF-8, true", "UTF-8, false", "ISO-8859-1, false"})
    void encodingCaseAndListenerPrefixDoNotMatter(String charset, boolean mark) throws Exception {
        String text = (mark ? "\uFEFF" : "")
                + "bootstrap.servers=PLAINTEXT://a:1, INTERNAL://[::1]:2 \r\n# Zürich\r\nsources.unlisted.allowed=True\r\n"
                + "bridge.socket=/tmp/b.sock";
        Path file = Files.writeString(dir.resolve("kmirrord.properties"), text, Charset.forName(charset));
        DaemonConfig config = DaemonConfig.read(file, Map.of());
        assertThat(config.destination().client()).containsEntry("bootstrap.servers", "a:1,[::1]:2");
        assertThat(config.sources().unlistedAllowed()).isTrue();
    }

    @Test
    void aTlsListenerNeedsTls() throws SettingsException {
        assertThatThrownBy(() -> DaemonConfig.of(Map.of("bootstrap.servers", "SSL://a:1")))
                .hasMessageContaining("kafka.security.protocol is PLAINTEXT");
        assertThat(DaemonConfig.of(Map.of(
                                "bootstrap.servers",
                                "SSL://a:1",
                                "kafka.security.protocol",
                                "ssl",
                                "bridge.socket",
                                "/tmp/b.sock"))
                        .destination()
                        .client())
                .containsEntry("bootstrap.servers", "a:1");
    }

    @Test
    void anEndlessFileNamesTheLimit() {
        assertThatThrownBy(() -> DaemonConfig.read(Path.of("/dev/zero"), Map.of()))
                .isInstanceOf(SettingsException.class)
                .hasMessageContaining("limit of 4 MiB");
    }
}
