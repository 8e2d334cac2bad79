// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.base.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.cli.base.io.CliError;
import io.kmirrord.cli.base.io.CliException;
import io.kmirrord.statetopic.StateTopicConfig;
import io.kmirrord.statetopic.StateTopicException;
import io.kmirrord.statetopic.StateTopicException.Reason;
import io.kmirrord.statetopic.kafka.Problems;
import javax.net.ssl.SSLHandshakeException;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.errors.SaslAuthenticationException;
import org.apache.kafka.common.errors.SslAuthenticationException;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.common.errors.UnsupportedSaslMechanismException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

final class ClientErrorsTest {
    @ParameterizedTest
    @EnumSource(Reason.class)
    void everyStateTopicFailureHasAnErrorCodeAndKeepsItsMessage(Reason reason) {
        var failure = ClientErrors.of(new StateTopicException(reason, "what is the matter"));
        assertThat(failure).isInstanceOf(CliException.class).hasMessageContaining("what is the matter");
    }

    @ParameterizedTest
    @CsvSource({
        "NOT_FOUND, STATE_TOPIC_MISSING",
        "FOREIGN_FORMAT, FOREIGN_FORMAT",
        "NOT_AUTHORIZED, NOT_AUTHORIZED",
        "UNREACHABLE, UNREACHABLE",
        "TIMEOUT, OUT_OF_TIME",
        "NOT_EMPTY, IMPORT_REFUSED"
    })
    void eachReasonMapsToTheErrorOfItsKind(Reason reason, CliError error) {
        assertThat(errorOf(new StateTopicException(reason, ""))).isEqualTo(error);
    }

    @Test
    void clientErrorsAreDistinguished() {
        assertThat(errorOf(new TopicAuthorizationException("no"))).isEqualTo(CliError.NOT_AUTHORIZED);
        assertThat(errorOf(new SaslAuthenticationException("no"))).isEqualTo(CliError.LOGIN_REFUSED);
        assertThat(errorOf(new TimeoutException("no"))).isEqualTo(CliError.UNREACHABLE);
        assertThat(errorOf(new ConfigException("no"))).isEqualTo(CliError.BAD_CLIENT_CONFIG);
        assertThat(errorOf(new StateTopicException(Reason.UNREACHABLE, "", new ConfigException("no"))))
                .isEqualTo(CliError.BAD_CLIENT_CONFIG);
        assertThat(ClientErrors.of(new ArithmeticException("a bug"))).isInstanceOf(IllegalStateException.class);
    }

    @Test
    void aConnectionRateLimitIsNotARejectedPassword() {
        SaslAuthenticationException limit = new SaslAuthenticationException("[4c1f]: Too many connects");
        assertThat(errorOf(limit)).isEqualTo(CliError.UNREACHABLE);
        StateTopicException reading = Problems.of(limit, "reading", StateTopicConfig.of("a:1"));
        assertThat(reading.reason()).isEqualTo(Reason.UNREACHABLE);
        assertThat(errorOf(reading)).isEqualTo(CliError.UNREACHABLE);
    }

    @Test
    void anAuthenticationFailureNamesTheSetting() {
        assertThat(remedyOf(new SaslAuthenticationException("invalid credentials")))
                .contains("sasl.jaas.config");
        assertThat(remedyOf(new SaslAuthenticationException("{\"status\":\"invalid_token\"}")))
                .contains("token endpoint")
                .doesNotContain("password");
        assertThat(remedyOf(new UnsupportedSaslMechanismException("no"))).contains("sasl.mechanism");
        assertThat(remedyOf(new SslAuthenticationException(
                        "SSL handshake failed",
                        new SSLHandshakeException("unable to find valid certification path to requested target"))))
                .contains("ssl.truststore.location");
        assertThat(remedyOf(new SslAuthenticationException(
                        "SSL handshake failed",
                        new SSLHandshakeException("No subject alternative names matching IP address 10.0.0.1 found"))))
                .contains("host name that their certificates contain");
        assertThat(remedyOf(new SslAuthenticationException(
                        "SSL handshake failed", new SSLHandshakeException("No appropriate protocol"))))
                .contains("ssl.enabled.protocols");
        assertThat(remedyOf(new StateTopicException(Reason.LOGIN_REFUSED, "a:1 speaks TLS")))
                .contains("security.protocol");
    }

    private static String remedyOf(Throwable cause) {
        return ((CliException) ClientErrors.of(cause)).remedy();
    }

    private static CliError errorOf(Throwable cause) {
        return java.util.Objects.requireNonNull(((CliException) ClientErrors.of(cause)).error());
    }
}
