// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.protocol.security;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kmirrord.protocol.ChannelSecurity.Exchange;
import io.kmirrord.protocol.ChannelSecurity.Session;
import io.kmirrord.protocol.Endpoint;
import io.kmirrord.protocol.ErrorCategory;
import io.kmirrord.protocol.Peer;
import io.kmirrord.protocol.WireException;
import io.kmirrord.testkit.process.Poll;
import io.kmirrord.testkit.security.CertificateAuthority;
import java.io.IOException;
import java.net.ConnectException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.kafka.common.message.SaslAuthenticateRequestData;
import org.apache.kafka.common.message.SaslAuthenticateResponseData;
import org.apache.kafka.common.message.SaslHandshakeRequestData;
import org.apache.kafka.common.message.SaslHandshakeResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.security.oauthbearer.OAuthBearerLoginModule;
import org.apache.kafka.common.security.oauthbearer.OAuthBearerToken;
import org.apache.kafka.common.security.oauthbearer.internals.OAuthBearerRefreshingLogin;
import org.apache.kafka.common.security.oauthbearer.internals.secured.BasicOAuthBearerToken;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests settings, and authentication against misbehaving brokers. */
final class KafkaSecurityTest {

    private static final Endpoint ADDRESS = new Endpoint("broker", 9092);
    private static final Peer PEER = new Peer(3, ADDRESS, ADDRESS);
    private static final String LOGIN = "org.apache.kafka.common.security.scram.ScramLoginModule required"
            + " username=\"mirror\" password=\"kept secret\";";

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "security.protocol=TLS|security.protocol TLS; accepted: PLAINTEXT, SSL, SASL_PLAINTEXT, SASL_SSL",
                "security.protocol=SASL_SSL,sasl.mechanism=PLAIN|sasl.jaas.config",
                "security.protocol=SSL,ssl.truststore.location=/no/such/file,ssl.truststore.type=PEM|/no/such/file",
                "security.protocol=SSL,ssl.keystore.location=/no/such/file|key store password is not specified",
                "security.protocol=SSL,ssl.enabled.protocols=TLSv1.9|TLSv1.9",
                "security.protocol=SSL,ssl.enabled.protocols=TLSv1.1|that this Java has not disabled",
                "security.protocol=SSL,ssl.enabled.protocols=TLSv1.3,ssl.cipher.suites=TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256|ssl.cipher.suites",
                "security.protocol=SSL,ssl.engine.factory.class=java.lang.Object|ssl.engine.factory.class",
            })
    void aWrongSettingIsNamed(String settings, String named) {
        Map<String, Object> properties = new HashMap<>();
        for (String setting : settings.split(",", -1)) {
            properties.put(setting.split("=", 2)[0], setting.split("=", 2)[1]);
        }
        assertThatThrownBy(() -> KafkaSecurity.of(properties))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining(named);
    }

    @Test
    void aWrongStorePasswordIsNamedButNotShown(@TempDir Path dir) {
        Path store = CertificateAuthority.create(dir).trustStore();
        assertThatThrownBy(() -> KafkaSecurity.of(Map.of(
                        "security.protocol", "SSL",
                        "ssl.truststore.type", "PKCS12",
                        "ssl.truststore.location", store.toString(),
                        "ssl.truststore.password", "kept secret")))
                .hasMessageContaining(store.toString())
                .hasMessageContaining("password was incorrect")
                .hasMessageNotContaining("kept secret");
    }

    @Test
    void toStringContainsNoSecret() {
        try (KafkaSecurity security = scram()) {
            assertThat(security).hasToString("SASL_PLAINTEXT SCRAM-SHA-256");
        }
    }

    private static KafkaSecurity scram() {
        return KafkaSecurity.of(Map.of(
                "security.protocol", "SASL_PLAINTEXT", "sasl.mechanism", "SCRAM-SHA-256", "sasl.jaas.config", LOGIN));
    }

    /** A broker that accepts every mechanism, and responds to tokens with the given function. */
    private static Exchange broker(Function<String, SaslAuthenticateResponseData> answer) {
        return request -> request instanceof SaslHandshakeRequestData
                ? CompletableFuture.completedFuture(new SaslHandshakeResponseData())
                : CompletableFuture.completedFuture(answer.apply(
                        new String(((SaslAuthenticateRequestData) request).authBytes(), StandardCharsets.UTF_8)));
    }

    private static SaslAuthenticateResponseData token(String text) {
        return new SaslAuthenticateResponseData().setAuthBytes(text.getBytes(StandardCharsets.UTF_8));
    }

    private static WireException refused(Exchange exchange) throws Exception {
        try (KafkaSecurity security = scram()) {
            CompletionStage<Session> login = security.authenticate(exchange, PEER);
            Session session = login.toCompletableFuture().get(20, TimeUnit.SECONDS);
            throw new AssertionError("accepted: " + session);
        } catch (ExecutionException e) {
            if (e.getCause() instanceof WireException wire) {
                return wire;
            }
            throw e;
        }
    }

    @Test
    @Timeout(30)
    void aBrokerCannotMakeUsComputeForHours() throws Exception {
        WireException error = refused(broker(first -> {
            String nonce = first.substring(first.indexOf("r=") + 2);
            return token("r=" + nonce + "x,s=c2FsdA==,i=2147483647");
        }));
        assertThat(error.category()).isEqualTo(ErrorCategory.UNAUTHENTICATED);
        assertThat(error)
                .hasMessageContaining("authentication of mirror with SCRAM-SHA-256 to broker 3 at broker:9092 failed")
                .hasMessageContaining("requests 2147483647 SCRAM iterations; accepted: at most 16384");
    }

    @Test
    void aBrokerThatDoesNotKnowThePasswordCannotCompleteAuthentication() throws Exception {
        assertThat(refused(broker(first -> token(""))).category()).isEqualTo(ErrorCategory.UNAUTHENTICATED);
        WireException forged = refused(broker(sent -> sent.startsWith("n,")
                ? token("r=" + sent.substring(sent.indexOf("r=") + 2) + "x,s=c2FsdA==,i=4096")
                : token("v=Zm9yZ2Vk")));
        assertThat(forged).hasMessageContaining("Invalid server signature");
    }

    @Test
    void anOversizedChallengeFailsOnlyTheAuthentication() throws Exception {
        assertThat(refused(broker(first -> token("r=" + "x".repeat(1 << 20)))).category())
                .isEqualTo(ErrorCategory.UNAUTHENTICATED);
    }

    @ParameterizedTest
    @CsvSource({"Too many connects, RETRY", "Access denied, UNAUTHENTICATED"})
    void throttlingByMskIsNotAWrongPassword(String reason, ErrorCategory category) throws Exception {
        Exchange msk = broker(first -> new SaslAuthenticateResponseData()
                .setErrorCode(Errors.SASL_AUTHENTICATION_FAILED.code())
                .setErrorMessage("[c4c1210b-9221-40ac-9fde-03daf7b747dc]: " + reason));
        assertThat(refused(msk).category()).isEqualTo(category);
        try (KafkaSecurity security = scram()) {
            assertThat(security.backoff().login(PEER, () -> security.authenticate(msk, PEER)))
                    .failsWithin(Duration.ofSeconds(20));
            assertThat(security.backoff().refusal(PEER) == null).isEqualTo(category == ErrorCategory.RETRY);
        }
    }

    @Test
    void aTransientErrorIsNotAnAuthenticationFailure() throws Exception {
        WireException error = refused(
                broker(first -> new SaslAuthenticateResponseData().setErrorCode(Errors.REQUEST_TIMED_OUT.code())));
        assertThat(error.category()).isEqualTo(ErrorCategory.RETRY);
    }

    @Test
    void aStepThatTakesTooLongIsInterrupted() {
        CompletableFuture<Boolean> interrupted = new CompletableFuture<>();
        try (BlockingSteps steps = new BlockingSteps(Duration.ofMillis(50))) {
            CompletableFuture<Object> step = steps.run("the login for somebody", () -> {
                try {
                    return new CompletableFuture<>().get();
                } catch (InterruptedException e) {
                    interrupted.complete(true);
                    throw e;
                }
            });
            assertThat(step)
                    .failsWithin(Duration.ofSeconds(20))
                    .withThrowableThat()
                    .withMessageContaining("the login for somebody took longer than");
            assertThat(interrupted).succeedsWithin(Duration.ofSeconds(20));
        }
    }

    /** kafka-clients load classes by their names: one that is missing is an Error. */
    @Test
    void aMissingClassInAStepIsReported() {
        try (BlockingSteps steps = new BlockingSteps(Duration.ofMinutes(10))) {
            assertThat(steps.run("the login", () -> {
                        throw new NoClassDefFoundError("org/example/Missing");
                    }))
                    .failsWithin(Duration.ofSeconds(20))
                    .withThrowableThat()
                    .withMessageContaining("org/example/Missing");
        }
    }

    /** Issues one token for a second, and is unreachable afterwards. */
    public static final class OneToken extends TokenLogin {
        private boolean issued;

        @Override
        protected OAuthBearerToken token() throws IOException {
            if (issued) {
                throw new ConnectException("Connection refused");
            }
            issued = true;
            return new BasicOAuthBearerToken("abc", Set.of(), System.currentTimeMillis() + 1_000, "mirror", null);
        }
    }

    @Test
    void aTokenThatExpiresDuringAnOutageOfItsIssuerIsNotSent() {
        assertThat(expiredToken()).message().containsAnyOf("Connection refused", "no new token");
    }

    @Test
    @SuppressWarnings("LockOnNonEnclosingClassLiteral") // Kafka holds this lock during each refresh.
    void aTokenWhoseRefreshWaitsForThatOfAnotherLoginIsNotSent() {
        synchronized (OAuthBearerRefreshingLogin.class) {
            assertThat(expiredToken()).hasMessageContaining("no new token");
        }
    }

    private static Throwable expiredToken() {
        Exchange accepting = broker(sent -> token(""));
        try (KafkaSecurity security = KafkaSecurity.of(Map.of(
                "security.protocol",
                "SASL_PLAINTEXT",
                "sasl.mechanism",
                "OAUTHBEARER",
                "sasl.login.callback.handler.class",
                OneToken.class.getName(),
                "sasl.jaas.config",
                OAuthBearerLoginModule.class.getName() + " required;"))) {
            Supplier<Optional<Throwable>> attempt = () -> security.authenticate(accepting, PEER)
                    .handle((session, error) -> Optional.ofNullable(error).map(Throwable::getCause))
                    .toCompletableFuture()
                    .join();
            assertThat(attempt.get()).isEmpty();
            Throwable failure = Poll.some(Duration.ofSeconds(30), attempt).orElseThrow();
            assertThat(failure)
                    .hasMessageStartingWith("the token has expired")
                    .isInstanceOfSatisfying(
                            WireException.class, e -> assertThat(e.category()).isEqualTo(ErrorCategory.RETRY));
            return failure;
        }
    }
}
