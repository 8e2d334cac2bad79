// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.permissions;

import io.kmirrord.it.fixture.AclTable;
import io.kmirrord.it.fixture.Console;
import io.kmirrord.model.permission.Role;
import io.kmirrord.testkit.cluster.KafkaCluster;
import io.kmirrord.testkit.cluster.KafkaClusterBuilder;
import io.kmirrord.testkit.junit.Clusters;
import io.kmirrord.testkit.mirror.BridgeJar;
import io.kmirrord.testkit.mirror.Bridges;
import io.kmirrord.testkit.mirror.DaemonProcess;
import io.kmirrord.testkit.mirror.Daemons;
import io.kmirrord.testkit.mirror.ProfileFiles;
import io.kmirrord.testkit.process.JavaCommand;
import io.kmirrord.testkit.security.CertificateAuthority;
import io.kmirrord.testkit.security.ClusterSecurity;
import io.kmirrord.testkit.security.SecretFile;
import io.kmirrord.testkit.security.SiteAcls;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.apache.kafka.common.acl.AclBinding;

/**
 * A destination of one broker on which every user authenticates over TLS and has the permissions of the security guide: a daemon, an
 * operator, a viewer, the recovery role and an application. Not thread-safe.
 */
final class SecuredDestination {
    static final String DAEMONS = "kmirrord";
    static final String OPERATOR = "mirror-operator";
    static final String VIEWER = "mirror-viewer";
    static final String RECOVERY = "mirror-recovery";
    static final String MIRROR = "mirror";
    static final String APPLICATION = "app";
    private static final int LOG_LINES = 60;

    private final ClusterSecurity security;
    private final KafkaCluster cluster;
    private final Bridges bridges;
    private final AclTable acls;
    private final DaemonProcess daemon;
    private final ProfileFiles profiles;
    private final Map<String, String> files = new HashMap<>();

    private SecuredDestination(
            Clusters clusters, ClusterSecurity security, KafkaCluster cluster, Bridges bridges, Daemons daemons) {
        this.bridges = bridges;
        this.security = security;
        this.cluster = cluster;
        this.daemon = daemons.beside(cluster.brokers().get(0).id());
        this.profiles = daemons.profiles();
        this.acls = clusters.manage(new AclTable(cluster));
        for (String user : List.of(OPERATOR, VIEWER, RECOVERY, APPLICATION)) {
            files.put(
                    user,
                    SecretFile.write(cluster.dir().resolve("users").resolve(user + ".properties"), client(user))
                            .toString());
        }
    }

    /** @param own settings of the daemon */
    static SecuredDestination start(Clusters clusters, Map<String, String> own) {
        return start(clusters, "destination", own);
    }

    /** @param name unique in the test class */
    static SecuredDestination start(Clusters clusters, String name, Map<String, String> own) {
        return start(clusters, name, own, UnaryOperator.identity());
    }

    /** @param more changes the secured brokers */
    static SecuredDestination start(
            Clusters clusters, String name, Map<String, String> own, UnaryOperator<KafkaClusterBuilder> more) {
        ClusterSecurity security = new ClusterSecurity(
                name, CertificateAuthority.create(clusters.dir().resolve(name + "-certificates")));
        Bridges bridges = new Bridges(BridgeJar.find(), clusters.socketDir(), Map.of("disk.floor.bytes", "0"));
        KafkaCluster cluster =
                clusters.start(name, bridges.installIn(more.apply(security.addTo(KafkaCluster.builder()))));
        List<AclBinding> acls = new ArrayList<>(SiteAcls.ORDERS.application(APPLICATION));
        Map.of(DAEMONS, Role.DAEMON, OPERATOR, Role.OPERATOR, VIEWER, Role.VIEWER, RECOVERY, Role.RECOVERY)
                .forEach((user, role) -> acls.addAll(SiteAcls.ORDERS.of(user, role)));
        security.admit(cluster, List.of(DAEMONS, OPERATOR, VIEWER, RECOVERY, APPLICATION), acls);
        Map<String, String> settings = new HashMap<>(
                Map.of("retry.backoff.max.ms", "1000", "discovery.interval.ms", "500", "summary.interval.ms", "60000"));
        settings.putAll(own);
        security.client(DAEMONS).forEach((key, value) -> settings.put("kafka." + key, value));
        Daemons daemons = clusters.manage(
                new Daemons(cluster, bridges, cluster.dir().resolve("daemons"), JavaCommand.ownClassPath(), settings));
        daemons.start();
        return new SecuredDestination(clusters, security, cluster, bridges, daemons);
    }

    KafkaCluster cluster() {
        return cluster;
    }

    /** Returns the ACLs as the super user sees and changes them. */
    AclTable acls() {
        return acls;
    }

    Bridges bridges() {
        return bridges;
    }

    ClusterSecurity security() {
        return security;
    }

    DaemonProcess daemon() {
        return daemon;
    }

    /** Source profiles of the daemon. */
    ProfileFiles profiles() {
        return profiles;
    }

    /** Properties of Kafka's clients with which a user reaches the cluster. */
    Map<String, Object> client(String user) {
        Map<String, Object> properties = new HashMap<>(security.client(user));
        properties.put("bootstrap.servers", cluster.bootstrapServers());
        return properties;
    }

    /** Adds the mirror's user with the guide's permissions on a source, and gives another cluster's daemon a profile with it. */
    void serveAsSourceOf(SecuredDestination destination) {
        String user = MIRROR;
        security.admit(cluster, List.of(user), SiteAcls.ORDERS.of(user, Role.MIRROR));
        destination.profiles.write(
                cluster.name(),
                Map.of(
                        "bootstrap.servers",
                        cluster.bootstrapServers(),
                        "security.protocol",
                        "SASL_SSL",
                        "ssl.truststore.location",
                        security.trustedAuthorities().toString(),
                        "sasl.mechanism",
                        "SCRAM-SHA-512",
                        "sasl.username",
                        user,
                        "sasl.password.file",
                        destination
                                .profiles
                                .file(cluster.name() + ".password", security.password(user))
                                .toString()));
    }

    /** Returns the lines that name this cluster in mirrorctl's file of clusters, for a user. */
    String definition(String user) {
        return cluster.name() + ".bootstrap.servers=" + cluster.bootstrapServers() + "\n" + cluster.name()
                + ".command.config=" + files.get(user) + "\n";
    }

    /** Runs {@code mirrorctl} as a user. */
    Console as(String user, String... arguments) {
        return Console.run(Stream.concat(Stream.of("--command-config", files.get(user)), Stream.of(arguments))
                .toArray(String[]::new));
    }

    String log() {
        return daemon.logTail(LOG_LINES);
    }
}
