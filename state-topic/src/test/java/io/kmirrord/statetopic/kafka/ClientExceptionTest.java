// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.statetopic.kafka;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.kmirrord.statetopic.StateTopicConfig;
import io.kmirrord.statetopic.StateTopicException;
import io.kmirrord.statetopic.kafka.ClientException.Kind;
import io.kmirrord.testkit.fault.ClosedPort;
import io.kmirrord.testkit.process.Poll;
import io.kmirrord.testkit.security.TokenAuthority;
import io.kmirrord.testkit.security.TokenServer;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import org.apache.kafka.clients.NetworkClient;
import org.apache.kafka.common.errors.SaslAuthenticationException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Kafka's own OAuth login handler against a token endpoint on loopback. No client connects to a broker. */
final class ClientExceptionTest {
    private static final String ALLOWED = "org.apache.kafka.sasl.oauthbearer.allowed.urls";
    private static final String URL = "sasl.oauthbearer.token.endpoint.url";
    private static final String MODULE =
            "org.apache.kafka.common.security.oauthbearer.OAuthBearerLoginModule required ";

    private final TokenServer server;
    private final Map<String, Object> client = new HashMap<>(Map.of(
            "bootstrap.servers", "127.0.0.1:9092",
            "security.protocol", "SASL_PLAINTEXT",
            "sasl.mechanism", "OAUTHBEARER",
            "sasl.login.callback.handler.class", TokenRequests.HANDLER,
            "sasl.login.retry.backoff.max.ms", "100",
            "sasl.jaas.config", MODULE + "clientId=\"dr\" clientSecret=\"hunter2\";"));

    ClientExceptionTest(@TempDir Path dir) {
        server = TokenServer.start(TokenAuthority.create(dir.resolve("keys.json")), "dr", "hunter2");
        use(server.url());
    }

    private void use(String url) {
        client.put(URL, url);
        System.setProperty(ALLOWED, url);
    }

    @AfterEach
    void stop() {
        System.clearProperty(ALLOWED);
        server.close();
    }

    private ClientException failure() {
        ClientException failure = catchThrowableOfType(ClientException.class, () -> RoutedClients.network(client));
        assertThat(failure.getMessage() + failure.remedy("")).doesNotContain("\n", "hunter2");
        return failure;
    }

    @ParameterizedTest
    @CsvSource({"503, UNAVAILABLE, UNREACHABLE", "429, UNAVAILABLE, UNREACHABLE", "401, REJECTED, LOGIN_REFUSED"})
    void theStatusOfTheTokenEndpointDecidesWhoIsAtFault(int status, Kind kind, StateTopicException.Reason reason) {
        use(server.url() + "?key=hunter2");
        server.status(status);
        ClientException failure = failure();
        assertThat(failure.kind()).isEqualTo(kind);
        StateTopicException problem = Problems.of(failure, "opening", StateTopicConfig.of(client));
        assertThat(problem.reason()).isEqualTo(reason);
        assertThat(problem)
                .hasMessageStartingWith(
                        "opening: cannot get a token from " + server.url() + "?...: HTTP status " + status)
                .hasMessageNotContaining("brokers");
    }

    @Test
    void aTokenEndpointThatIsDownIsUnavailable() throws IOException {
        try (ClosedPort closed = new ClosedPort()) {
            use("http://127.0.0.1:" + closed.port() + "/token");
            assertThat(failure().kind()).isEqualTo(Kind.UNAVAILABLE);
        }
    }

    @Test
    void aForbiddenUrlComesWithTheOptionThatAllowsIt() {
        System.setProperty(ALLOWED, "https://login.example.com/token");
        assertThat(failure().remedy(""))
                .contains("-D" + ALLOWED + "=https://login.example.com/token," + server.url() + " in");
        assertThat(server.issued()).isZero();
    }

    @Test
    void aWrongSettingIsNamedWithoutItsSecrets() {
        client.put("sasl.jaas.config", MODULE + "clientSecret= \"\" hunter2;");
        assertThat(failure()).hasMessageStartingWith("sasl.jaas.config is not of the form");
        client.put("sasl.login.callback.handler.class", "com.example.Handler");
        assertThat(failure()).hasMessageContaining("Class com.example.Handler could not be found");
        client.put(
                "sasl.login.callback.handler.class",
                "io.strimzi.kafka.oauth.client.JaasClientOauthLoginCallbackHandler");
        assertThat(failure().remedy("")).contains(TokenRequests.HANDLER, URL);
    }

    @Test
    void aTokenThatExpiresDuringAnOutageIsNotReportedAsWrongCredentials() {
        server.lifetime(Duration.ofSeconds(3));
        SaslAuthenticationException rejected = new SaslAuthenticationException("{\"status\":\"invalid_token\"}");
        try (NetworkClient network = RoutedClients.network(client)) {
            assertThat(network.active()).isTrue();
            assertThat(Problems.of(rejected, "reading", StateTopicConfig.of(client))
                            .reason())
                    .isEqualTo(StateTopicException.Reason.LOGIN_REFUSED);
            server.status(503);
            assertThat(Poll.until(
                            Duration.ofSeconds(60),
                            () -> TokenRequests.failure(client).isPresent()))
                    .isTrue();
            assertThat(Problems.of(rejected, "reading", StateTopicConfig.of(client)))
                    .hasMessageContainingAll("HTTP status 503", "the credentials were not rejected");
        }
        server.status(200);
        RoutedClients.network(client).close();
        assertThat(TokenRequests.failure(client)).isEmpty();
    }
}
