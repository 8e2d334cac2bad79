// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.applications;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.cli.base.io.ExitCode;
import io.kmirrord.it.fixture.Committed;
import io.kmirrord.it.fixture.Records;
import io.kmirrord.it.fixture.Tour;
import io.kmirrord.it.fixture.TwoSites;
import io.kmirrord.testkit.cluster.KafkaCluster;
import io.kmirrord.testkit.junit.Clusters;
import io.kmirrord.testkit.process.CacheDir;
import io.kmirrord.testkit.process.LogTail;
import io.kmirrord.testkit.process.ProcessSpec;
import io.kmirrord.testkit.process.SupervisedProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * A librdkafka application that copies a topic in transactions. It has a backlog and runs during both switchovers and the disaster.
 * The moves build on each other.
 */
@Tag("applications")
final class LibrdkafkaIT {
    private static final String INPUT = "rdkafka-input";
    private static final String OUTPUT = "rdkafka-output";
    private static final Path PYTHON = CacheDir.path().resolve("tools-clients/bin/python");
    private static final Path SCRIPT =
            Path.of("src/test/resources/applications/transactions.py").toAbsolutePath();

    /** Records per partition: 25 minutes of work at the slow pace. */
    private static final int BACKLOG = 5_000;

    private static final int SLOW = 2;

    @RegisterExtension
    static final Clusters CLUSTERS = new Clusters();

    private static TwoSites sites;
    private static Tour tour;

    @BeforeAll
    static void mirror() {
        assertThat(PYTHON)
                .as("run .ci/run applications, which installs librdkafka")
                .exists();
        sites = TwoSites.start(CLUSTERS, KafkaCluster.builder(), KafkaCluster.builder());
        tour = new Tour(sites);
        Records.create(sites.cluster("west"), INPUT, Tour.PARTITIONS, 1);
        Records.create(sites.cluster("west"), OUTPUT, Tour.PARTITIONS, 1);
        for (int partition = 0; partition < Tour.PARTITIONS; partition++) {
            Records.write(sites.cluster("west"), new TopicPartition(INPUT, partition), BACKLOG, "p" + partition);
        }
        sites.mirror("rdkafka-.*");
    }

    @Test
    void everyRecordIsCopiedOnce() throws IOException {
        switchOver("west", "east");
        switchOver("east", "west");

        assertThat(resume("west").stop(Duration.ofMinutes(1))).isTrue();
        tour.awaitNoMembersOnEast("rdkafka");
        tour.promoteEast();
        tour.requireValues("east", OUTPUT, tour.values("west", OUTPUT));

        loseEastWhileTheOutputLags();
        start("west", BACKLOG);
        Tour.soon().untilAsserted(() -> assertThat(copied("west")).isEqualTo(Tour.PARTITIONS * BACKLOG));
    }

    /** The new cluster rejects the running transaction. After that, the producer is fenced or the consumer stalls. */
    private static void switchOver(String from, String to) throws IOException {
        SupervisedProcess application = resume(from);
        long aborts = aborts(application);
        assertThat(sites.moveTo(to)).contains("transactional ids to restart: rdkafka", "Lost: 0 records");
        Tour.soon().until(() -> !application.isAlive() || aborts(application) > aborts);
        application.kill();
    }

    private static long aborts(SupervisedProcess application) throws IOException {
        return Files.readAllLines(application.logFile()).stream()
                .filter(line -> line.startsWith("aborting"))
                .count();
    }

    /** The group's synced offsets are then ahead of the output, so a plain failover would skip input. */
    private static void loseEastWhileTheOutputLags() {
        SupervisedProcess application = resume("east");
        tour.failBack();
        tour.awaitRecoveryPoint();
        tour.lag(OUTPUT);
        awaitProgress("east", application);
        sites.run(ExitCode.OK, "--cluster west sync east");
        int copied = copied("east");
        tour.loseEast();
        application.kill();
        tour.failOver();
        assertThat(copied("west")).isPositive().isLessThan(copied);
    }

    /** Starts the application on a cluster, and waits until it has committed. */
    private static SupervisedProcess resume(String cluster) {
        SupervisedProcess application = start(cluster, SLOW);
        awaitProgress(cluster, application);
        return application;
    }

    private static SupervisedProcess start(String cluster, int perTransaction) {
        sites.repoint(cluster);
        List<String> command =
                List.of(PYTHON.toString(), SCRIPT.toString(), sites.bootstrapName(), String.valueOf(perTransaction));
        return CLUSTERS.manage(SupervisedProcess.start(new ProcessSpec(
                "librdkafka", command, Map.of(), CLUSTERS.dir(), CLUSTERS.dir().resolve("librdkafka.log"))));
    }

    private static void awaitProgress(String cluster, SupervisedProcess application) {
        int before = copied(cluster);
        Tour.soon().until(() -> !application.isAlive() || copied(cluster) > before + 2 * SLOW);
        assertThat(application.isAlive())
                .as(LogTail.of(application.logFile(), 20))
                .isTrue();
    }

    /** Requires that each output partition is a prefix of its input partition, and returns the number of records. */
    private static int copied(String cluster) {
        int[] next = new int[Tour.PARTITIONS];
        for (ConsumerRecord<String, String> record : Committed.records(sites.cluster(cluster), OUTPUT)) {
            assertThat(record.value()).isEqualTo("p" + record.partition() + "-" + next[record.partition()]++);
        }
        return IntStream.of(next).sum();
    }
}
