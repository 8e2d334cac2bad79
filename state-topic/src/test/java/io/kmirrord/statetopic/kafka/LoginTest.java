// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.statetopic.kafka;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Test;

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
}
