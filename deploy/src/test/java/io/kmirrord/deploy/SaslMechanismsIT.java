// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.deploy;

import static io.kmirrord.deploy.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.testkit.cluster.KafkaCluster;
import io.kmirrord.testkit.cluster.KafkaClusterBuilder;
import io.kmirrord.testkit.junit.Clusters;
import io.kmirrord.testkit.mirror.Bridges;
import io.kmirrord.testkit.process.SupervisedProcess;
import io.kmirrord.testkit.security.CertificateAuthority;
import io.kmirrord.testkit.security.KerberosRealm;
import io.kmirrord.testkit.security.SecuredListeners;
import io.kmirrord.testkit.security.SecuredListeners.Listener;
import io.kmirrord.testkit.security.TokenServer;
import java.net.InetAddress;
import java.nio.file.Files;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The packaged daemon and mirrorctl use each SASL mechanism of the manual, on the source and on the destination. */
@Tag("packages")
final class SaslMechanismsIT {
    private static final String OAUTH = "org.apache.kafka.common.security.oauthbearer.";

    @RegisterExtension
    static final Clusters CLUSTERS = new Clusters();

    private static KerberosRealm realm;
    private static String ticketLogin;
    private static Archives archives;
    private static Bridges bridges;
    private static Security ofWest;
    private static Security ofEast;
    private static KafkaCluster west;
    private static KafkaCluster east;

    private record Security(SecuredListeners listeners, TokenServer tokens) {
        static Security create(String name) {
            SecuredListeners listeners = new SecuredListeners(
                    CertificateAuthority.create(CLUSTERS.dir().resolve(name + "-certificates")));
            return new Security(listeners, CLUSTERS.manage(TokenServer.start(listeners.tokens(), "mirror", "secret")));
        }

        KafkaClusterBuilder cluster(String brokerLogin) {
            return listeners
                    .addTo(KafkaCluster.builder())
                    .property(
                            "listener.name.sasl_tls.sasl.enabled.mechanisms",
                            "PLAIN,SCRAM-SHA-256,SCRAM-SHA-512,OAUTHBEARER,GSSAPI")
                    .property("sasl.kerberos.service.name", "kafka")
                    .property("listener.name.sasl_tls.gssapi.sasl.jaas.config", brokerLogin)
                    .jvmOption(kerberosOption());
        }

        Map<String, String> client(String mechanism) {
            Map<String, String> client = new HashMap<>();
            listeners.client(Listener.SASL_TLS, mechanism).forEach((key, value) -> client.put(key, value.toString()));
            if (mechanism.equals("GSSAPI")) {
                client.put("sasl.jaas.config", ticketLogin);
                client.put("sasl.kerberos.service.name", "kafka");
            } else if (mechanism.equals("OAUTHBEARER")) {
                client.put(
                        "sasl.jaas.config",
                        OAUTH + "OAuthBearerLoginModule required clientId=\"mirror\" clientSecret=\"secret\";");
                client.put("sasl.login.callback.handler.class", OAUTH + "OAuthBearerLoginCallbackHandler");
                client.put("sasl.oauthbearer.token.endpoint.url", tokens.url());
            }
            return client;
        }
    }

    private static String kerberosOption() {
        return "-D" + KerberosRealm.CONFIG_PROPERTY + "=" + realm.config();
    }

    @BeforeAll
    static void start() throws Exception {
        realm = CLUSTERS.manage(new KerberosRealm(
                Files.createDirectories(CLUSTERS.dir().resolve("kdc")),
                CLUSTERS.dir().resolve("krb5.conf")));
        // Clients look up the names of brokers that advertise addresses.
        String brokerLogin =
                realm.login("kafka/" + InetAddress.getLoopbackAddress().getHostName());
        ticketLogin = realm.login("mirror");
        ofWest = Security.create("west");
        ofEast = Security.create("east");
        archives = new Archives(
                CLUSTERS, kerberosOption(), "-Dorg.apache.kafka.sasl.oauthbearer.allowed.urls=" + ofEast.tokens.url());
        bridges = archives.bridges();
        List<KafkaCluster> both = CLUSTERS.both(
                () -> CLUSTERS.start("west", ofWest.cluster(brokerLogin)),
                () -> CLUSTERS.start("east", bridges.installIn(ofEast.cluster(brokerLogin))),
                List::of);
        west = both.get(0);
        east = both.get(1);
        ofWest.listeners.addUser(west);
        ofEast.listeners.addUser(east);
    }

    @ParameterizedTest
    @ValueSource(strings = {"OAUTHBEARER", "GSSAPI", "PLAIN", "SCRAM-SHA-256", "SCRAM-SHA-512"})
    void aTopicIsReplicated(String mechanism) throws Exception {
        String name = mechanism.toLowerCase(Locale.ROOT);
        try (KafkaProducer<String, String> producer =
                new KafkaProducer<>(west.client(), new StringSerializer(), new StringSerializer())) {
            producer.send(new ProducerRecord<>(name, mechanism)).get();
        }
        Map<String, String> profile = ofWest.client(mechanism);
        profile.put("unencrypted.credentials.allowed", "true");
        archives.profiles(east).write(name, profile);
        archives.name(east, ofEast.client(mechanism));
        SupervisedProcess daemon = archives.daemon(east, bridges, ofEast.client(mechanism));
        try (Admin admin = east.admin()) {
            archives.succeed("east create " + name + " --source " + name + " --topics " + name);
            Archives.awaitLog(daemon, "the state topic __mirror_state is open");
            archives.succeed("east start " + name + " --timeout 3m");
            TopicPartition partition = new TopicPartition(name, 0);
            eventually(() -> assertThat(admin.listOffsets(Map.of(partition, OffsetSpec.latest()))
                            .partitionResult(partition)
                            .get()
                            .offset())
                    .isOne());
        } finally {
            daemon.stop(Duration.ofSeconds(20));
        }
    }
}
