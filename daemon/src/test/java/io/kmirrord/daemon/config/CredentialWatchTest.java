// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.config;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.daemon.node.monitoring.http.MonitoringServer;
import io.kmirrord.model.settings.SettingsException;
import io.kmirrord.statetopic.kafka.LiveCredentials;
import io.kmirrord.statetopic.kafka.Login;
import io.kmirrord.testkit.security.TokenAuthority;
import io.kmirrord.testkit.security.TokenServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class CredentialWatchTest {
    private static final String LOGIN =
            "org.apache.kafka.common.security.plain.PlainLoginModule required username=\"%s\" password=\"p\";";

    private final Path dir;
    private final LiveCredentials credentials;
    private final CredentialWatch watch;

    CredentialWatchTest(@TempDir Path dir) throws IOException, SettingsException {
        this.dir = dir;
        ConfigFile file = new ConfigFile(settings(LOGIN.formatted("first"), "SASL_PLAINTEXT"), Map.of());
        Map<String, Object> client = file.read().destination().client();
        credentials = new LiveCredentials(client);
        watch = new CredentialWatch(file, client, credentials);
    }

    private Path replace(String name, String text) throws IOException {
        return Files.move(
                Files.writeString(dir.resolve("next"), text), dir.resolve(name), StandardCopyOption.ATOMIC_MOVE);
    }

    private Path settings(String login, String protocol) throws IOException {
        return replace("main.properties", """
                bootstrap.servers=127.0.0.1:9092
                bridge.socket=%s
                kafka.config.providers=file
                kafka.config.providers.file.class=org.apache.kafka.common.config.provider.FileConfigProvider
                kafka.sasl.mechanism=PLAIN
                kafka.sasl.jaas.config=%s
                kafka.security.protocol=%s
                """.formatted(dir.resolve("socket"), login, protocol));
    }

    @BeforeAll
    static void keepTheBoundsForLaterTests() {
        MonitoringServer.setBounds();
    }

    @Test
    void earlierPropertiesYieldTheChangedCredentials() throws IOException {
        Map<String, Object> earlier = credentials.properties();
        assertThat(watch.reload()).isFalse();
        settings(LOGIN.formatted("second"), "SASL_PLAINTEXT");
        assertThat(List.of(watch.reload(), watch.reload())).containsExactly(true, false);
        assertThat(Login.principal(LiveCredentials.current(earlier))).isEqualTo("User:second");
    }

    @Test
    void theFileOfAConfigProviderIsWatched() throws IOException {
        settings("${file:" + replace("secret", "login=" + LOGIN.formatted("second")) + ":login}", "SASL_PLAINTEXT");
        assertThat(watch.reload()).isTrue();
        replace("secret", "login=" + LOGIN.formatted("third"));
        assertThat(List.of(watch.reload(), watch.reload())).containsExactly(true, false);
    }

    @Test
    void malformedCredentialsOrAnotherProtocolChangeNothing() throws IOException {
        settings("half written", "SASL_PLAINTEXT");
        assertThat(watch.reload()).isFalse();
        settings(LOGIN.formatted("second"), "SASL_SSL");
        assertThat(watch.reload()).isFalse();
        assertThat(Login.principal(credentials.properties())).isEqualTo("User:first");
    }

    @Test
    void credentialsThatChangeWhileTheTokenEndpointIsDownAreRetried() throws IOException {
        String allowed = "org.apache.kafka.sasl.oauthbearer.allowed.urls";
        String oauth = "org.apache.kafka.common.security.oauthbearer.";
        try (TokenServer server = TokenServer.start(TokenAuthority.create(dir.resolve("keys")), "dr", "new")) {
            System.setProperty(allowed, server.url());
            replace("main.properties", """
                    bootstrap.servers=127.0.0.1:9092
                    bridge.socket=%s
                    kafka.security.protocol=SASL_PLAINTEXT
                    kafka.sasl.mechanism=OAUTHBEARER
                    kafka.sasl.jaas.config=%sOAuthBearerLoginModule required clientId="dr" clientSecret="new";
                    kafka.sasl.login.callback.handler.class=%sOAuthBearerLoginCallbackHandler
                    kafka.sasl.login.retry.backoff.max.ms=100
                    kafka.sasl.oauthbearer.token.endpoint.url=%s
                    """.formatted(dir.resolve("socket"), oauth, oauth, server.url()));
            server.status(503);
            assertThat(watch.reload()).isFalse();
            server.status(200);
            assertThat(List.of(watch.reload(), watch.reload())).containsExactly(true, false);
        } finally {
            System.clearProperty(allowed);
        }
    }
}
