// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.switchover;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.cli.base.io.ExitCode;
import io.kmirrord.it.fixture.Clients;
import io.kmirrord.it.fixture.Committed;
import io.kmirrord.it.fixture.Console;
import io.kmirrord.it.fixture.Records;
import io.kmirrord.it.fixture.TwoSites;
import io.kmirrord.testkit.cluster.KafkaCluster;
import io.kmirrord.testkit.cluster.Versions;
import io.kmirrord.testkit.junit.Clusters;
import io.kmirrord.testkit.mirror.DaemonProcess;
import io.kmirrord.testkit.mirror.Daemons;
import io.kmirrord.testkit.process.JavaCommand;
import io.kmirrord.testkit.process.Poll;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Switchovers that are rejected, time out or are aborted, on Kafka 4.2 and 4.3. The tests build on each other. */
@Tag("switchover")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
final class SwitchoverIT {
    private static final Duration SOON = Duration.ofSeconds(60);
    private static final String TO_EAST = TwoSites.switchoverTo("east");
    private static final String ABORT = TO_EAST + " --abort";

    @RegisterExtension
    static final Clusters CLUSTERS = new Clusters();

    private static TwoSites sites;

    @BeforeAll
    static void start() {
        sites = TwoSites.start(
                CLUSTERS,
                KafkaCluster.builder().version(Versions.of("4.2")),
                KafkaCluster.builder().version(Versions.of("4.3")));
        List.of("t-orders", "t-other", "unmirrored")
                .forEach(topic -> Records.create(sites.cluster("west"), topic, 2, 1));
        sites.mirror("t-.*", "consistent.failover=false");
    }

    /** Returns the name of the error of one write, or "accepted". */
    private static String write(String cluster, String topic) {
        return writeVia(sites.cluster(cluster).bootstrapServers(), topic);
    }

    private static String writeVia(String bootstrap, String topic) {
        try (Producer<String, String> producer =
                Clients.producer(bootstrap, "enable.idempotence", false, "retries", 0, "max.block.ms", 5_000)) {
            Clients.send(producer, topic, 0, "probe");
            return "accepted";
        } catch (Exception e) {
            return e.getClass().getSimpleName();
        }
    }

    private static void requireWestActive() {
        assertThat(Poll.until(SOON, () -> write("west", "t-orders").equals("accepted")))
                .isTrue();
        assertThat(write("east", "t-orders")).isEqualTo("PolicyViolationException");
    }

    @Test
    @Order(0)
    void aDaemonThatReachesTheOtherClusterDoesNothing() {
        Map<String, String> settings =
                Map.of("bootstrap.servers", sites.cluster("east").bootstrapServers());
        Path dir = CLUSTERS.dir().resolve("misconfigured");
        try (Daemons daemons = new Daemons(
                sites.cluster("west"), sites.site("west").bridges(), dir, JavaCommand.ownClassPath(), settings)) {
            DaemonProcess daemon = daemons.start().beside(1);
            Poll.until(SOON, () -> daemon.logTail(20).contains("but the bridge belongs to cluster"));
            assertThat(daemon.logTail(20))
                    .contains("correct bootstrap.servers or bridge.socket")
                    .doesNotContain("is open");
        }
    }

    @Test
    @Order(1)
    void aPlanChangesNothingAndBadClientsAreRejected() {
        assertThat(sites.run(ExitCode.OK, "--cluster east plan switchover west"))
                .contains("read-only on west: t-orders, t-other", "would create mirror east on west");
        assertThat(sites.run(ExitCode.USAGE, TO_EAST + " --move-listener PLAINTEXT"))
                .contains("KM1019", "which are: EXTERNAL");
        assertThat(sites.run(ExitCode.USAGE, TO_EAST + " --move-principal orders"))
                .contains("such as User:orders");
        assertThat(sites.run(ExitCode.OK, ABORT)).contains("nothing to do");
        requireWestActive();
    }

    @Test
    @Order(2)
    void aTransactionThatStaysOpenIsNamedAndCanStillCommit() throws Exception {
        String west = sites.cluster("west").bootstrapServers();
        try (Producer<String, String> slow = Clients.transactional(west, "slow", 120_000)) {
            slow.beginTransaction();
            Clients.send(slow, "t-orders", 0, "first");
            assertThat(sites.run(ExitCode.LAGGING, TO_EAST + " --timeout 8s"))
                    .contains("KM6002", "these transactional ids have an open transaction: slow");
            Clients.send(slow, "t-orders", 1, "second");
            slow.commitTransaction();
        }
        requireWestActive();
    }

    @Test
    @Order(3)
    void anAbortReopensAClosedSource() throws Exception {
        Interruption.killAt(sites, TO_EAST, "replicating the remaining");
        assertThat(write("west", "t-orders")).isEqualTo("NotEnoughReplicasException");
        try (Producer<String, String> unrelated =
                Clients.transactional(sites.cluster("west").bootstrapServers(), "unrelated")) {
            unrelated.beginTransaction();
            Clients.send(unrelated, "unmirrored", 0, "unaffected");
            unrelated.commitTransaction();
        }
        assertThat(sites.run(ExitCode.OK, ABORT)).contains("aborted");
        requireWestActive();
    }

    @Test
    @Order(4)
    void anAbortWinsAgainstACommandThatIsAboutToCommit() {
        Console run = Interruption.at(sites, TO_EAST, "committing", () -> sites.run(ExitCode.OK, ABORT));
        assertThat(run.exitCode()).as(run.err()).isEqualTo(ExitCode.LAGGING);
        requireWestActive();
    }

    @Test
    @Order(5)
    void theSourceReopensWhenTheCommandHasDied() {
        Interruption.killAt(sites, TO_EAST + " --timeout 8s", "committing");
        assertThat(write("west", "t-orders")).isEqualTo("NotEnoughReplicasException");
        sites.site("west").daemons().beside(1).kill();
        sites.site("west").daemons().start();
        requireWestActive();
    }

    @Test
    @Order(6)
    void aCommittedSwitchoverIsAbortedOnlyByForce() {
        Interruption.killAt(sites, TO_EAST, ": opening");
        assertThat(sites.run(ExitCode.REFUSED, ABORT)).contains("KM2032", "it is committed");
        assertThat(write("west", "t-orders")).isEqualTo("NotEnoughReplicasException");
        sites.run(ExitCode.OK, ABORT + " --force");
        requireWestActive();
    }

    @Test
    @Order(7)
    void anAbortDoesNotNeedTheDestination() {
        Interruption.killAt(sites, TO_EAST + " --timeout 10m", "committing");
        sites.cluster("east").node(1).kill();
        assertThat(sites.run(ExitCode.OK, ABORT + " --peer west")).contains("east was not checked");
        sites.cluster("east").node(1).start();
        requireWestActive();
        assertThat(Poll.until(
                        SOON,
                        () -> sites.run("--cluster east plan switchover west").exitCode() == ExitCode.OK))
                .isTrue();
    }

    private static Consumer<String, String> member(String cluster) {
        Consumer<String, String> consumer = new KafkaConsumer<>(
                Map.of("bootstrap.servers", sites.cluster(cluster).bootstrapServers(), "group.id", "billing"),
                new StringDeserializer(),
                new StringDeserializer());
        consumer.subscribe(List.of("t-other"));
        assertThat(Poll.until(
                        SOON,
                        () -> consumer.poll(Duration.ofMillis(100)).isEmpty()
                                && !consumer.assignment().isEmpty()))
                .isTrue();
        consumer.assignment().forEach(consumer::position);
        consumer.commitSync();
        return consumer;
    }

    @Test
    @Order(8)
    void selectedTopicsSwitchAloneAndAGroupOnBothClustersNeedsConfirmation() throws Exception {
        String other = TO_EAST + " --topics t-other";
        sites.run(ExitCode.OK, "--cluster east config west --set retry.max.attempts=77");
        ConfigResource topic = new ConfigResource(ConfigResource.Type.TOPIC, "t-other");
        AlterConfigOp larger =
                new AlterConfigOp(new ConfigEntry("max.message.bytes", "2000000"), AlterConfigOp.OpType.SET);
        sites.site("west")
                .offsets()
                .admin()
                .incrementalAlterConfigs(Map.of(topic, List.of(larger)))
                .all()
                .get();
        try (Consumer<String, String> onWest = member("west");
                Consumer<String, String> onEast = member("east")) {
            assertThat(onEast.assignment()).isEqualTo(onWest.assignment());
            assertThat(sites.run(ExitCode.REFUSED, other + " --timeout 8s"))
                    .contains("group billing", "--confirm-consumers");
            assertThat(sites.run(ExitCode.OK, other + " --confirm-consumers"))
                    .contains("group billing has active members");
        }
        assertThat(sites.run(ExitCode.OK, "--cluster west config east")).containsPattern("retry.max.attempts\\W+77");
        assertThat(sites.site("east")
                        .offsets()
                        .admin()
                        .describeConfigs(List.of(topic))
                        .all()
                        .get()
                        .values()
                        .iterator()
                        .next()
                        .entries())
                .anyMatch(entry -> entry.name().equals("max.message.bytes")
                        && entry.value().equals("2000000"));
        assertThat(write("east", "t-other")).isEqualTo("accepted");
        assertThat(write("west", "t-other")).isEqualTo("PolicyViolationException");
        requireWestActive();
    }

    @Test
    @Order(9)
    void anOpenedDestinationCannotBeAbortedAndALateTopicIsReported() {
        Console late = Interruption.at(sites, TO_EAST, "is writable", () -> {
            assertThat(sites.run(ExitCode.REFUSED, ABORT + " --force")).contains("east has been opened");
            Records.create(sites.cluster("west"), "t-late", 1, 1);
            assertThat(write("west", "t-late")).isEqualTo("accepted");
        });
        assertThat(late.exitCode()).as(late.out() + late.err()).isEqualTo(ExitCode.PARTIAL);
        assertThat(late.out()).contains("left behind: ", "t-late");

        sites.run(ExitCode.OK, "--cluster east start west --topics t-late");
        assertThat(sites.moveTo("east")).contains("all 5 partitions are done");
        assertThat(Committed.read(sites.cluster("east"), "t-late")).containsValue("probe");
        assertThat(sites.run(ExitCode.REFUSED, ABORT)).contains("it is complete");
    }

    @Test
    @Order(10)
    void aFailoverToTheOldSourceAdmitsItsClientsAgain() {
        sites.repoint("west");
        assertThat(writeVia(sites.bootstrapName(), "unmirrored")).isEqualTo("TimeoutException");
        sites.run(ExitCode.OK, "--cluster west failover east --topics t-orders --yes");
        assertThat(writeVia(sites.bootstrapName(), "t-orders")).isEqualTo("accepted");
        assertThat(sites.run(ExitCode.REFUSED, TwoSites.switchoverTo("west")))
                .contains("t-orders was stopped without a switchover");
    }
}
