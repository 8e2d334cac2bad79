// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.protocol.security;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kmirrord.testkit.security.CertificateAuthority;
import io.kmirrord.testkit.security.IssuedCertificate;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ClientCertificateTest {
    @TempDir
    static Path dir;

    private static IssuedCertificate valid;
    /** Expired since yesterday; its authority is valid for years. */
    private static IssuedCertificate expired;

    @BeforeAll
    static void issue() {
        CertificateAuthority authority = CertificateAuthority.create(dir);
        valid = authority.issue("valid");
        expired = authority.issueExpired("expired");
    }

    private static Map<String, Object> pem(IssuedCertificate certificate) {
        return new HashMap<>(Map.of(
                "security.protocol", "SSL",
                "ssl.keystore.type", "PEM",
                "ssl.keystore.location", certificate.pem().toString()));
    }

    private static void requireEnd(Map<String, ?> client, Path file, Duration fromNow) {
        ClientCertificate certificate = ClientCertificate.of(client).orElseThrow();
        assertThat(certificate.file()).isEqualTo(file.toString());
        assertThat(Duration.between(Instant.now(), certificate.expires()))
                .isBetween(fromNow.minusHours(1), fromNow.plusHours(1));
    }

    @Test
    void theEarliestExpiryInTheChainIsUsed() {
        requireEnd(pem(expired), expired.pem(), Duration.ofDays(-1));
        requireEnd(pem(valid), valid.pem(), Duration.ofDays(3650));
    }

    @Test
    void aStoreIsReadWithItsPasswordWhichMayBeInAnotherFile() throws Exception {
        Path passwords = Files.writeString(dir.resolve("passwords"), "store=" + CertificateAuthority.PASSWORD);
        Map<String, Object> client = new HashMap<>(Map.of(
                "security.protocol", "SASL_SSL",
                "ssl.keystore.type", "PKCS12",
                "ssl.keystore.location", expired.keyStore().toString(),
                "ssl.keystore.password", "${file:" + passwords + ":store}",
                "config.providers", "file",
                "config.providers.file.class", "org.apache.kafka.common.config.provider.FileConfigProvider"));
        requireEnd(client, expired.keyStore(), Duration.ofDays(-1));

        client.put("ssl.keystore.password", "not it");
        assertThatThrownBy(() -> ClientCertificate.of(client))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining(expired.keyStore().toString())
                .hasMessageNotContaining("not it");
    }

    @Test
    void mostClientsHaveNoCertificate() {
        Map<String, Object> plain = pem(valid);
        plain.put("security.protocol", "SASL_PLAINTEXT");
        assertThat(ClientCertificate.of(plain)).isEmpty();
        assertThat(ClientCertificate.of(Map.of("security.protocol", "SSL"))).isEmpty();
        assertThat(ClientCertificate.of(Map.of())).isEmpty();
    }
}
