// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.statetopic.kafka;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class LoginTest {
    private static final String MODULE = "org.apache.kafka.common.security.scram.ScramLoginModule required ";

    @Test
    void thePrincipalIsDerivedFromTheAuthenticationSettings() {
        assertThat(Login.principal(Map.of())).isEqualTo("User:ANONYMOUS");
        assertThat(Login.principal(Map.of(
                        "security.protocol",
                        "SASL_SSL",
                        "sasl.jaas.config",
                        MODULE + "password=\"username=eve\" username=\"alice\";")))
                .isEqualTo("User:alice");
        assertThat(Login.principal(Map.of(
                        "security.protocol",
                        "sasl_plaintext",
                        "sasl.jaas.config",
                        MODULE + "username=bob password=x;")))
                .isEqualTo("User:bob");
        assertThat(Login.principal(Map.of("security.protocol", "SSL", "ssl.keystore.location", "/etc/k.p12")))
                .isEqualTo("the subject of the certificate in /etc/k.p12");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            password='a username=eve' username='alice'     | User:alice
            useKeyTab=true principal="dr/host@EXAMPLE.COM" | User:dr
            clientId="dr" clientSecret="x"                 | the principal of OAuth client dr
            oauth.client.id="dr" oauth.client.secret="x"   | the principal of OAuth client dr
            username="token-id" password=x tokenauth=true  | the user of sasl.jaas.config
            """)
    void onlyANameThatAnAclWouldHaveIsPrintedAsAPrincipal(String options, String expected) {
        assertThat(Login.principal(Map.of("security.protocol", "SASL_SSL", "sasl.jaas.config", MODULE + options + ";")))
                .isEqualTo(expected);
    }
}
