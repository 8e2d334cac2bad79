// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.sourceprofiles;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.kmirrord.statetopic.kafka.RoutedClients;
import io.kmirrord.testkit.cluster.KafkaCluster;
import io.kmirrord.testkit.fault.ClosedPort;
import io.kmirrord.testkit.junit.Clusters;
import io.kmirrord.testkit.security.CertificateAuthority;
import io.kmirrord.testkit.security.IssuedCertificate;
import io.kmirrord.testkit.security.SecuredListeners;
import io.kmirrord.testkit.security.SecuredListeners.Listener;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.errors.SslAuthenticationException;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A source that requires client certificates. Profiles reference them, and the trusted certificate authority, in files of each type. */
@Tag("security")
class StoresIT {
    @RegisterExtension
    static final Clusters CLUSTERS = new Clusters();

    private static CertificateAuthority authority;
    private static IssuedCertificate own;
    private static SecuredListeners listeners;
    private static ProfileClients clients;

    @BeforeAll
    static void start() {
        authority = CertificateAuthority.create(CLUSTERS.dir().resolve("certificates"));
        own = authority.issue("client", "dns:client");
        listeners = new SecuredListeners(authority);
        CLUSTERS.start("source", listeners.addTo(KafkaCluster.builder()));
        clients = CLUSTERS.manage(new ProfileClients(CLUSTERS.dir().resolve("profiles")));
    }

    private static Map<String, String> keys(Path trusted, Path certificate) {
        Map<String, String> keys = new HashMap<>(Map.of(
                "bootstrap.servers", listeners.address(Listener.MUTUAL),
                "security.protocol", "SSL",
                "ssl.truststore.location", trusted.toString(),
                "ssl.keystore.location", certificate.toString()));
        if (!trusted.toString().endsWith(".pem")) {
            String password = clients.file("password", CertificateAuthority.PASSWORD);
            keys.put("ssl.truststore.password.file", password);
            keys.put("ssl.keystore.password.file", password);
        }
        return keys;
    }

    @Test
    void textFiles() throws Exception {
        clients.requireLetIn(clients.profile("pem", keys(authority.trustPem(), own.pem())));
    }

    @ParameterizedTest
    @ValueSource(strings = {"PKCS12", "JKS"})
    void storesWithAPassword(String type) throws Exception {
        Path trusted = converted(authority.trustStore(), type);
        Path certificate = converted(own.keyStore(), type);
        clients.requireLetIn(clients.profile("store-" + type, keys(trusted, certificate)));

        Map<String, String> wrong = keys(trusted, certificate);
        wrong.put("ssl.keystore.password.file", clients.file("wrong", "not it"));
        assertThat(catchThrowable(() -> clients.profile("wrong-" + type, wrong)))
                .hasMessageContaining(certificate.toString())
                .hasMessageNotContaining("not it");
    }

    @ParameterizedTest
    @CsvSource({"PKCS12, password", "PKCS12, password.file", "JKS, password"})
    void storesWithAnEmptyPassword(String type, String key) throws Exception {
        Map<String, String> keys =
                keys(converted(authority.trustStore(), type, ""), converted(own.keyStore(), type, ""));
        for (String store : List.of("ssl.truststore.", "ssl.keystore.")) {
            keys.remove(store + "password.file");
            keys.put(store + key, key.endsWith(".file") ? clients.file("empty", "") : "");
        }
        clients.requireLetIn(clients.profile("empty-" + type + key, keys));
    }

    @Test
    void theAddressMapKeepsTheAdvertisedNameForTheCertificate() throws Exception {
        Map<String, String> keys = keys(authority.trustPem(), own.pem());
        String broker = listeners.address(Listener.MUTUAL);
        try (ClosedPort closed = new ClosedPort()) {
            String certified = "localhost:" + closed.port();
            String other = "127.0.0.2:" + closed.port();
            keys.put("address.map", certified + "=" + broker + "," + other + "=" + broker);
            keys.put("bootstrap.servers", certified);
            clients.requireLetIn(clients.profile("mapped", keys));

            keys.put("bootstrap.servers", other);
            try (Admin admin =
                    RoutedClients.admin(clients.profile("misnamed", keys).kafkaClient())) {
                assertThatThrownBy(() -> admin.describeCluster().clusterId().get())
                        .hasCauseInstanceOf(SslAuthenticationException.class)
                        .hasStackTraceContaining("127.0.0.2");
            }
        }
    }

    private static Path converted(Path store, String type) throws GeneralSecurityException, IOException {
        return converted(store, type, CertificateAuthority.PASSWORD);
    }

    /** Writes the entries of a PKCS12 store to a store of another type, which its name indicates. */
    private static Path converted(Path store, String type, String newPassword)
            throws GeneralSecurityException, IOException {
        char[] password = CertificateAuthority.PASSWORD.toCharArray();
        KeyStore from = KeyStore.getInstance(store.toFile(), password);
        KeyStore to = KeyStore.getInstance(type);
        to.load(null, null);
        for (String alias : Collections.list(from.aliases())) {
            if (from.isKeyEntry(alias)) {
                to.setKeyEntry(
                        alias,
                        from.getKey(alias, password),
                        newPassword.toCharArray(),
                        from.getCertificateChain(alias));
            } else {
                to.setCertificateEntry(alias, from.getCertificate(alias));
            }
        }
        Path file = store.resolveSibling(store.getFileName() + (type.equals("JKS") ? ".jks" : ".p12"));
        try (var out = Files.newOutputStream(file)) {
            to.store(out, newPassword.toCharArray());
        }
        return Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-------"));
    }
}
