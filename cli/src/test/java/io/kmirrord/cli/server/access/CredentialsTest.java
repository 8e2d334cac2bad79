// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.server.access;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.config.types.Password;
import org.apache.kafka.common.security.JaasContext;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class CredentialsTest {
    private static String basic(String login) {
        return "Basic " + Base64.getEncoder().encodeToString(login.getBytes(StandardCharsets.UTF_8));
    }

    @ParameterizedTest
    @ValueSource(strings = {"a:b", "x\" tokenauth=\"true", "\\", "${file:a:b}", "ü€ /*;*/ .123"})
    void kafkaReadsAnyPasswordLiterally(String password) {
        Map<String, Object> client = Credentials.of(basic("ada:" + password), "sub")
                .replacing(
                        Map.of(
                                "security.protocol",
                                "SASL_SSL",
                                "sasl.client.callback.handler.class",
                                "Own",
                                "ssl.keystore.location",
                                "own.p12"),
                        false);
        String jaas = String.valueOf(client.get("sasl.jaas.config"));

        assertThat(client).containsOnlyKeys("security.protocol", "sasl.mechanism", "sasl.jaas.config");
        assertThat(jaas).doesNotContain("${");
        assertThat(JaasContext.loadClientContext(Map.of("sasl.jaas.config", new Password(jaas)))
                        .configurationEntries()
                        .get(0)
                        .getOptions())
                .isEqualTo(Map.of("username", "ada", "password", password));
    }

    @Test
    void malformedCredentialsAreRejectedWithoutBeingQuoted() {
        assertThat(List.of(
                        "",
                        "Digest secret",
                        "Bearer secret",
                        "Bearer a.secret.c",
                        "Basic secret=",
                        basic("secret"),
                        basic(":secret"),
                        basic("a\0b:secret"),
                        basic("a:secret\n")))
                .allSatisfy(header -> assertThatThrownBy(() -> Credentials.of(header, "sub"))
                        .hasMessageContaining("KM3010")
                        .hasMessageNotContaining("secret")
                        .hasNoCause());
    }

    @Test
    void aListenerThatWouldIgnoreCredentialsIsRejected() {
        assertThatThrownBy(() ->
                        Credentials.of(basic("ada:x"), "sub").replacing(Map.of("security.protocol", "SSL"), false))
                .hasMessageContaining("KM1041");
    }

    @Test
    void aSharedCertificateIsUsedWithoutTheServersCredentials() {
        Map<String, Object> server = Map.of(
                "security.protocol",
                "SASL_SSL",
                "sasl.login.class",
                "Own",
                "ssl.keystore.key",
                "key",
                "ssl.key.password",
                "p");
        assertThat(Credentials.of(basic("ada:x"), "sub").replacing(server, true))
                .containsKeys("ssl.keystore.key", "ssl.key.password")
                .doesNotContainKey("sasl.login.class");
    }
}
