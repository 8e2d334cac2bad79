// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.clients;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.kmirrord.cli.base.io.ExitCode;
import io.kmirrord.it.fixture.Clients;
import io.kmirrord.it.fixture.Records;
import io.kmirrord.it.fixture.Tour;
import io.kmirrord.it.fixture.TwoSites;
import io.kmirrord.testkit.cluster.KafkaCluster;
import io.kmirrord.testkit.junit.Clusters;
import io.kmirrord.testkit.process.ProcessSpec;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.apache.kafka.clients.producer.Producer;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The Connect row of docs/applications/applications.md: a worker with an exactly-once source and a sink. The tests build on each other. */
@Tag("applications")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
final class ConnectIT {
    private static final String TOPIC = Client.CONNECT.id();
    private static final String OTHER_TOPIC = "app-other";
    private static final String PLAN = "--cluster east plan switchover west";
    private static final String TO_RESTART = "transactional ids to restart: ";

    /** The source task, and the leader's writer of the config topic. */
    private static final String IDS = TO_RESTART + TOPIC + "-source-0, connect-cluster-" + TOPIC;

    @RegisterExtension
    static final Clusters CLUSTERS = new Clusters();

    private static TwoSites sites;
    private static Tour tour;
    private static ConnectWorker connect;
    private static Application worker;

    @BeforeAll
    static void runOnWest() throws IOException {
        sites = TwoSites.start(CLUSTERS, KafkaCluster.builder(), KafkaCluster.builder());
        Records.create(sites.cluster("west"), TOPIC, 1, 1);
        Records.create(sites.cluster("west"), OTHER_TOPIC, 1, 1);
        connect = CLUSTERS.manage(new ConnectWorker(dir("worker")));
        worker = CLUSTERS.manage(new Application(command(connect, sites.bootstrapName())));
        connect.startConnectors();
        awaitProgress();
        tour = new Tour(sites);
        sites.mirror("app-.*");
    }

    @Test
    @Order(0)
    void thePlanNamesTheTransactionalProducersOfTheSelectedTopics() throws Exception {
        assertThat(sites.run(ExitCode.OK, PLAN)).contains(IDS + "\n");

        Records.write(sites.cluster("west"), OTHER_TOPIC, 1, 10);
        assertThat(sites.run(ExitCode.OK, PLAN + " --topics " + OTHER_TOPIC)).contains(TO_RESTART + "none");
        try (Producer<String, String> producer = Clients.transactional(sites.bootstrapName(), "first-transaction")) {
            producer.beginTransaction();
            Clients.send(producer, OTHER_TOPIC, 0, "open");
            assertThat(sites.run(ExitCode.OK, PLAN + " --topics " + OTHER_TOPIC))
                    .contains(TO_RESTART + "first-transaction\n");
            producer.commitTransaction();
        }
    }

    @Test
    @Order(1)
    void aWorkerOnTheStandbyIsAFindingUntilItStops() throws IOException {
        ConnectWorker second = CLUSTERS.manage(new ConnectWorker(dir("standby")));
        try (Application standby =
                new Application(command(second, sites.cluster("east").bootstrapServers()))) {
            soon().failFast(() -> !standby.isAlive())
                    .untilAsserted(() ->
                            assertThat(describe()).contains("NOT_SYNCED", "CONNECT_ON_BOTH", ConnectWorker.SINK_GROUP));
            List<Long> delivered = worker.values();
            assertThat(Set.copyOf(delivered)).as("distinct records in the sink").hasSizeLessThan(delivered.size());
            assertThat(sites.run(ExitCode.OK, PLAN + " --confirm-consumers")).contains("CONNECT_ON_BOTH");
        }
        soon().untilAsserted(() -> assertThat(describe()).contains("MIRRORING").doesNotContain("CONNECT_ON_BOTH"));
        // The sink's group has run on both clusters. Its deletion is rejected until the member's session has ended.
        soon().ignoreExceptions().until(() -> {
            sites.site("east")
                    .offsets()
                    .admin()
                    .deleteConsumerGroups(List.of(ConnectWorker.SINK_GROUP))
                    .all()
                    .get();
            return true;
        });
        soon().untilAsserted(() -> assertThat(describe()).doesNotContain("GROUP_ON_BOTH"));
    }

    @Test
    @Order(2)
    void afterASwitchoverAndARestartEveryLineIsWrittenOnce() {
        assertThat(sites.moveTo("east")).contains(IDS, "Lost: 0 records");
        worker.close();
        resume("east");
        // East keeps the mirrored producers of a partition until its first local write, and has no ids for them.
        assertThat(sites.run(ExitCode.OK, "--cluster west plan switchover east"))
                .contains(TO_RESTART + TOPIC + "-source-0", "; unknown for ")
                .doesNotContain("CONNECT_ON_BOTH");
        assertThat(sites.moveTo("east")).as("a repeated command").contains(TO_RESTART + "unknown");
    }

    @Test
    @Order(3)
    void afterTheSwitchBackEveryLineIsWrittenOnce() {
        assertThat(sites.moveTo("west")).contains("Lost: 0 records");
        worker.close();
        resume("west");
    }

    @Test
    @Order(4)
    void afterAPromotionEveryLineIsWrittenOnce() {
        worker.stop();
        tour.awaitNoMembersOnEast(ConnectWorker.SINK_GROUP);
        tour.promoteEast();
        resume("east");
    }

    /** The source's transactions connect its records and its offsets, so it needs no declared order. */
    @Test
    @Order(5)
    void afterADisasterWithTheOffsetsAheadEveryLineIsWrittenOnce() {
        tour.failBack();
        tour.awaitRecoveryPoint();
        tour.lag(TOPIC);
        int commits = tour.values("east", TOPIC + "-offsets").size();
        soon().until(() -> tour.values("west", TOPIC + "-offsets").size() > commits + 1);
        assertThat(tour.values("west", TOPIC))
                .hasSizeLessThan(tour.values("east", TOPIC).size());
        tour.loseEast();
        worker.close();

        tour.failOver();
        resume("west");
    }

    /** Starts the worker, and requires every line up to a new one: once in the topic, and at least once in the sink. */
    private static void resume(String cluster) {
        sites.repoint(cluster);
        worker.start();
        awaitProgress();
        List<Long> lines = connect.lines();
        soon().untilAsserted(() -> {
            assertThat(tour.values(cluster, TOPIC).stream().map(Long::valueOf).toList())
                    .startsWith(lines.toArray(Long[]::new));
            assertThat(Fleet.missing(lines, worker.values()))
                    .as("skipped by the sink")
                    .isEmpty();
        });
    }

    private static ProcessSpec command(ConnectWorker of, String bootstrap) throws IOException {
        return of.command(bootstrap, "exactly.once.source.support=enabled", "consumer.session.timeout.ms=10000");
    }

    private static Path dir(String name) throws IOException {
        return Files.createDirectories(CLUSTERS.dir().resolve(name));
    }

    private static String describe() {
        return sites.run("--cluster east describe west -o json").out();
    }

    private static void awaitProgress() {
        long nowMs = System.currentTimeMillis();
        soon().until(() -> worker.hasPassed(nowMs));
    }

    private static ConditionFactory soon() {
        return await().atMost(Duration.ofSeconds(150)).pollInterval(Duration.ofSeconds(3));
    }
}
