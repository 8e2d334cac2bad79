// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.source.profile;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kmirrord.testkit.security.CertificateAuthority;
import io.kmirrord.testkit.security.IssuedCertificate;
import io.kmirrord.testkit.security.TokenAuthority;
import io.kmirrord.testkit.security.TokenServer;
import java.nio.file.Path;
import java.util.Map;
import org.apache.kafka.clients.ClientUtils;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.common.utils.internals.LogContext;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A token endpoint that requires a client certificate. */
final class TokenEndpointCertificateTest {
    @TempDir
    Path dir;

    @Test
    void aProfilePresentsItsCertificateInEitherForm() throws Exception {
        CertificateAuthority provider = CertificateAuthority.create(dir.resolve("provider"));
        IssuedCertificate key = provider.issue("both", "ip:127.0.0.1");
        try (TokenServer server =
                TokenServer.start(TokenAuthority.create(dir.resolve("keys")), Map.of("dr", "s"), key, provider)) {
            String common = OAuthKeys.URL + "=" + server.url() + "\n" + OAuthKeys.TRUST + "location="
                    + provider.trustPem() + "\n";
            logIn(common + OAuthKeys.KEYS + "location=" + key.pem());
            logIn(common
                    + "sasl.jaas.config=org.apache.kafka.common.security.oauthbearer.OAuthBearerLoginModule required"
                    + " ssl.keystore.location=\"" + key.keyStore() + "\" ssl.keystore.password="
                    + CertificateAuthority.PASSWORD + " ssl.key.password=" + CertificateAuthority.PASSWORD + ";");
            assertThat(server.issued()).isEqualTo(2);

            assertThatThrownBy(() -> logIn(common)).isInstanceOf(KafkaException.class);
        }
    }

    private void logIn(String lines) throws ProfileException {
        ProfileFolder folder = new ProfileFolder(dir);
        folder.file("west.properties", """
                bootstrap.servers=127.0.0.1:1
                security.protocol=SASL_SSL
                sasl.mechanism=OAUTHBEARER
                sasl.oauthbearer.client.credentials.client.id=dr
                sasl.oauthbearer.client.credentials.client.secret=s
                """ + lines, "rw-r-----");
        AdminClientConfig client =
                new AdminClientConfig(folder.profiles().of(ProfileFolder.west()).kafkaClient());
        ClientUtils.createChannelBuilder(client, Time.SYSTEM, new LogContext()).close();
    }
}
