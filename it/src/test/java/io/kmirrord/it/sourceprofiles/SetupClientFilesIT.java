// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.sourceprofiles;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.it.fixture.Console;
import io.kmirrord.testkit.cluster.KafkaCluster;
import io.kmirrord.testkit.cluster.KafkaClusterBuilder;
import io.kmirrord.testkit.junit.Clusters;
import io.kmirrord.testkit.security.CertificateAuthority;
import io.kmirrord.testkit.security.IssuedCertificate;
import io.kmirrord.testkit.security.SecuredListeners;
import io.kmirrord.testkit.security.SecuredListeners.Listener;
import io.kmirrord.testkit.security.TokenServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** From less common client files that Kafka's tools accept, {@code mirrorctl setup} generates files with which every role connects. */
@Tag("security")
final class SetupClientFilesIT {
    private static final String ALLOWED_URLS = "org.apache.kafka.sasl.oauthbearer.allowed.urls";
    private static final String MODULES = "org.apache.kafka.common.security.";
    private static final String HOST_NAMES = "ssl.endpoint.identification.algorithm";
    private static final String PASSWORD = "pässwort";

    @RegisterExtension
    static final Clusters CLUSTERS = new Clusters();

    private static CertificateAuthority authority;
    private static SecuredListeners listeners;
    private static KafkaCluster east;

    @TempDir
    Path dir;

    @BeforeAll
    static void start() {
        authority = CertificateAuthority.create(CLUSTERS.dir().resolve("authority"));
        listeners = new SecuredListeners(authority);
        KafkaClusterBuilder west = listeners
                .addTo(KafkaCluster.builder())
                .property(
                        "listener.name.mutual.ssl.keystore.location",
                        authority.issue("nameless").keyStore().toString())
                .property(
                        "listener.name.sasl_tls.plain.sasl.jaas.config",
                        MODULES + "plain.PlainLoginModule required user_mirror=\"" + PASSWORD + "\";");
        east = CLUSTERS.both(
                () -> CLUSTERS.start("west", west),
                () -> CLUSTERS.start("east", KafkaCluster.builder()),
                (_, second) -> second);
    }

    @Test
    void aPasswordInUtf8WorksAsForKafkaAndValidHostNamesStayVerified() throws Exception {
        Map<String, Object> client = listeners.client(Listener.SASL_TLS, "PLAIN");
        client.put(
                "sasl.jaas.config",
                MODULES + "plain.PlainLoginModule required username=\"mirror\" password=\"" + PASSWORD + "\";");
        client.put(HOST_NAMES, "");

        assertThat(setupAndConnect(client, "west.mirror=" + PASSWORD)).doesNotContain("host name verification");
        assertThat(dir.resolve("site/east/sources/west.properties")).content().doesNotContain("unverified");
        assertThat(dir.resolve("site/west/main.properties")).content().doesNotContain(HOST_NAMES);
    }

    @Test
    void keyStoresWorkWithABrokerWhoseCertificateLacksItsName() throws Exception {
        Path store = authority.issue("kmirrord").keyStore();
        Map<String, Object> client = listeners.client(Listener.MUTUAL);
        client.putAll(Map.of(
                "ssl.keystore.location",
                store,
                "ssl.keystore.password",
                CertificateAuthority.PASSWORD,
                HOST_NAMES,
                ""));
        assertThat(setup(client)).contains("Supply these credentials", ".p12 or .jks");
        StringBuilder passwords = new StringBuilder();
        for (String file :
                List.of("west/west-daemon.p12", "east/west-mirror.p12", "west-operator.jks", "west-recovery.p12")) {
            Path copy = Files.copy(store, dir.resolve("site-secrets").resolve(file));
            passwords.append(copy.getFileName() + "=" + CertificateAuthority.PASSWORD + "\n");
        }
        assertThat(setup(client)).contains("the value of west-daemon.p12");

        assertThat(setupAndConnect(client, passwords.toString())).contains("disable host name verification");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theTokenEndpointHasItsOwnTrustStoreAndCanRequireCertificates(boolean mutual) throws Exception {
        CertificateAuthority provider = CertificateAuthority.create(dir.resolve("provider"));
        String allowed = System.getProperty(ALLOWED_URLS, "");
        try (TokenServer tokens = TokenServer.start(
                listeners.tokens(),
                Map.of("mirror", "client-secret"),
                provider.issue("tokens", "ip:127.0.0.1"),
                mutual ? provider : null)) {
            String url = tokens.url() + "?audience=kafka";
            System.setProperty(ALLOWED_URLS, allowed + "," + url);
            String options = " ssl.truststore.location=\"" + provider.trustStore() + "\" ssl.truststore.password="
                    + CertificateAuthority.PASSWORD;
            StringBuilder passwords = new StringBuilder("west.mirror=client-secret\n");
            if (mutual) {
                IssuedCertificate key = provider.issue("client");
                options += " ssl.keystore.type=PEM ssl.keystore.location=\"" + key.pem() + "\"";
                for (String file : List.of(
                        "west/west-daemon.p12", "east/west-mirror.p12", "west-operator.pem", "west-recovery.p12")) {
                    Path copy = dir.resolve("site-secrets").resolve(file);
                    Files.createDirectories(copy.resolveSibling(""));
                    Files.copy(file.endsWith(".pem") ? key.pem() : key.keyStore(), copy);
                    passwords.append(copy.getFileName() + "=" + CertificateAuthority.PASSWORD + "\n");
                }
            }
            Map<String, Object> client = listeners.client(Listener.SASL_TLS, "OAUTHBEARER");
            client.putAll(Map.of(
                    "sasl.jaas.config",
                    MODULES + "oauthbearer.OAuthBearerLoginModule required clientId=mirror"
                            + " clientSecret=\"client-secret\" extension_pool=\"7\"" + options + ";",
                    "sasl.login.callback.handler.class",
                    MODULES + "oauthbearer.OAuthBearerLoginCallbackHandler",
                    "sasl.oauthbearer.token.endpoint.url",
                    url));

            setupAndConnect(client, passwords.toString());
            assertThat(dir.resolve("site/east/sources/west.properties"))
                    .content()
                    .contains("sasl.oauthbearer.extension.pool=7", url);
        }
    }

    private String setupAndConnect(Map<String, Object> client, String passwords) throws Exception {
        Files.writeString(
                Files.createDirectories(dir.resolve("site-secrets")).resolve("passwords.properties"), passwords);
        String output = setup(client);
        assertThat(output).doesNotContain("Supply");
        try (Stream<Path> files = Files.walk(dir.resolve("site"))) {
            assertThat(files.filter(Files::isRegularFile))
                    .allSatisfy(
                            file -> assertThat(file).content().doesNotContain(CertificateAuthority.PASSWORD, "sswort"));
        }
        try (ProfileClients clients = new ProfileClients(dir.resolve("node"))) {
            new GeneratedSite(dir).assertAllAuthenticate(clients);
        }
        return output;
    }

    /** Writes the administrator's file in UTF-8, as an editor does. */
    private String setup(Map<String, Object> client) throws IOException {
        Path file = Files.write(
                dir.resolve("admin.properties"),
                client.entrySet().stream()
                        .map(entry -> entry.getKey() + "=" + entry.getValue())
                        .toList());
        List<String> arguments = new ArrayList<>(List.of(("setup --cluster east --bootstrap-server "
                        + east.bootstrapServers() + " --peer west --peer-config " + file + " --topics orders --out "
                        + dir.resolve("site"))
                .split(" ", -1)));
        Stream.of("daemon", "mirror", "operator", "recovery")
                .forEach(role -> arguments.addAll(List.of("--principal", "west." + role + "=User:mirror")));
        Console run = Console.in(Map.of("HOME", dir.toString()), arguments.toArray(String[]::new));
        assertThat(run.exitCode()).as("%s", run).isZero();
        return run.out();
    }
}
