// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.applications;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.cli.base.io.ExitCode;
import io.kmirrord.it.fixture.Clients;
import io.kmirrord.it.fixture.Records;
import io.kmirrord.it.fixture.Tour;
import io.kmirrord.it.fixture.TwoSites;
import io.kmirrord.testkit.cluster.ApplicationJars;
import io.kmirrord.testkit.cluster.KafkaCluster;
import io.kmirrord.testkit.cluster.Versions;
import io.kmirrord.testkit.junit.Clusters;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.clients.producer.Producer;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * Flink with exactly-once sinks and Spark Structured Streaming, which store their offsets outside Kafka. Both copy one topic through every
 * kind of move, between the oldest and the newest Kafka version. The tests build on each other.
 */
@Tag("applications")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
final class FlinkAndSparkIT {
    private static final String INPUT = "jobs-input";
    private static final List<String> OUTPUTS = List.of("jobs-INCREMENTING", "jobs-POOLING");
    private static final String SPARK_OUTPUT = "jobs-spark";
    private static final String BATCH = String.valueOf(Tour.BATCH);

    @RegisterExtension
    static final Clusters CLUSTERS = new Clusters();

    /** The values that each output topic must have, as often as they are listed. */
    private static final List<String> EXPECTED = new ArrayList<>();

    private static TwoSites sites;
    private static Tour tour;
    private static Jobs flink;
    private static Jobs spark;
    private static String savepoint;
    private static String unreplicatedSavepoint = "";

    /** Its id is from before east's first mirror, like those of a source. */
    private static Producer<String, String> local;

    @BeforeAll
    static void runOnWest() throws IOException {
        flink = CLUSTERS.manage(new Jobs(
                CLUSTERS.dir().resolve("flink"),
                "FlinkJob",
                ApplicationJars.flink(),
                "-Dorg.slf4j.simpleLogger.log.org.apache.kafka=warn"));
        spark = CLUSTERS.manage(new Jobs(
                CLUSTERS.dir().resolve("spark"),
                "SparkJob",
                ApplicationJars.spark(),
                "--add-opens=java.base/sun.nio.ch=ALL-UNNAMED",
                "--add-opens=java.base/java.nio=ALL-UNNAMED"));
        sites = TwoSites.start(
                CLUSTERS, KafkaCluster.builder().version(Versions.DESTINATIONS.get(0)), KafkaCluster.builder());
        tour = new Tour(sites);
        local = CLUSTERS.manage(Clients.transactional(sites.cluster("east").bootstrapServers(), "local"));
        Records.create(sites.cluster("west"), INPUT, Tour.PARTITIONS, 1);
        OUTPUTS.forEach(topic -> Records.create(sites.cluster("west"), topic, Tour.PARTITIONS, 1));
        Records.create(sites.cluster("west"), SPARK_OUTPUT, Tour.PARTITIONS, 1);
        sites.mirror("jobs-.*");
        EXPECTED.addAll(tour.write("west", INPUT, "first"));
        spark.start(servers("west"), BATCH);
        savepoint = flink.run(servers("west"), BATCH).result();
        requireOutputs("west");
        requireSpark("west");
    }

    @Test
    @Order(0)
    void aStandbyDoesNotMakeTheSinkGiveUpItsTransactions() throws IOException {
        Jobs.Run run = copy("east", Tour.BATCH, savepoint);

        assertThat(run.succeeded()).isFalse();
        assertThat(run.log()).contains("InvalidPidMappingException");
        assertThat(fencedCommits(run)).isZero();
    }

    @Test
    @Order(1)
    void afterASwitchoverEveryRecordIsDeliveredOnce() throws IOException {
        EXPECTED.addAll(tour.write("west", INPUT, "switchover"));
        sites.run(ExitCode.OK, TwoSites.switchoverTo("east"));
        resumeBoth("east");
    }

    @Test
    @Order(2)
    void aLocalProducerFromBeforeTheMirrorStillCommits() throws Exception {
        Records.create(sites.cluster("east"), "local", 1, 1);
        local.beginTransaction();
        Clients.send(local, "local", 0, "committed");
        local.commitTransaction();
        tour.requireValues("east", "local", List.of("committed"));
    }

    @Test
    @Order(3)
    void afterTheSwitchBackEveryRecordIsDeliveredOnce() throws IOException {
        sites.run(ExitCode.OK, TwoSites.switchoverTo("west"));
        EXPECTED.addAll(tour.write("west", INPUT, "back"));
        resumeBoth("west");
    }

    @Test
    @Order(4)
    void afterAPromotionEveryRecordIsDeliveredOnce() throws IOException {
        tour.promoteEast();
        EXPECTED.addAll(tour.write("east", INPUT, "promotion"));
        resumeBoth("east");
    }

    @Test
    @Order(5)
    void aDisasterLosesInputAndOutputThatBothHaveCheckpointed() throws IOException {
        tour.failBack();
        requireOutputs("west");
        tour.requireValues("west", SPARK_OUTPUT, EXPECTED);
        List<String> input = new ArrayList<>(EXPECTED);
        input.addAll(tour.write("east", INPUT, "replicated"));
        tour.requireValues("west", INPUT, input);
        tour.awaitRate(INPUT);
        tour.awaitRecoveryPoint();
        tour.lag("jobs-.*");
        tour.write("east", INPUT, "lost");
        spark.start(servers("east"), String.valueOf(2 * Tour.BATCH));
        unreplicatedSavepoint = copy("east", 2 * Tour.BATCH, savepoint).result();
        assertThat(spark.awaitEnd().result()).isEqualTo(String.valueOf(2 * Tour.BATCH));
        tour.loseEast();

        tour.failOver();

        tour.requireValues("west", INPUT, input);
        // Without the gap, these would get the offsets of the lost input.
        EXPECTED.addAll(tour.write("west", INPUT, "new"));
    }

    @Test
    @Order(6)
    void sparkSkipsNoNewRecordAndCrossesTheGapWithinItsRateLimit() throws IOException {
        // A gap of a billion in each partition would take 2,000 triggers, and the job ends after eight.
        spark.start(servers("west"), BATCH, "1000000");
        requireSpark("west");
    }

    @Test
    @Order(7)
    void flinkSkipsNoNewRecordButOnlyAnOlderSavepointRewritesTheLostOutput() throws IOException {
        restore("west", Tour.BATCH, unreplicatedSavepoint);

        tour.values("west", INPUT).stream()
                .filter(value -> value.startsWith("replicated") || value.startsWith("new"))
                .forEach(EXPECTED::add);
        restore("west", 2 * Tour.BATCH, savepoint);
    }

    private static void resumeBoth(String cluster) throws IOException {
        spark.start(servers(cluster), BATCH);
        savepoint = restore(cluster, Tour.BATCH, savepoint);
        requireSpark(cluster);
    }

    private static void requireSpark(String cluster) throws IOException {
        assertThat(spark.awaitEnd().result()).as("records that Spark read").isEqualTo(BATCH);
        tour.requireValues(cluster, SPARK_OUTPUT, EXPECTED);
    }

    /** Restores a savepoint of the other cluster, checks the outputs, and returns the next savepoint. */
    private static String restore(String cluster, int records, String from) throws IOException {
        Jobs.Run run = copy(cluster, records, from);
        String next = run.result();
        assertThat(fencedCommits(run)).as("every stored commit is rejected").isEqualTo(OUTPUTS.size());
        requireOutputs(cluster);
        return next;
    }

    private static Jobs.Run copy(String cluster, int records, String from) throws IOException {
        return flink.run(servers(cluster), String.valueOf(records), from);
    }

    /** Returns the number of commits that Flink logged as rejected with PRODUCER_FENCED. */
    private static long fencedCommits(Jobs.Run run) {
        return run.log()
                .lines()
                .filter(line -> line.contains("its producer is already fenced"))
                .count();
    }

    private static String servers(String cluster) {
        return sites.cluster(cluster).bootstrapServers();
    }

    private static void requireOutputs(String cluster) {
        OUTPUTS.forEach(topic -> tour.requireValues(cluster, topic, EXPECTED));
    }
}
