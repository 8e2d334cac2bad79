// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.year;

import static io.kmirrord.it.fixture.AdminAnswers.answer;

import io.kmirrord.bridge.timers.LongTimers;
import io.kmirrord.it.fixture.Site;
import io.kmirrord.model.permission.Role;
import io.kmirrord.model.view.StateRecord;
import io.kmirrord.model.view.StateView;
import io.kmirrord.statetopic.StateTopic;
import io.kmirrord.statetopic.StateTopicConfig;
import io.kmirrord.statetopic.client.StateClients;
import io.kmirrord.testkit.cluster.KafkaCluster;
import io.kmirrord.testkit.cluster.KafkaClusterBuilder;
import io.kmirrord.testkit.cluster.KafkaNode;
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
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.clients.admin.UserScramCredentialDeletion;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.config.ConfigResource;

/** A secured cluster of one broker and its daemon, whose long timers take seconds. Users have the security guide's permissions. Not thread-safe. */
final class AgingSite {
    static final int HISTORY = 10;
    /** For brokers and daemons. */
    static final List<String> JVM_OPTIONS = Stream.concat(
                    Sample.JVM_OPTIONS.stream(), Stream.of("-D" + LongTimers.PROPERTY + "=120000"))
            .toList();
    /** An hour disables the cleanup, which must fail the year. */
    private static final String CLEANUP_DELAY_MS = Boolean.getBoolean("year.leak") ? "3600000" : "4000";

    private static final String DAEMON = "kmirrord";
    private static final String OPERATOR = "mirror-operator";

    private static final Map<String, String> BROKER_TIMERS = Map.ofEntries(
            Map.entry("transactional.id.expiration.ms", "10000"),
            Map.entry("transaction.remove.expired.transaction.cleanup.interval.ms", "2000"),
            Map.entry("producer.id.expiration.ms", "30000"),
            Map.entry("producer.id.expiration.check.interval.ms", "5000"),
            Map.entry("offsets.retention.minutes", "2"),
            Map.entry("offsets.retention.check.interval.ms", "5000"),
            Map.entry("connections.max.idle.ms", "60000"),
            Map.entry("connections.max.reauth.ms", "90000"),
            Map.entry("log.retention.check.interval.ms", "5000"),
            Map.entry("log.segment.delete.delay.ms", "1000"),
            Map.entry("log.initial.task.delay.ms", "1000"),
            Map.entry("metadata.log.max.snapshot.interval.ms", "60000"));

    private final ClusterSecurity security;
    private final KafkaCluster cluster;
    private final Admin admin;
    private final StateTopic state;
    private final Daemons daemons;

    AgingSite(Clusters clusters, String name) {
        security = new ClusterSecurity(
                name, CertificateAuthority.create(clusters.dir().resolve(name + "-certificates")));
        Bridges bridges = new Bridges(
                BridgeJar.find(),
                clusters.socketDir(),
                Map.of("disk.floor.bytes", "0", "cleanup.delay.ms", CLEANUP_DELAY_MS));
        KafkaClusterBuilder builder = bridges.installIn(security.addTo(KafkaCluster.builder()));
        BROKER_TIMERS.forEach(builder::property);
        JVM_OPTIONS.forEach(builder::jvmOption);
        cluster = clusters.start(name, builder);
        security.admit(
                cluster,
                List.of(DAEMON, OPERATOR),
                Stream.concat(
                                SiteAcls.ORDERS.of(DAEMON, Role.DAEMON).stream(),
                                SiteAcls.ORDERS.of(OPERATOR, Role.OPERATOR, Role.RECOVERY).stream())
                        .toList());
        admin = clusters.manage(cluster.admin());
        state = clusters.manage(
                StateClients.open(StateTopicConfig.of(cluster.client()), true).join());
        shorten(
                StateTopicConfig.DEFAULT_STATE_TOPIC,
                "segment.ms",
                "min.compaction.lag.ms",
                "max.compaction.lag.ms",
                "delete.retention.ms");
        shorten(StateTopicConfig.DEFAULT_PROGRESS_TOPIC, "segment.ms", "retention.ms");
        Map<String, String> settings = new HashMap<>(Map.of(
                "retry.backoff.max.ms",
                "1000",
                "discovery.interval.ms",
                "2000",
                "heartbeat.interval.ms",
                "2000",
                "cleanup.delay.ms",
                CLEANUP_DELAY_MS,
                "history.max.operations",
                Integer.toString(HISTORY),
                "data.dir",
                dataDir().toString(),
                "salvage.dir",
                dataDir().resolve("salvage").toString()));
        security.client(DAEMON).forEach((key, value) -> settings.put("kafka." + key, value));
        daemons = clusters.manage(new Daemons(
                        LeakingDaemon.class.getName(),
                        cluster,
                        bridges,
                        cluster.dir().resolve(Site.DAEMONS),
                        JavaCommand.ownClassPath(),
                        settings))
                .start();
    }

    private void shorten(String topic, String... timers) {
        answer(admin.incrementalAlterConfigs(Map.of(
                        new ConfigResource(ConfigResource.Type.TOPIC, topic),
                        Stream.of(timers)
                                .map(key -> new AlterConfigOp(new ConfigEntry(key, "60000"), AlterConfigOp.OpType.SET))
                                .toList()))
                .all());
    }

    KafkaCluster cluster() {
        return cluster;
    }

    Admin admin() {
        return admin;
    }

    KafkaNode broker() {
        return cluster.brokers().get(0);
    }

    DaemonProcess daemon() {
        return daemons.beside(broker().id());
    }

    Path dataDir() {
        return cluster.dir()
                .resolve(Site.DAEMONS)
                .resolve(LeakingDaemon.DATA_DIR)
                .toAbsolutePath();
    }

    List<StateRecord> stateRecords() {
        return state.readToEnd(StateView::records).join();
    }

    /** Returns its lines in mirrorctl's file of clusters. */
    String definition() {
        Path config = SecretFile.write(cluster.dir().resolve("operator.properties"), security.client(OPERATOR));
        return cluster.name() + ".bootstrap.servers=" + cluster.bootstrapServers() + "\n" + cluster.name()
                + ".command.config=" + config + "\n";
    }

    /** Creates a user, and makes the other cluster's daemon authenticate as that user. */
    void admitMirror(String user, AgingSite destination) {
        security.admit(cluster, List.of(user), sourcePermissions(user));
        ProfileFiles profiles = destination.daemons.profiles();
        profiles.write(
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
                        profiles.file(user + ".password", security.password(user))
                                .toString()));
    }

    void revoke(String user) {
        answer(admin.alterUserScramCredentials(
                        List.of(new UserScramCredentialDeletion(user, ScramMechanism.SCRAM_SHA_512)))
                .all());
        answer(admin.deleteAcls(sourcePermissions(user).stream()
                        .map(AclBinding::toFilter)
                        .toList())
                .all());
    }

    private static List<AclBinding> sourcePermissions(String user) {
        return SiteAcls.ORDERS.of(user, Role.MIRROR);
    }
}
