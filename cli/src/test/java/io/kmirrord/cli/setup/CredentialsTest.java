// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.setup;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.cli.setup.Account.KeyStoreType;
import io.kmirrord.model.permission.Role;
import io.kmirrord.testkit.security.CertificateAuthority;
import io.kmirrord.testkit.security.IssuedCertificate;
import io.kmirrord.testkit.security.TokenAuthority;
import io.kmirrord.testkit.security.TokenServer;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import org.apache.kafka.clients.ClientUtils;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.common.utils.internals.LogContext;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class CredentialsTest {
    private static final String CERTIFICATE = "-----BEGIN CERTIFICATE-----\nAAAA\n-----END CERTIFICATE-----\n";

    @TempDir
    Path dir;

    private Credentials credentials(ClientSecurity security, KeyStoreType type) throws IOException {
        SampleCluster east = new SampleCluster("east");
        east.security = security;
        return new Credentials(
                new Account(east.facts(), Role.MIRROR, "User:mirror", false, type), "/etc", Passwords.read(dir));
    }

    private Credentials oauth(String url, String options) throws IOException {
        return credentials(
                ClientSecurity.of(Map.of(
                        "bootstrap.servers", "a:1",
                        "security.protocol", "SASL_SSL",
                        "sasl.mechanism", "OAUTHBEARER",
                        "sasl.oauthbearer.token.endpoint.url", url,
                        "sasl.jaas.config",
                                "org.apache.kafka.common.security.oauthbearer.OAuthBearerLoginModule required "
                                        + options + ";")),
                KeyStoreType.PEM);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "extension_pool='7' audience='a b' ssl.truststore.type='PEM' ssl.truststore.location='FILE'",
                "oauth.sasl.extension.pool='7' oauth.audience='a b' oauth.ssl.truststore.type='PEM' oauth.ssl.truststore.location='FILE'"
            })
    void theOptionsOfTheTokenRequestReachClientsAndProfiles(String options) throws IOException {
        Path trusted = Files.writeString(dir.resolve("idp.pem"), CERTIFICATE);
        Credentials credentials = oauth("https://idp.example/token", options.replace("FILE", trusted.toString()));

        assertThat(credentials.profile())
                .containsEntry("sasl.oauthbearer.extension.pool", "7")
                .containsEntry("sasl.oauthbearer.audience", "a b")
                .containsEntry("sasl.oauthbearer.token.endpoint.truststore.location", "/etc/east-token-ca.pem");
        assertThat(Credentials.authorities(credentials.account().cluster()))
                .isEqualTo(Map.of("east-token-ca.pem", CERTIFICATE));
        assertThat(credentials.client())
                .containsEntry(ClientSecurity.TOKEN_URL, "https://idp.example/token?audience=a+b");
        assertThat(credentials.client().get("sasl.jaas.config"))
                .contains("extension_pool=\"7\"", "ssl.truststore.certificates=\"-----BEGIN CERTIFICATE-----\\nAAAA");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"ssl.keystore.location='/admin.p12' ssl.keystore.password='admin'", "ssl.keystore.key='admin'"})
    void aTokenEndpointGetsTheRolesOwnCertificate(String options) throws IOException {
        Files.writeString(dir.resolve(Passwords.FILE), "east.mirror=s\neast-mirror.p12=outer\n");
        Credentials credentials = credentials(
                oauth("https://idp.example/token", options).account().cluster().security(), KeyStoreType.PKCS12);

        assertThat(Credentials.supplied(credentials.account())).containsOnlyKeys("east-mirror.p12");
        assertThat(credentials.profile())
                .containsEntry("sasl.oauthbearer.token.endpoint.keystore.location", "/etc/east-mirror.p12")
                .containsKey("sasl.oauthbearer.token.endpoint.keystore.password.file")
                .doesNotContainKeys("ssl.keystore.location", "ssl.keystore.password.file");
        assertThat(credentials.secret().get("sasl.jaas.config"))
                .endsWith("ssl.keystore.location=\"/etc/east-mirror.p12\" ssl.keystore.password=\"outer\";");
        assertThat(credentials.profile() + " " + credentials.client()).doesNotContain("outer", "admin");
    }

    @Test
    void kafkasLoginHandlerPresentsThatCertificate() throws Exception {
        CertificateAuthority provider = CertificateAuthority.create(dir.resolve("provider"));
        IssuedCertificate key = provider.issue("both", "ip:127.0.0.1");
        Files.copy(key.keyStore(), dir.resolve("east-mirror.p12"));
        Files.writeString(
                dir.resolve(Passwords.FILE), "east.mirror=s\neast-mirror.p12=" + CertificateAuthority.PASSWORD);
        String allowed = "org.apache.kafka.sasl.oauthbearer.allowed.urls";
        try (TokenServer server =
                TokenServer.start(TokenAuthority.create(dir.resolve("keys")), Map.of("mirror", "s"), key, provider)) {
            String trust = " ssl.truststore.type='PEM' ssl.truststore.location='" + provider.trustPem() + "'";
            Account account =
                    oauth(server.url(), "ssl.keystore.key='admin'" + trust).account();
            Credentials credentials =
                    new Credentials(account.with(KeyStoreType.PKCS12), dir.toString(), Passwords.read(dir));
            Map<String, Object> client = new HashMap<>(credentials.client());
            client.putAll(credentials.secret());
            client.put("bootstrap.servers", "127.0.0.1:1");
            System.setProperty(allowed, server.url());

            ClientUtils.createChannelBuilder(new AdminClientConfig(client), Time.SYSTEM, new LogContext())
                    .close();
            assertThat(server.issued()).isOne();
        } finally {
            System.clearProperty(allowed);
        }
    }

    @Test
    void theTokenUrlKeepsItsAudienceButNoCredential() throws IOException {
        assertThat(oauth("https://u:secret@idp.example/token?client_secret=s&audience=kafka#x", "")
                        .profile())
                .containsEntry(ClientSecurity.TOKEN_URL, "https://idp.example/token?audience=kafka");
    }

    @Test
    void aKeyStoreNeedsItsPasswordWhichOnlySecretFilesHave() throws IOException {
        ClientSecurity mutual = new ClientSecurity("SSL", "", "", true, true, Map.of());
        assertThat(credentials(mutual, KeyStoreType.JKS).missingPasswords()).containsExactly("east-mirror.jks");

        Files.writeString(dir.resolve(Passwords.FILE), "east-mirror.jks=outer\neast-mirror.jks.key=inner\n");
        Credentials credentials = credentials(mutual, KeyStoreType.JKS);
        assertThat(credentials.secret())
                .isEqualTo(Map.of("ssl.keystore.password", "outer", "ssl.key.password", "inner"));
        assertThat(credentials.passwordFiles()).containsEntry("east-mirror.ssl.key.password", "inner\n");
        assertThat(credentials.profile())
                .containsEntry("ssl.keystore.type", "JKS")
                .containsEntry("ssl.key.password.file", "/etc/east-mirror.ssl.key.password");
        assertThat(credentials.profile() + " " + credentials.client()).doesNotContain("outer", "inner");
    }

    @Test
    void anAdditionChangesNoPasswordInAnotherEncoding() throws IOException {
        Path file = Files.writeString(dir.resolve(Passwords.FILE), "east.alice=pä", StandardCharsets.ISO_8859_1);
        Passwords passwords = Passwords.read(dir);
        passwords.add(credentials(new ClientSecurity("SSL", "", "", true, true, Map.of()), KeyStoreType.PKCS12)
                .account());
        Files.writeString(file, passwords.text());

        assertThat(file).content().endsWith("east-mirror.p12=\n");
        assertThat(Passwords.read(dir).of("east.alice")).contains("pä");
    }
}
