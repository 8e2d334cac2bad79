// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.permissions;

import static io.kmirrord.it.fixture.AdminAnswers.answer;
import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.model.permission.Role;
import io.kmirrord.testkit.cluster.KafkaNode;
import io.kmirrord.testkit.cluster.NodeOptions;
import io.kmirrord.testkit.mirror.Bridges;
import io.kmirrord.testkit.security.SiteAcls;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;

/**
 * A change by an administrator that leaves the processes of a standby running.
 *
 * @param printed the cause and the advice that {@code check} must print; empty if a failover must succeed despite the fault
 */
record SilentFault(String name, Change change, List<String> printed) {
    private static final String DAEMONS = "User:" + SecuredDestination.DAEMONS;
    private static final String GRANT = "grant the permission";
    private static final String CORRECT = "correct kafka.sasl.* and kafka.ssl.*";
    private static final String BRIDGE = "run every controller with a storage bridge";

    interface Change {
        /** Returns the cure, which does no more than the printed advice says. */
        AutoCloseable apply(Standby standby) throws Exception;
    }

    private static SilentFault of(String name, Change change, String... printed) {
        return new SilentFault(name, change, List.of(printed));
    }

    static Stream<SilentFault> all() {
        return Stream.concat(
                rights().stream().map(SilentFault::without),
                Stream.of(
                        of(
                                "a password changed on the brokers",
                                SilentFault::changedPassword,
                                DAEMONS + " cannot authenticate",
                                CORRECT),
                        of(
                                "a password changed in the file too, and all connections closed",
                                SilentFault::rotatedPassword),
                        of("another principal, and the first without ACLs", SilentFault::otherPrincipal),
                        of(
                                "a deleted truststore",
                                SilentFault::deletedTruststore,
                                "NoSuchFileException",
                                "trust.pem",
                                CORRECT),
                        of("an unusable data.dir", standby -> replacedByFile(standby.daemonFile("data-1"))),
                        of("an unusable salvage.dir", standby -> replacedByFile(standby.daemonFile("salvage"))),
                        of(
                                "an unusable salvage.dir with consistent failover",
                                SilentFault::withoutSalvage,
                                "salvage is not writable",
                                "make salvage.dir"),
                        of(
                                "a denied DESCRIBE on the cluster",
                                SilentFault::deniedDescribe,
                                "needs DESCRIBE on the cluster",
                                GRANT),
                        of(
                                "a controller without the agent",
                                SilentFault::withoutAgent,
                                "it runs without a storage bridge",
                                BRIDGE),
                        of(
                                "a controller of an unsupported version",
                                SilentFault::unsupported,
                                "controller ",
                                "storage bridge",
                                BRIDGE),
                        of(
                                "a controller that accepts no new connection",
                                SilentFault::connectionLimit,
                                "a new connection to it failed",
                                "let the brokers connect"),
                        of(
                                "a lowered transaction.max.timeout.ms",
                                SilentFault::shortTransactions,
                                "transaction.max.timeout.ms=5000",
                                "raise transaction.max.timeout.ms"),
                        of("a stopped controller", SilentFault::stoppedController),
                        of("a narrowed topics.allowed", SilentFault::narrowedTopics)));
    }

    static List<AclBinding> rights() {
        return SiteAcls.ORDERS.of(SecuredDestination.DAEMONS, Role.DAEMON);
    }

    private static SilentFault without(AclBinding acl) {
        String right = acl.entry().operation() + " on " + acl.pattern().name().replace("*", "all groups");
        List<String> printed = switch (right) {
            case "READ on __mirror_state" -> List.of("needs READ on topic __mirror_state", GRANT);
            // The daemon cannot report anything to mirrorctl.
            case "WRITE on __mirror_state" -> List.of("/readyz names the cause", "a missing permission");
            case "WRITE on kmirrord-__mirror_state-" -> List.of("needs WRITE on the transactional ids", GRANT);
            // It is the only grant that implies DESCRIBE on the cluster.
            case "ALTER on kafka-cluster" -> List.of("needs DESCRIBE on the cluster", GRANT);
            default -> List.of();
        };
        return new SilentFault(
                "no " + right,
                standby -> {
                    standby.acls(false, List.of(acl));
                    return () -> standby.acls(true, List.of(acl));
                },
                printed);
    }

    private static AutoCloseable deniedDescribe(Standby standby) {
        List<AclBinding> denied = List.of(new AclBinding(
                new ResourcePattern(ResourceType.CLUSTER, "kafka-cluster", PatternType.LITERAL),
                new AccessControlEntry(DAEMONS, "*", AclOperation.DESCRIBE, AclPermissionType.DENY)));
        standby.acls(true, denied);
        return () -> standby.acls(false, denied);
    }

    static AutoCloseable withoutAgent(Standby standby) {
        KafkaNode controller = standby.inactiveController();
        standby.restart(controller.reconfigure(NodeOptions::withoutAgent));
        return () -> standby.restart(standby.site.bridges().installIn(controller));
    }

    /** The adapter of another Kafka version fails the link check, as an unsupported version does. */
    private static AutoCloseable unsupported(Standby standby) {
        KafkaNode controller = standby.inactiveController();
        standby.restart(controller.reconfigure(
                options -> options.environment("JAVA_TOOL_OPTIONS", "-Dkmirrord.bridge.adapter=4.1")));
        return () -> standby.restart(controller.reconfigure(options -> options.environment("JAVA_TOOL_OPTIONS", "")));
    }

    /** Like a new firewall rule, the limit spares the open connections. */
    private static AutoCloseable connectionLimit(Standby standby) {
        Map<String, Object> client = new HashMap<>(standby.site.cluster().client());
        client.remove("bootstrap.servers");
        client.put(
                "bootstrap.controllers",
                standby.site.cluster().node(standby.quorum().leaderId()).address());
        Admin controllers = Admin.create(client);
        ConfigResource node = new ConfigResource(
                ConfigResource.Type.BROKER,
                String.valueOf(standby.inactiveController().id()));
        ConfigEntry limit = new ConfigEntry("max.connections.per.ip.overrides", "127.0.0.1:0");
        answer(controllers
                .incrementalAlterConfigs(Map.of(node, List.of(new AlterConfigOp(limit, AlterConfigOp.OpType.SET))))
                .all());
        return () -> {
            try (controllers) {
                answer(controllers
                        .incrementalAlterConfigs(
                                Map.of(node, List.of(new AlterConfigOp(limit, AlterConfigOp.OpType.DELETE))))
                        .all());
            }
        };
    }

    private static AutoCloseable shortTransactions(Standby standby) {
        KafkaNode broker = standby.site.cluster().node(1);
        broker.reconfigure(options -> options.property("transaction.max.timeout.ms", "5000"))
                .restart();
        return () -> broker.reconfigure(options -> options.property("transaction.max.timeout.ms", "15000"))
                .restart();
    }

    private static AutoCloseable stoppedController(Standby standby) {
        KafkaNode controller = standby.site.cluster().node(standby.quorum().leaderId());
        controller.stop();
        standby.awaitReady();
        return () -> standby.restart(controller);
    }

    private static AutoCloseable changedPassword(Standby standby) {
        String password = UUID.randomUUID().toString();
        standby.password(password);
        return () -> standby.login(SecuredDestination.DAEMONS, password);
    }

    private static AutoCloseable rotatedPassword(Standby standby) throws Exception {
        changedPassword(standby).close();
        standby.site.cluster().node(1).restart();
        return () -> {};
    }

    private static AutoCloseable otherPrincipal(Standby standby) throws IOException {
        standby.site
                .security()
                .admit(
                        standby.site.cluster(),
                        List.of("second"),
                        rights().stream()
                                .map(acl -> new AclBinding(
                                        acl.pattern(),
                                        new AccessControlEntry(
                                                "User:second", "*", acl.entry().operation(), AclPermissionType.ALLOW)))
                                .toList());
        standby.login("second", standby.site.security().password("second"));
        standby.awaitReady();
        standby.acls(false, rights());
        return () -> {
            standby.acls(true, rights());
            changedPassword(standby).close();
        };
    }

    private static AutoCloseable deletedTruststore(Standby standby) throws IOException {
        Path original = standby.site.security().trustedAuthorities();
        Path copy = Files.copy(original, standby.daemonFile("trust.pem"));
        standby.credential("ssl.truststore.location", copy.toString());
        standby.awaitReady();
        Files.delete(copy);
        return () -> standby.credential("ssl.truststore.location", original.toString());
    }

    /** Permissions would not stop a test that runs as root. */
    private static AutoCloseable replacedByFile(Path dir) throws IOException {
        Path saved = Files.move(Files.createDirectories(dir), dir.resolveSibling("saved"));
        Files.createFile(dir);
        return () -> Files.move(saved, dir, StandardCopyOption.REPLACE_EXISTING);
    }

    private static AutoCloseable withoutSalvage(Standby standby) throws IOException {
        standby.succeeds("config west --set consistent.failover=true");
        AutoCloseable restore = replacedByFile(standby.daemonFile("salvage"));
        return () -> {
            restore.close();
            String cured = standby.run("check west").out();
            standby.succeeds("config west --unset consistent.failover");
            assertThat(cured).doesNotContain("rehearsal:");
        };
    }

    private static AutoCloseable narrowedTopics(Standby standby) {
        Bridges usual = standby.site.bridges();
        KafkaNode broker = standby.site.cluster().node(1);
        new Bridges(usual.jar(), usual.socketDir(), Map.of("disk.floor.bytes", "0", "topics.allowed", "other"))
                .installIn(broker)
                .restart();
        return () -> usual.installIn(broker).restart();
    }

    @Override
    public String toString() {
        return name;
    }
}
