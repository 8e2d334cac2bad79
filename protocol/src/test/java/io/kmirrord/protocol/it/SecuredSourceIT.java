// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.protocol.it;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.protocol.AddressMap;
import io.kmirrord.protocol.BrokerTlsException;
import io.kmirrord.protocol.Endpoint;
import io.kmirrord.protocol.ErrorCategory;
import io.kmirrord.protocol.TopicSelection;
import io.kmirrord.protocol.WireClient;
import io.kmirrord.protocol.WireConfig;
import io.kmirrord.protocol.WireException;
import io.kmirrord.protocol.client.NettyWireClient;
import io.kmirrord.protocol.net.NettyResources;
import io.kmirrord.protocol.security.KafkaSecurity;
import io.kmirrord.testkit.cluster.KafkaCluster;
import io.kmirrord.testkit.junit.Clusters;
import io.kmirrord.testkit.security.CertificateAuthority;
import io.kmirrord.testkit.security.IssuedCertificate;
import io.kmirrord.testkit.security.SecuredListeners;
import io.kmirrord.testkit.security.SecuredListeners.Listener;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * One broker with a listener for each authentication method: valid credentials are accepted, and invalid ones get an error that states the
 * problem.
 */
@Tag("security")
final class SecuredSourceIT {

    @RegisterExtension
    static final Clusters CLUSTERS = new Clusters();

    private static final NettyResources RESOURCES = NettyResources.start(2, 16 << 20);
    private static CertificateAuthority authority;
    private static SecuredListeners listeners;

    @BeforeAll
    static void start() {
        authority = CertificateAuthority.create(CLUSTERS.dir().resolve("certificates"));
        listeners = new SecuredListeners(authority);
        KafkaCluster cluster = CLUSTERS.start("secured", listeners.addTo(KafkaCluster.builder()));
        listeners.addUser(cluster);
    }

    @AfterAll
    static void stop() {
        RESOURCES.close();
    }

    private static void connects(Map<String, ?> properties) throws Exception {
        Endpoint bootstrap = Endpoint.parse(String.valueOf(properties.get("bootstrap.servers")));
        assertThat(failure(properties, bootstrap, AddressMap.identity())).isNull();
    }

    private static WireException refusal(Map<String, ?> properties) throws Exception {
        Endpoint bootstrap = Endpoint.parse(String.valueOf(properties.get("bootstrap.servers")));
        return refusal(properties, bootstrap, AddressMap.identity());
    }

    private static WireException refusal(Map<String, ?> properties, Endpoint bootstrap, AddressMap map)
            throws Exception {
        WireException error = failure(properties, bootstrap, map);
        if (error == null) {
            throw new AssertionError("let in with " + properties.keySet());
        }
        assertThat(error).hasMessageNotContaining(SecuredListeners.PASSWORD);
        return error;
    }

    private static @Nullable WireException failure(Map<String, ?> properties, Endpoint bootstrap, AddressMap map)
            throws Exception {
        try (KafkaSecurity security = KafkaSecurity.of(properties);
                WireClient client = NettyWireClient.create(
                        WireConfig.of(List.of(bootstrap), "test", new Random(1))
                                .withAddressMap(map)
                                .withSecurity(security),
                        RESOURCES)) {
            client.metadata(TopicSelection.all()).get(30, TimeUnit.SECONDS);
            return null;
        } catch (ExecutionException e) {
            if (e.getCause() instanceof WireException wire) {
                return wire;
            }
            throw e;
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"PLAIN", "SCRAM-SHA-256", "SCRAM-SHA-512"})
    void everyPasswordMechanismAuthenticatesWithAndWithoutTls(String mechanism) throws Exception {
        connects(listeners.client(Listener.SASL, mechanism));
        connects(listeners.client(Listener.SASL_TLS, mechanism));
    }

    @ParameterizedTest
    @ValueSource(strings = {"TLSv1.2", "TLSv1.3"})
    void mutualTls(String version) throws Exception {
        Map<String, Object> client = listeners.client(Listener.MUTUAL);
        client.put("ssl.enabled.protocols", version);
        WireException refusal = refusal(client);
        assertThat(refusal.category()).isEqualTo(ErrorCategory.UNAUTHENTICATED);
        assertThat(refusal).hasMessageContaining("requires a client certificate; set ssl.keystore.location");
        assertThat(BrokerTlsException.caused(refusal)).isTrue();

        IssuedCertificate own = authority.issue("client-" + version, "dns:client");
        client.put("ssl.keystore.type", "PEM");
        client.put("ssl.keystore.location", own.pem().toString());
        connects(client);
        client.put("ssl.keystore.type", "PKCS12");
        client.put("ssl.keystore.location", own.keyStore().toString());
        client.put("ssl.keystore.password", CertificateAuthority.PASSWORD);
        connects(client);

        client.put(
                "ssl.keystore.location",
                authority.issueExpired("late-" + version).keyStore().toString());
        assertThat(refusal(client)).hasMessageContaining("the client certificate in ssl.keystore.location has expired");

        CertificateAuthority unknown =
                CertificateAuthority.create(CLUSTERS.dir().resolve("unknown-" + version));
        client.put(
                "ssl.keystore.location",
                unknown.issue("stranger", "dns:client").keyStore().toString());
        assertThat(refusal(client)).hasMessageContaining("the broker does not trust its authority");
    }

    @Test
    void aCipherSuiteThatTheBrokerCannotUseIsNotBlamedOnTheClientCertificate() throws Exception {
        Map<String, Object> client = listeners.client(Listener.MUTUAL);
        client.put("ssl.enabled.protocols", "TLSv1.2");
        // The broker has no RSA key.
        client.put("ssl.cipher.suites", "TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256");
        assertThat(refusal(client)).hasMessageContaining("no TLS version or cipher suite in common");
    }

    @ParameterizedTest
    @ValueSource(strings = {"PLAIN", "SCRAM-SHA-256"})
    void aWrongPasswordIsReported(String mechanism) throws Exception {
        Map<String, Object> client = listeners.client(Listener.SASL_TLS, mechanism);
        client.computeIfPresent(
                "sasl.jaas.config", (key, jaas) -> String.valueOf(jaas).replace("password=\"", "password=\"no "));
        WireException refusal = refusal(client);
        assertThat(refusal.category()).isEqualTo(ErrorCategory.UNAUTHENTICATED);
        assertThat(refusal).hasMessageContaining("rejected authentication of mirror with " + mechanism);
    }

    @Test
    void certificatesAreChecked() throws Exception {
        assertThat(refusal(listeners.client(Listener.EXPIRED))).hasMessageContaining("expired on");
        Map<String, Object> client = listeners.client(Listener.TLS);
        Endpoint reachable = Endpoint.parse(listeners.address(Listener.TLS));
        Endpoint advertised = new Endpoint("broker.west", reachable.port());
        assertThat(refusal(client, advertised, new AddressMap(Map.of(advertised, reachable))))
                .hasMessageContaining("not for broker.west but for 127.0.0.1, localhost");
        client.put(
                "ssl.truststore.location",
                CertificateAuthority.create(CLUSTERS.dir().resolve("foreign"))
                        .trustPem()
                        .toString());
        assertThat(refusal(client)).hasMessageContaining("which this host does not trust");
    }

    @ParameterizedTest
    @CsvSource({
        "SSL, SASL, may use plaintext",
        "PLAINTEXT, TLS, uses TLS: set security.protocol=SSL",
        "PLAINTEXT, SASL, may require authentication",
        "SASL_SSL, TLS, does not use SASL on this listener",
    })
    void aListenerOfAnotherProtocolIsReported(String protocol, Listener listener, String hint) throws Exception {
        Map<String, Object> client = listeners.client(Listener.SASL, "PLAIN");
        client.put("bootstrap.servers", listeners.address(listener));
        client.put("security.protocol", protocol);
        assertThat(refusal(client)).hasMessageContaining(hint);
    }
}
