// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.rpo;

import static io.kmirrord.it.rpo.LinkedSites.ACCEPTED;
import static io.kmirrord.it.rpo.LinkedSites.CLOSED;
import static io.kmirrord.it.rpo.LinkedSites.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.cli.base.io.CliError;
import io.kmirrord.cli.base.io.ExitCode;
import io.kmirrord.cli.base.rpo.RpoEffects;
import io.kmirrord.it.fixture.Clients;
import io.kmirrord.it.fixture.Committed;
import io.kmirrord.it.fixture.Console;
import io.kmirrord.it.fixture.Metrics;
import io.kmirrord.it.fixture.Records;
import io.kmirrord.testkit.cluster.KafkaCluster;
import io.kmirrord.testkit.cluster.Versions;
import io.kmirrord.testkit.junit.Clusters;
import io.kmirrord.testkit.mirror.DaemonProcess;
import java.util.List;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The commands of docs/protect/enforced-rpo.md, on the oldest and the newest Kafka. The tests build on each other. */
@Tag("rpo")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
final class RpoRunbookIT {
    private static final String SET = "rpo set west --topics payments --yes --max ";

    @RegisterExtension
    static final Clusters CLUSTERS = new Clusters();

    private static LinkedSites pair;

    @BeforeAll
    static void start() {
        pair = LinkedSites.start(CLUSTERS, KafkaCluster.builder().version(Versions.of("4.1")), KafkaCluster.builder());
        List.of("payments", "clicks", "bills", "stock").forEach(topic -> Records.create(pair.west(), topic, 2, 1));
        pair.mirror("west", "payments,clicks", " --set consistent.failover=false");
    }

    private static void rejected(String line, CliError error) {
        assertThat(pair.sites().run(error.exitCode(), "--cluster east " + line)).contains(error.number());
    }

    private static void awaitFinding(String cluster, String code) {
        pair.awaitFinding(cluster, "list", code);
    }

    private static double onSource(String series) {
        return Metrics.sum(pair.sites().site("west").daemons().byNode().values(), series);
    }

    @Test
    @Order(1)
    void anOutageAlertsAndThenClosesOnlyTheLimitedTopic() throws Exception {
        rejected("rpo set west --max 20s", CliError.NOT_AGREED);
        pair.on("east", SET + "20s");
        assertThat(pair.on("east", "list").at("/rpo/limits/0/inForce").asBoolean())
                .isTrue();
        rejected("pause west", CliError.RPO_LIMITED);
        try (Producer<String, String> open = Clients.transactional(pair.west().bootstrapServers(), "open", 120_000)) {
            open.beginTransaction();
            Clients.send(open, "payments", 0, "before the outage");
            pair.cut();
            await(
                    "the warning",
                    () -> onSource("kmirrord_findings{code=\"RPO_AT_RISK\",mirror=\"west\",reason=\"ON_SOURCE\"}")
                            == 1);
            assertThat(pair.write("west", "payments")).isEqualTo(ACCEPTED);
            awaitFinding("west", "RPO_EXCEEDED");
            awaitFinding("east", "RPO_EXCEEDED");
            await("the metric", () -> onSource("kmirrord_rpo_used_ratio{mirror=\"west\"}") == 1);
            pair.awaitWrite("west", "payments", CLOSED);
            Clients.send(open, "clicks", 0, "during the outage");
            open.commitTransaction();
            await("the marker", () -> Committed.read(pair.west(), "payments").containsValue("before the outage"));
        } finally {
            pair.heal();
        }
        pair.awaitWrite("west", "payments", ACCEPTED);
        await("no finding", () -> pair.on("west", "list").at("/rpo/onSource").isEmpty());
    }

    @Test
    @Order(2)
    void aForcedReleaseNeedsOnlyTheSourceAndTheDestinationNoticesIt() {
        pair.on("east", SET + "5s");
        DaemonProcess daemon = pair.sites().site("east").daemons().beside(1);
        rejected("rpo release west --force --yes", CliError.RPO_FAILED);
        daemon.kill();
        pair.awaitWrite("west", "payments", CLOSED);
        // Without named clusters, mirrorctl cannot notify the destination.
        Console released = Console.at(pair.west(), "rpo", "release", "west", "--force", "--yes");
        assertThat(released.exitCode()).as(released.err()).isZero();
        assertThat(released.out()).contains("released: payments", "the destination was not told");
        assertThat(pair.write("west", "payments")).isEqualTo(ACCEPTED);
        daemon.start();
        awaitFinding("east", "RPO_NOT_IN_FORCE");
    }

    @Test
    @Order(3)
    void aReleasedTopicCanBePaused() {
        pair.on("east", SET + "5s");
        pair.on("east", "rpo release west --topics payments --yes");
        assertThat(pair.on("east", "list").at("/rpo/limits")).isEmpty();
        pair.on("east", "pause west");
        rejected(SET + "5s", CliError.RPO_FAILED);
        try (WriteLedger ledger = new WriteLedger(pair.west(), "payments", 2)) {
            ledger.offer(6);
            ledger.awaitProgress();
        }
        pair.on("east", "resume west");
    }

    @Test
    @Order(4)
    void aFailoverClosesTheSourceAndEachReversalMovesTheLimit() {
        pair.on("east", SET + "5s");
        assertThat(pair.on("east", "failover west --yes")
                        .at("/details/RPO limit 5 s")
                        .asText())
                .isEqualTo("payments");
        awaitFinding("west", "RPO_EXCEEDED");
        pair.awaitWrite("west", "payments", CLOSED);
        rejected("rpo release west --yes", CliError.RPO_FAILED);
        assertThat(pair.on("east", "failback west --yes --active east")
                        .path("notes")
                        .toString())
                .contains("east enforces the RPO limit of payments");
        pair.on("west", "rpo set east --topics payments --max 5s --yes");
        assertThat(pair.on("west", "switchover east --yes").path("notes").toString())
                .contains("west enforces the RPO limit of payments");
        assertThat(pair.write("west", "payments")).isEqualTo(ACCEPTED);
        await(
                "the limit",
                () -> pair.on("east", "list").at("/rpo/limits/0/inForce").asBoolean());
        pair.on("east", "promote west --yes --quiet-period 1s");
        pair.awaitWrite("west", "payments", CLOSED);
    }

    @Test
    @Order(5)
    void aLaggingMirrorGetsNoLimitAndARecreatedTopicLosesIt() throws Exception {
        pair.mirror("second", "west.bills", " --set topic.prefix=west. --set fetch.bytes.per.second=100000");
        for (int i = 0; i < 20; i++) {
            Records.write(pair.west(), new TopicPartition("bills", 0), 1, 500_000);
        }
        rejected("rpo set second --max 5s --yes --timeout 5s", CliError.RPO_FAILED);
        assertThat(pair.write("west", "bills")).isEqualTo(ACCEPTED);
        pair.on("east", "config second --set fetch.bytes.per.second=100000000");
        pair.on("east", "rpo set second --max 5s --yes");
        pair.sites()
                .site("west")
                .offsets()
                .admin()
                .deleteTopics(List.of("bills"))
                .all()
                .get();
        Records.create(pair.west(), "bills", 2, 1);
        assertThat(pair.write("west", "bills")).isEqualTo(ACCEPTED);
        awaitFinding("east", "RPO_NOT_IN_FORCE");
        awaitFinding("east", "TOPIC_MISSING");
        assertThat(pair.sites().run(ExitCode.PARTIAL, "--cluster east failover second --yes"))
                .contains(RpoEffects.UNPROVEN + ": west.bills\n")
                .containsPattern("Not available on this cluster\n  west.bills  .*TOPIC_MISSING");
    }

    @Test
    @Order(6)
    void aConsistentFailoverStatesTheBound() {
        pair.mirror("third", "stock", " --set consistent.failover=true");
        pair.on("east", "rpo set third --max 5s --yes");
        await(
                "a recovery point",
                () -> pair.sites()
                                .run("--cluster east plan failover third --consistent")
                                .exitCode()
                        == 0);
        rejected("failover third --consistent --drill --yes", CliError.RPO_LIMITED);
        pair.west().node(1).kill();
        assertThat(pair.on("east", "failover third --consistent --yes")
                        .at("/details/RPO limit 5 s")
                        .asText())
                .isEqualTo("stock");
    }
}
