// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.applications;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.kmirrord.cli.io.ExitCode;
import io.kmirrord.it.fixture.Clients;
import io.kmirrord.it.fixture.Committed;
import io.kmirrord.it.fixture.Records;
import io.kmirrord.it.fixture.TwoSites;
import io.kmirrord.testkit.cluster.KafkaCluster;
import io.kmirrord.testkit.cluster.Versions;
import io.kmirrord.testkit.junit.Clusters;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Flink's exactly-once sinks through every kind of move, between the oldest and the newest Kafka line. The tests build on each other. */
@Tag("applications")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
final class FlinkIT {
    private static final int PARTITIONS = 2;
    private static final int BATCH = 200;

    @RegisterExtension
    static final Clusters CLUSTERS = new Clusters();

    /** The values that each output topic must have, as often as they are listed. */
    private static final List<String> EXPECTED = new ArrayList<>();

    private static TwoSites sites;
    private static Flink flink;
    private static String savepoint;

    /** Its id is from before east's first mirror, like those of a source. */
    private static Producer<String, String> local;

    @BeforeAll
    static void runOnWest() throws IOException {
        flink = new Flink(CLUSTERS.dir().resolve("flink"));
        sites = TwoSites.start(
                CLUSTERS, KafkaCluster.builder().version(Versions.DESTINATIONS.get(0)), KafkaCluster.builder());
        local = CLUSTERS.manage(Clients.transactional(sites.cluster("east").bootstrapServers(), "local"));
        Records.create(sites.cluster("west"), Flink.INPUT, PARTITIONS, 1);
        Flink.OUTPUTS.forEach(topic -> Records.create(sites.cluster("west"), topic, PARTITIONS, 1));
        sites.mirror("flink-.*");
        EXPECTED.addAll(write("west", "first"));
        savepoint = flink.copy(sites.cluster("west"), BATCH, null).savepoint();
        requireOutputs("west");
    }

    @Test
    @Order(0)
    void aStandbyDoesNotMakeTheSinkGiveUpItsTransactions() throws IOException {
        Flink.Run run = flink.copy(sites.cluster("east"), BATCH, savepoint);

        assertThat(run.exitCode()).isOne();
        assertThat(run.log()).content().contains("InvalidPidMappingException");
        assertThat(run.fencedCommits()).isZero();
    }

    @Test
    @Order(1)
    void afterASwitchoverEveryRecordIsDeliveredOnce() throws IOException {
        EXPECTED.addAll(write("west", "switchover"));
        sites.run(ExitCode.OK, TwoSites.switchoverTo("east"));
        savepoint = restore("east", BATCH, savepoint);
    }

    @Test
    @Order(2)
    void aLocalProducerFromBeforeTheMirrorStillCommits() throws Exception {
        Records.create(sites.cluster("east"), "local", 1, 1);
        local.beginTransaction();
        Clients.send(local, "local", 0, "committed");
        local.commitTransaction();
        requireValues("east", "local", List.of("committed"));
    }

    @Test
    @Order(3)
    void afterTheSwitchBackEveryRecordIsDeliveredOnce() throws IOException {
        sites.run(ExitCode.OK, TwoSites.switchoverTo("west"));
        EXPECTED.addAll(write("west", "back"));
        savepoint = restore("west", BATCH, savepoint);
    }

    @Test
    @Order(4)
    void afterAPromotionEveryRecordIsDeliveredOnce() throws IOException {
        sites.run(ExitCode.OK, "--cluster east promote west --quiet-period 1s --yes");
        EXPECTED.addAll(write("east", "promotion"));
        savepoint = restore("east", BATCH, savepoint);
    }

    @Test
    @Order(5)
    void afterADisasterOnlyAnOlderSavepointRewritesTheLostOutput() throws IOException {
        sites.run(ExitCode.OK, "--cluster east failback west --yes --active east");
        requireOutputs("west");
        List<String> lost = write("east", "lost");
        List<String> input = new ArrayList<>(EXPECTED);
        input.addAll(lost);
        requireValues("west", Flink.INPUT, input);
        sites.run(ExitCode.OK, "--cluster west pause east");
        Flink.Run unreplicated = flink.copy(sites.cluster("east"), BATCH, savepoint);
        Flink.OUTPUTS.forEach(topic -> requireValues("east", topic, input));
        sites.cluster("east").node(1).kill();
        sites.run(ExitCode.OK, "--cluster west failover east --yes");

        List<String> later = write("west", "disaster");
        EXPECTED.addAll(later);
        restore("west", BATCH, unreplicated.savepoint());

        EXPECTED.addAll(lost);
        EXPECTED.addAll(later);
        restore("west", 2 * BATCH, savepoint);
    }

    /** Restores a savepoint of the other cluster, checks the outputs, and returns the next savepoint. */
    private static String restore(String cluster, int records, String from) throws IOException {
        Flink.Run run = flink.copy(sites.cluster(cluster), records, from);
        String next = run.savepoint();
        assertThat(run.fencedCommits()).as("every stored commit is rejected").isEqualTo(Flink.OUTPUTS.size());
        requireOutputs(cluster);
        return next;
    }

    private static List<String> write(String cluster, String name) {
        List<String> values = new ArrayList<>();
        for (int partition = 0; partition < PARTITIONS; partition++) {
            String text = name + partition;
            Records.write(sites.cluster(cluster), new TopicPartition(Flink.INPUT, partition), BATCH / PARTITIONS, text);
            IntStream.range(0, BATCH / PARTITIONS).forEach(i -> values.add(text + "-" + i));
        }
        return values;
    }

    private static void requireOutputs(String cluster) {
        Flink.OUTPUTS.forEach(topic -> requireValues(cluster, topic, EXPECTED));
    }

    /** Waits, because transaction markers are written and replicated after the commit returns. */
    private static void requireValues(String cluster, String topic, List<String> values) {
        await().atMost(Duration.ofMinutes(1))
                .untilAsserted(() -> assertThat(
                                Committed.read(sites.cluster(cluster), topic).values())
                        .as(topic + " on " + cluster)
                        .containsExactlyInAnyOrderElementsOf(values));
    }
}
