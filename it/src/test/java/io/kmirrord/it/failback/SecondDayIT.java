// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.failback;

import static io.kmirrord.it.failback.UnevenSites.awaitEnd;
import static io.kmirrord.it.failback.UnevenSites.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.cli.base.io.ExitCode;
import io.kmirrord.it.fixture.AclTable;
import io.kmirrord.it.fixture.Clients;
import io.kmirrord.it.fixture.Console;
import io.kmirrord.it.fixture.DaemonPages;
import io.kmirrord.it.fixture.Records;
import io.kmirrord.it.fixture.Site;
import io.kmirrord.it.fixture.TopicChanges;
import io.kmirrord.testkit.cluster.KafkaCluster;
import io.kmirrord.testkit.cluster.KafkaNode;
import io.kmirrord.testkit.junit.Clusters;
import io.kmirrord.testkit.security.CertificateAuthority;
import io.kmirrord.testkit.security.SecuredListeners;
import io.kmirrord.testkit.security.TokenServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The operations after the first start, on a west whose bridge does not allow one topic. The tests build on each other. */
@Tag("failback")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
final class SecondDayIT {
    @RegisterExtension
    static final Clusters CLUSTERS = new Clusters();

    private static final String ALLOWED = "orders*,table*,tokens";
    private static final String MOVED = " --topics orders.*,table.*";
    private static final Map<String, String> TABLE =
            Map.of("cleanup.policy", "compact", "max.compaction.lag.ms", "3600000");
    private static final TopicPartition ORDERS = new TopicPartition("orders", 0);
    private static final TopicPartition RECOVERED = new TopicPartition("orders.recovered", 0);

    private static Site west;
    private static Site east;
    private static TokenServer tokens;
    private static Map<String, String> environment;

    @BeforeAll
    static void start() throws IOException {
        SecuredListeners listeners =
                new SecuredListeners(CertificateAuthority.create(CLUSTERS.dir().resolve("certificates")));
        tokens = CLUSTERS.manage(TokenServer.start(listeners.tokens(), "mirror", "secret"));
        List<Site> sites = CLUSTERS.both(
                () -> CLUSTERS.manage(Site.withBridges(
                        CLUSTERS,
                        "west",
                        AclTable.authorized(listeners.addTo(KafkaCluster.builder()))
                                .property("allow.everyone.if.no.acl.found", "true"),
                        Map.of("topics.allowed", ALLOWED))),
                () -> CLUSTERS.manage(Site.withBridges(
                        CLUSTERS, "east", KafkaCluster.builder(), Map.of("topics.allowed", ALLOWED + ",payments"))),
                List::of);
        west = sites.getFirst();
        east = sites.getLast();
        String westServers = west.cluster().bootstrapServers();
        String eastServers = east.cluster().bootstrapServers();
        west.daemons().profiles().write("east", Map.of("bootstrap.servers", eastServers));
        east.daemons().profiles().write("west", Map.of("bootstrap.servers", westServers));
        east.daemons()
                .profiles()
                .write(
                        "oauth",
                        Map.of(
                                "bootstrap.servers", listeners.address(SecuredListeners.Listener.SASL),
                                "security.protocol", "SASL_PLAINTEXT",
                                "sasl.mechanism", "OAUTHBEARER",
                                "sasl.oauthbearer.token.endpoint.url", tokens.url(),
                                "sasl.oauthbearer.client.credentials.client.id", "mirror",
                                "sasl.oauthbearer.client.credentials.client.secret.file",
                                        east.daemons()
                                                .profiles()
                                                .file("secret", "secret")
                                                .toString(),
                                "unencrypted.credentials.allowed", "true"));
        Path file = Files.writeString(
                CLUSTERS.dir().resolve("clusters.properties"),
                "west.bootstrap.servers=" + westServers + "\neast.bootstrap.servers=" + eastServers + "\n");
        environment = Map.of("MIRRORCTL_CLUSTERS", file.toString());
        List.of("orders", "payments", "invoices", "refunds", "tokens")
                .forEach(topic -> Records.create(west.cluster(), topic, 1, 1));
        Records.create(west.cluster(), new NewTopic("table", 1, (short) 1).configs(TABLE));
        Records.write(west.cluster(), ORDERS, 10, "common");
        run(ExitCode.OK, "east create west --source west --topics orders,table,payments");
        run(ExitCode.OK, "east start west");
        awaitEnd(east, ORDERS, 10);
    }

    private static String run(int exitCode, String line) {
        Console run = Console.script(environment, ("--cluster " + line).split(" ", -1));
        System.out.println("$ " + line + "\n" + run.err() + run.out());
        assertThat(run.exitCode()).as(line + "\n" + run.out() + run.err()).isEqualTo(exitCode);
        return (run.out() + run.err()).replaceAll("\\s+", " ");
    }

    private static String output(String line) {
        Console run = Console.script(environment, ("--cluster " + line).split(" ", -1));
        return (run.out() + run.err()).replaceAll("\\s+", " ");
    }

    private static Map<String, String> compactionConfigs(Site site) throws Exception {
        ConfigResource table = new ConfigResource(ConfigResource.Type.TOPIC, "table");
        return site.offsets().admin().describeConfigs(List.of(table)).all().get().values().stream()
                .flatMap(config -> config.entries().stream())
                .filter(entry -> entry.source() == ConfigEntry.ConfigSource.DYNAMIC_TOPIC_CONFIG)
                .filter(entry -> entry.name().matches("cleanup.*|max.compaction.*|delete.retention.*|min.cleanable.*"))
                .collect(Collectors.toMap(ConfigEntry::name, ConfigEntry::value));
    }

    @Test
    @Order(1)
    void theRunningBridgeOfTheSourceDecidesOnTheWayBack() {
        eventually(
                () -> assertThat(output("east check west --strict")).contains("do not allow these topics", "payments"));
        assertThat(run(ExitCode.REFUSED, "east plan switchover west"))
                .contains("topics.allowed lacks payments on node 1 of west");
        assertThat(run(ExitCode.OK, "east plan switchover west --prepare" + MOVED))
                .contains("the way back is prepared")
                .doesNotContain("nothing written", "Next:");
    }

    @Test
    @Order(2)
    void aRejectedStartNamesAllCauses() {
        CLUSTERS.manage(new AclTable(west.cluster()))
                .put(new AclBinding(
                        new ResourcePattern(ResourceType.TOPIC, "invoices", PatternType.LITERAL),
                        new AccessControlEntry("User:shop", "*", AclOperation.READ, AclPermissionType.ALLOW)));
        for (String options : List.of(" --dry-run", "")) {
            assertThat(run(ExitCode.REFUSED, "east start west --topics invoices" + options))
                    .contains("hidden from the mirror", "--accept WIDER_ACCESS", "topics.allowed lacks invoices")
                    .contains("permissions are missing", "--topic invoices", "If setup generated this site");
        }
        assertThat(run(ExitCode.REFUSED, "east start west --topics refunds --dry-run"))
                .contains("topics.allowed lacks refunds", "If setup generated this site")
                .doesNotContain("permissions are missing", "WIDER_ACCESS");
        assertThat(run(ExitCode.REFUSED, "east start west --topics orders-typo"))
                .doesNotContain("setup");
    }

    @Test
    @Order(3)
    void aTransactionThatWestAbortsIsNoWrite() throws Exception {
        run(ExitCode.OK, "east pause west --topics orders");
        Records.write(west.cluster(), ORDERS, 3, "lost");
        Producer<String, String> open = Clients.transactional(west.cluster().bootstrapServers(), "shop", 600_000);
        open.beginTransaction();
        Clients.send(open, "orders", 0, "open");
        west.cluster().nodes().forEach(KafkaNode::kill);
        open.close(Duration.ZERO);
        assertThat(run(ExitCode.OK, "east failover west --yes")).contains("delete.retention.ms=691200000");
        new TopicChanges(east.offsets().admin())
                .set(
                        "table",
                        Map.of(
                                "delete.retention.ms",
                                "691200000",
                                "min.cleanable.dirty.ratio",
                                "1",
                                "max.compaction.lag.ms",
                                Long.toString(Long.MAX_VALUE)));
        Records.write(east.cluster(), ORDERS, 1, "new");
        west.cluster().nodes().forEach(KafkaNode::launch);
        west.cluster().awaitReady(Duration.ofMinutes(2));
        // As after a timeout. If that expired during the restart, Kafka would skip the marker of the leaderless
        // partition.
        west.offsets().admin().fenceProducers(List.of("shop")).all().get();
        awaitEnd(west, ORDERS, 15);

        eventually(() -> assertThat(output("east plan failback west"))
                .contains("topics.allowed lacks payments on node 1 of west"));
        String plan = run(ExitCode.OK, "east plan failback west" + MOVED);
        assertThat(compactionConfigs(east)).as("no standby yet").containsEntry("min.cleanable.dirty.ratio", "1.0");
        run(ExitCode.OK, "east failback west --yes --active east --confirm-loss 5" + MOVED);
        assertThat(plan).contains("--confirm-loss 5").doesNotContain("both clusters", "--active");
    }

    @Test
    @Order(4)
    void theAdvisedConfigsAreRestoredOnceWestHasCaughtUp() {
        eventually(() -> assertThat(compactionConfigs(east)).isEqualTo(TABLE));
    }

    @Test
    @Order(5)
    void aRecoveredTopicFollowsItsTopicButReplacesNoneAndBlocksNoMove() throws Exception {
        TopicPartition taken = new TopicPartition("table.recovered", 0);
        Records.create(west.cluster(), taken.topic(), 1, 1);
        Records.write(west.cluster(), taken, 2, "west's own");
        Records.create(east.cluster(), taken.topic(), 1, 1);
        run(ExitCode.OK, "west salvage replay east --peer east");
        eventually(() -> assertThat(output("west describe east --all")).contains("orders.recovered"));
        awaitEnd(west, RECOVERED, 3);

        assertThat(run(ExitCode.OK, "west switchover east --yes"))
                .contains("table.recovered: this recovered topic stays on the source");
        Records.write(west.cluster(), RECOVERED, 1, "writable");
        awaitEnd(east, RECOVERED, west.offsets().require(RECOVERED).highWatermark());
        assertThat(west.offsets().require(taken).highWatermark()).isEqualTo(2);
        assertThat(run(ExitCode.OK, "east export")).doesNotContain("recovered");
        // West was still delaying the lower retention when it took over.
        eventually(() -> assertThat(compactionConfigs(west)).isEqualTo(TABLE));

        west.offsets().admin().deleteTopics(List.of(RECOVERED.topic())).all().get();
        eventually(() -> assertThat(output("east describe west --all --topics orders.recovered"))
                .contains("STOPPED"));
        Records.create(west.cluster(), RECOVERED.topic(), 1, 1);
        assertThat(run(ExitCode.OK, "east plan switchover west --all" + MOVED))
                .contains("orders.recovered: this recovered topic stays");
    }

    @Test
    @Order(6)
    void aTokenEndpointThatIsDownIsNoLostSource() {
        run(ExitCode.OK, "east create oauth --source oauth --topics tokens");
        run(ExitCode.OK, "east start oauth");
        tokens.status(503);
        east.daemons().beside(1).kill();
        east.daemons().beside(1).start();
        try {
            eventually(() ->
                    assertThat(output("east describe oauth --all")).contains("SOURCE_AUTHENTICATION_UNAVAILABLE"));
            String described = output("east describe oauth --all");
            System.out.println(described);
            assertThat(described).doesNotContain("SOURCE_UNREACHABLE", "plan failover");
        } finally {
            tokens.status(200);
        }
        Records.write(west.cluster(), new TopicPartition("tokens", 0), 1, "after");
        awaitEnd(east, new TopicPartition("tokens", 0), 1);
    }

    @Test
    @Order(7)
    void retiringAStandbyMovesNoClient() throws Exception {
        assertThat(run(ExitCode.OK, "east stop oauth --yes")).contains("keep the applications on the source");
        assertThat(DaemonPages.read(east.daemons().beside(1), "/active/oauth")).contains("mixed");
        assertThat(run(ExitCode.OK, "east delete oauth --dry-run")).doesNotContain("load balancer");

        run(ExitCode.OK, "east failover oauth --yes --accept SOURCE_RUNNING");
        eventually(() -> assertThat(DaemonPages.read(east.daemons().beside(1), "/active/oauth"))
                .contains("active"));
    }
}
