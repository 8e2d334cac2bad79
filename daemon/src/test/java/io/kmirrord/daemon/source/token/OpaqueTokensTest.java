// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.source.token;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import io.kmirrord.daemon.node.monitoring.http.MonitoringServer;
import io.kmirrord.protocol.security.TokenLogin;
import io.kmirrord.testkit.security.CertificateAuthority;
import io.kmirrord.testkit.security.TokenAuthority;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.security.auth.login.AppConfigurationEntry;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.security.oauthbearer.OAuthBearerToken;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class OpaqueTokensTest {
    @TempDir
    Path dir;

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {"access_token": "abc", "expires_in": 30}       | 30
            {"access_token": "x.y.z", "expires_in": "3600"} | 3600
            {"access_token": "abcd.abcd.abcd"}              | 600
            {"access_token": "e30.eyJleHAiOiJ4In0.c2ln"}    | 600
            {"id_token": "a+b/c==", "expires_in": -1}       | 600
            {"access_token": "abc", "expires_in": 1e30}     | 2147483647
            """)
    void theResponseGivesTheLifetime(String response, long seconds) throws IOException {
        assertThat(EndpointTokens.parse(response, 7).lifetimeMs()).isEqualTo(7 + seconds * 1_000);
    }

    @BeforeAll
    static void keepTheBoundsForLaterTests() {
        MonitoringServer.setBounds();
    }

    @Test
    void aJwtKeepsItsOwnLifetimeAndSubject() throws IOException {
        String jwt = TokenAuthority.create(dir.resolve("keys")).token("mirror", Duration.ofHours(1));
        OAuthBearerToken token = EndpointTokens.parse("{\"access_token\": \"" + jwt + "\", \"expires_in\": 1}", 0);
        assertThat(token.lifetimeMs()).isGreaterThan(System.currentTimeMillis());
        assertThat(token.principalName()).isEqualTo("mirror");
    }

    @ParameterizedTest
    @ValueSource(strings = {"hunter2", "{\"token\": \"hunter2\"}", "[]"})
    void aResponseWithoutATokenIsNotQuoted(String response) {
        assertThatThrownBy(() -> EndpointTokens.parse(response, 0))
                .hasNoCause()
                .hasMessageContaining("check that the URL is a token endpoint")
                .hasMessageNotContaining("hunter2");
    }

    @Test
    void aFileIsReadAtEveryUseAndAnInvalidOneIsSkipped() throws IOException {
        Path file = Files.writeString(dir.resolve("my token"), "\uFEFFfirst\r\n");
        FileTokens tokens = new FileTokens();
        configure(tokens, file.toUri().toString(), Map.of());
        OAuthBearerToken token = tokens.token();
        assertThat(token.value()).isEqualTo("first");
        Files.writeString(file, "second");
        assertThat(token.value()).isEqualTo("second");
        for (String invalid : List.of("", "Bearer hunter2", "hunter2\nhunter2")) {
            Files.writeString(file, invalid);
            assertThat(token.value()).isEqualTo("second");
            assertThatThrownBy(tokens::token)
                    .hasMessageContaining("accepted: one token")
                    .hasMessageNotContaining("hunter2");
        }
    }

    @Test
    void anHttpsEndpointIsVerifiedWithTheGivenAuthority() throws Exception {
        CertificateAuthority authority = CertificateAuthority.create(dir.resolve("ca"));
        char[] password = CertificateAuthority.PASSWORD.toCharArray();
        KeyManagerFactory keys = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
        keys.init(
                KeyStore.getInstance(
                        authority.issue("login", "ip:127.0.0.1").keyStore().toFile(), password),
                password);
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(keys.getKeyManagers(), null, null);
        HttpsServer server = HttpsServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.setHttpsConfigurator(new HttpsConfigurator(context));
        server.createContext("/", exchange -> {
            try (exchange) {
                exchange.getRequestBody().readAllBytes();
                exchange.sendResponseHeaders(200, 0);
                exchange.getResponseBody().write("{\"access_token\": \"abc\"}".getBytes(StandardCharsets.UTF_8));
            }
        });
        server.start();
        try {
            EndpointTokens tokens = new EndpointTokens();
            configure(
                    tokens,
                    "https://127.0.0.1:" + server.getAddress().getPort(),
                    Map.of(
                            "clientId",
                            "mirror",
                            "clientSecret",
                            "s3cret",
                            "ssl.truststore.type",
                            "PEM",
                            "ssl.truststore.location",
                            authority.trustPem().toString()));
            assertThat(tokens.token().value()).isEqualTo("abc");
        } finally {
            server.stop(0);
        }
    }

    private static void configure(TokenLogin login, String url, Map<String, String> options) {
        login.configure(
                new ConfigDef().withClientSaslSupport().parse(Map.of("sasl.oauthbearer.token.endpoint.url", url)),
                "OAUTHBEARER",
                List.of(new AppConfigurationEntry(
                        "unused", AppConfigurationEntry.LoginModuleControlFlag.REQUIRED, options)));
    }
}
