// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.sourceprofiles;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.bridge.files.OperatorFiles;
import io.kmirrord.daemon.config.DaemonConfig;
import io.kmirrord.it.fixture.Console;
import io.kmirrord.it.fixture.Equality;
import io.kmirrord.it.fixture.MirrorFixture;
import io.kmirrord.it.fixture.Records;
import io.kmirrord.protocol.ErrorCategory;
import io.kmirrord.protocol.WireException;
import io.kmirrord.statemachine.StateName;
import io.kmirrord.statetopic.kafka.RoutedClients;
import io.kmirrord.testkit.cluster.KafkaCluster;
import io.kmirrord.testkit.junit.Clusters;
import io.kmirrord.testkit.security.CertificateAuthority;
import io.kmirrord.testkit.security.KerberosRealm;
import io.kmirrord.testkit.security.SecuredListeners;
import io.kmirrord.testkit.security.SecuredListeners.Listener;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** A source that requires Kerberos tickets (GSSAPI), with and without TLS; clients have a keytab. */
@Tag("security")
class KerberosIT {
    private static final Duration SOON = Duration.ofSeconds(90);
    /** Clients look up the names of brokers that advertise addresses. */
    private static final String SERVICE =
            "kafka/" + InetAddress.getLoopbackAddress().getHostName();

    @RegisterExtension
    static final Clusters CLUSTERS = new Clusters();

    private static CertificateAuthority authority;
    private static SecuredListeners listeners;
    private static KerberosRealm realm;
    private static KafkaCluster source;

    @BeforeAll
    static void start() throws Exception {
        authority = CertificateAuthority.create(CLUSTERS.dir().resolve("certificates"));
        listeners = new SecuredListeners(authority);
        realm = CLUSTERS.manage(new KerberosRealm(
                Files.createDirectories(CLUSTERS.dir().resolve("kdc")),
                CLUSTERS.dir().resolve(KerberosDaemon.CONFIG)));
        String login = realm.login(SERVICE);
        source = CLUSTERS.start(
                "source",
                listeners
                        .addTo(KafkaCluster.builder())
                        .property("sasl.enabled.mechanisms", "GSSAPI")
                        .property("sasl.kerberos.service.name", "kafka")
                        .property("listener.name.sasl.gssapi.sasl.jaas.config", login)
                        .property("listener.name.sasl_tls.gssapi.sasl.jaas.config", login)
                        .jvmOption("-D" + KerberosRealm.CONFIG_PROPERTY + "=" + realm.config()));
    }

    private static Map<String, String> keys(Listener listener, String principal, Path keytab) {
        Map<String, String> keys = new HashMap<>(Map.of(
                "bootstrap.servers",
                listeners.address(listener),
                "security.protocol",
                "SASL_PLAINTEXT",
                "sasl.mechanism",
                "GSSAPI",
                "sasl.kerberos.principal",
                principal + "@" + KerberosRealm.NAME,
                "sasl.kerberos.keytab",
                keytab.toString()));
        if (listener == Listener.SASL_TLS) {
            keys.put("security.protocol", "SASL_SSL");
            keys.put("ssl.truststore.location", authority.trustPem().toString());
        }
        return keys;
    }

    @Test
    void aKeytabAuthenticatesUntilItsKeysAreReplaced() throws Exception {
        try (ProfileClients clients = new ProfileClients(CLUSTERS.dir().resolve("profiles"))) {
            Path old = realm.keytab("mirror", "old.keytab");
            clients.requireLetIn(clients.profile("open", keys(Listener.SASL, "mirror", old)));
            clients.requireLetIn(clients.profile("encrypted", keys(Listener.SASL_TLS, "mirror", old)));

            Path next = realm.keytab("mirror", "next.keytab");
            WireException refusal = clients.refusal(clients.profile("late", keys(Listener.SASL_TLS, "mirror", old)));
            assertThat(refusal)
                    .hasMessageContaining("authentication with GSSAPI")
                    .hasMessageContaining("PREAUTH_FAILED");
            assertThat(refusal.category()).isEqualTo(ErrorCategory.UNAUTHENTICATED);
            clients.requireLetIn(clients.profile("late", keys(Listener.SASL_TLS, "mirror", next)));

            realm.reachable(false);
            WireException away = clients.refusal(clients.profile("away", keys(Listener.SASL_TLS, "mirror", next)));
            assertThat(away).hasMessageContaining("Connection refused");
            assertThat(away.category())
                    .as("an unreachable KDC does not mean that the keys are wrong")
                    .isEqualTo(ErrorCategory.RETRY);
        } finally {
            realm.reachable(true);
        }
    }

    @Test
    void aMirrorWithAKeytabReplicatesByteForByteAndFailsOver() throws Exception {
        MirrorFixture fixture = MirrorFixture.start(
                CLUSTERS,
                "destination",
                source,
                KafkaCluster.builder(),
                KerberosDaemon.class.getName(),
                List.of(),
                Map.of());
        Path keytab = realm.keytab("daemon", "daemon.keytab");
        for (Listener listener : List.of(Listener.SASL, Listener.SASL_TLS)) {
            String name = listener == Listener.SASL ? "open" : "encrypted";
            Records.create(source, name, 2, 1);
            Records.write(source, name, 2, 500);
            fixture.daemons().profiles().write(name, keys(listener, "daemon", keytab));
            MirrorFixture mirror =
                    MirrorFixture.between(CLUSTERS, name, source, fixture.site(), Map.of("source.profile", name));
            mirror.startTopics(List.of(name));
            new Equality(mirror).require(List.of(name));
            Console failover = Console.at(fixture.destination(), "failover", name);
            assertThat(failover.exitCode()).as(failover.err()).isZero();
            mirror.mirrors().awaitState(name, name, 2, StateName.STOPPED, SOON);
        }
        requireThatTheFilesOfSetupAuthenticate(fixture.destination(), keytab);
    }

    /** The administrator has a keytab of its own, and every role is the existing principal {@code daemon}. */
    private static void requireThatTheFilesOfSetupAuthenticate(KafkaCluster destination, Path keytab) throws Exception {
        Path dir = Files.createDirectories(CLUSTERS.dir().resolve("setup"));
        // The JVM can have cached the unreachable KDC of another test.
        String login = realm.login("administrator").replace(";", " refreshKrb5Config=true;");
        Path administrator = Files.writeString(
                dir.resolve("admin.properties"), """
                bootstrap.servers=%s
                security.protocol=SASL_PLAINTEXT
                sasl.kerberos.service.name=kafka
                sasl.jaas.config=%s
                """.formatted(listeners.address(Listener.SASL), login));
        List<String> arguments = new ArrayList<>(
                List.of("--cluster east setup --peer west --topics open --offset-gap 0".split(" ", -1)));
        arguments.addAll(List.of(
                "--bootstrap-server",
                destination.bootstrapServers(),
                "--peer-config",
                administrator.toString(),
                "--out",
                dir.resolve("site").toString()));
        List.of("daemon", "mirror", "operator", "recovery")
                .forEach(role -> arguments.addAll(List.of("--principal", "west." + role + "=User:daemon")));
        Console setup = Console.in(Map.of("HOME", dir.toString()), arguments.toArray(String[]::new));
        assertThat(setup.out()).as(setup.err()).contains("west-daemon.keytab: the keytab of User:daemon");

        try (ProfileClients clients = new ProfileClients(dir.resolve("node"));
                Admin daemon =
                        RoutedClients.admin(DaemonConfig.of(installed(dir.resolve("site/west/main.properties"), keytab))
                                .destination()
                                .client())) {
            clients.requireLetIn(
                    clients.profile("west", installed(dir.resolve("site/east/sources/west.properties"), keytab)));
            assertThat(daemon.describeCluster().nodes().get()).hasSize(1);
        }
    }

    private static Map<String, String> installed(Path generated, Path keytab) throws IOException {
        return OperatorFiles.properties(
                Files.readString(generated).replaceAll("/etc/kmirrord/secrets/[a-z-]+[.]keytab", keytab.toString()));
    }
}
