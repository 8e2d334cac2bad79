// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.source.token;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import io.kmirrord.daemon.node.monitoring.http.MonitoringServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import javax.security.auth.callback.Callback;
import javax.security.auth.login.AppConfigurationEntry;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.security.oauthbearer.OAuthBearerTokenCallback;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Client credentials against a token endpoint on loopback. */
final class EndpointTokensTest {
    private static final String RAW = "my:app:a+b%c";
    private static final String ENCODED = "my%3Aapp:a%2Bb%25c";

    private final List<String> received = new CopyOnWriteArrayList<>();
    private volatile String accepted = "";
    private volatile String body = "";
    private HttpServer server;

    @BeforeAll
    static void keepTheBoundsForLaterTests() {
        MonitoringServer.setBounds();
    }

    @BeforeEach
    void start() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/token", exchange -> {
            try (exchange) {
                body = new String(exchange.getRequestBody().readAllBytes(), UTF_8);
                String header = exchange.getRequestHeaders().getFirst("Authorization");
                String credentials = new String(Base64.getDecoder().decode(header.substring("Basic ".length())), UTF_8);
                received.add(credentials);
                boolean known = credentials.equals(accepted);
                exchange.sendResponseHeaders(known ? 200 : 401, 0);
                exchange.getResponseBody()
                        .write((known ? "{\"access_token\": \"abc\"}" : "{\"error\": \"invalid_client\"}")
                                .getBytes(UTF_8));
            }
        });
        server.createContext("/empty", exchange -> {
            try (exchange) {
                exchange.getRequestBody().readAllBytes();
                exchange.sendResponseHeaders(200, 0);
                exchange.getResponseBody().write("{}".getBytes(UTF_8));
            }
        });
        server.start();
    }

    @AfterEach
    void stop() {
        server.stop(0);
    }

    private EndpointTokens tokens(String path, Map<String, String> more) {
        Map<String, String> options = new HashMap<>(Map.of("clientId", "my:app", "clientSecret", "a+b%c"));
        options.putAll(more);
        String url = "http://127.0.0.1:" + server.getAddress().getPort() + path;
        EndpointTokens tokens = new EndpointTokens();
        tokens.configure(
                new ConfigDef().withClientSaslSupport().parse(Map.of("sasl.oauthbearer.token.endpoint.url", url)),
                "OAUTHBEARER",
                List.of(new AppConfigurationEntry(
                        "unused", AppConfigurationEntry.LoginModuleControlFlag.REQUIRED, options)));
        return tokens;
    }

    private static OAuthBearerTokenCallback login(EndpointTokens tokens) throws Exception {
        OAuthBearerTokenCallback callback = new OAuthBearerTokenCallback();
        tokens.handle(new Callback[] {callback});
        return callback;
    }

    @Test
    void aServerThatDecodesGetsEncodedCredentialsFromThenOn() throws Exception {
        accepted = ENCODED;
        EndpointTokens tokens = tokens("/token", Map.of());
        assertThat(login(tokens).token().value()).isEqualTo("abc");
        assertThat(login(tokens).token().value()).isEqualTo("abc");
        assertThat(received).containsExactly(RAW, ENCODED, ENCODED);
    }

    @Test
    void aServerThatDoesNotDecodeGetsOneRequest() throws Exception {
        accepted = RAW;
        assertThat(login(tokens("/token", Map.of())).token().value()).isEqualTo("abc");
        assertThat(received).containsExactly(RAW);
    }

    @Test
    void aWrongSecretIsSentOncePerForm() throws Exception {
        assertThat(login(tokens("/token", Map.of(EndpointTokens.ENCODED_OPTION, "true")))
                        .token())
                .isNull();
        assertThat(login(tokens("/token", Map.of(EndpointTokens.ENCODED_OPTION, "false")))
                        .token())
                .isNull();
        assertThat(login(tokens("/token", Map.of("clientId", "app", "clientSecret", "plain")))
                        .token())
                .isNull();
        assertThat(received).containsExactly(ENCODED, RAW, "app:plain");
    }

    @Test
    void errorsOmitTheQuery() throws Exception {
        for (String path : List.of("/token", "/empty")) {
            assertThat(login(tokens(path + "?key=hunter2", Map.of())).errorDescription())
                    .contains(path + "?...")
                    .doesNotContain("hunter2");
        }
    }

    @Test
    void anAudienceIsAParameterOfTheRequest() throws Exception {
        accepted = RAW;
        login(tokens("/token", Map.of(EndpointTokens.AUDIENCE_OPTION, "urn:kafka&west")));
        assertThat(body).isEqualTo("grant_type=client_credentials&audience=urn%3Akafka%26west");
    }
}
