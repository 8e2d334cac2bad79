// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.failback;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.cli.base.io.ExitCode;
import io.kmirrord.it.fixture.Console;
import io.kmirrord.it.fixture.Records;
import io.kmirrord.it.fixture.Site;
import io.kmirrord.testkit.cluster.KafkaCluster;
import io.kmirrord.testkit.junit.Clusters;
import io.kmirrord.testkit.process.Poll;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.RegisterExtension;

/** {@code mirrorctl failback} between two named clusters with source profiles. The tests build on each other. */
@Tag("failback")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
final class FailbackCommandIT {
    private static final Duration SOON = Duration.ofSeconds(90);
    private static final TopicPartition ORDERS = new TopicPartition("t-orders", 0);
    private static final TopicPartition LATER = new TopicPartition("t-later", 0);

    @RegisterExtension
    static final Clusters CLUSTERS = new Clusters();

    private static Site west;
    private static Site east;
    private static Path file;

    @BeforeAll
    static void mirrorWestToEast() throws IOException {
        List<Site> sites = CLUSTERS.both(
                () -> CLUSTERS.manage(Site.start(CLUSTERS, "west", KafkaCluster.builder())),
                () -> CLUSTERS.manage(Site.start(CLUSTERS, "east", KafkaCluster.builder())),
                List::of);
        west = sites.get(0);
        east = sites.get(1);
        String westServers = west.cluster().bootstrapServers();
        String eastServers = east.cluster().bootstrapServers();
        east.daemons().profiles().write("west", Map.of("bootstrap.servers", westServers));
        file = Files.writeString(
                CLUSTERS.dir().resolve("clusters.properties"),
                "west.bootstrap.servers=" + westServers + "\neast.bootstrap.servers=" + eastServers + "\n");
        Records.create(west.cluster(), ORDERS.topic(), 1, 1);
        Records.write(west.cluster(), ORDERS, 100, "common");
        run(ExitCode.OK, "--cluster east create west --source west --topics t-.* --set failover.offset.gap=0 --check");
        run(ExitCode.OK, "--cluster east start west");
        awaitEqual(east, "west", ORDERS, 100);
    }

    private static String run(int exitCode, String line) {
        Console run = Console.in(Map.of("MIRRORCTL_CLUSTERS", file.toString()), line.split(" ", -1));
        assertThat(run.exitCode()).as(line + "\n" + run.out() + run.err()).isEqualTo(exitCode);
        return run.out() + run.err();
    }

    private static long end(Site site, TopicPartition partition) {
        return site.offsets().of(List.of(partition.topic())).values().stream()
                .mapToLong(offsets -> offsets.highWatermark())
                .findFirst()
                .orElse(-1);
    }

    /** Waits for the end offset on a mirror's destination, then compares the logs byte for byte. */
    private static void awaitEqual(Site destination, String mirror, TopicPartition partition, long end) {
        assertThat(Poll.until(SOON, () -> end(destination, partition) == end))
                .as(() -> partition + " ends at " + end(destination, partition) + ", not at " + end)
                .isTrue();
        String cluster = mirror.equals("west") ? "east" : "west";
        run(ExitCode.OK, "--cluster " + cluster + " verify " + mirror + " --topics " + partition.topic());
    }

    @Test
    @Order(1)
    void afterADrillTheSourceIsNotTruncated() {
        run(ExitCode.OK, "--cluster east failover west --yes");
        Records.write(west.cluster(), ORDERS, 20, "production");

        assertThat(run(ExitCode.REFUSED, "--cluster east failback west --yes --confirm-loss 20 --active east"))
                .contains("west appears to be the active cluster");

        run(ExitCode.OK, "--cluster east start west");
        awaitEqual(east, "west", ORDERS, 120);
    }

    @Test
    @Order(2)
    void aClusterThatWasKilledBecomesTheMirror() {
        run(ExitCode.OK, "--cluster east pause west");
        Records.write(west.cluster(), ORDERS, 12, "never replicated");
        west.cluster().node(1).kill();
        run(ExitCode.OK, "--cluster east failover west --yes");
        Records.write(east.cluster(), ORDERS, 30, "after the failover");
        west.cluster().node(1).start();

        assertThat(run(ExitCode.OK, "--cluster east plan failback west"))
                .contains("truncate t-orders-0: offsets 120 to 131", "with --confirm-loss 12");
        assertThat(run(ExitCode.REFUSED, "--cluster east failback west --yes --confirm-loss 12"))
                .contains("failed the source check");
        west.daemons()
                .profiles()
                .write("east", Map.of("bootstrap.servers", east.cluster().bootstrapServers()));
        assertThat(run(ExitCode.OK, "--cluster east failback west --yes --confirm-loss 12"))
                .contains("created mirror east", "records cut: 12 (");

        awaitEqual(west, "east", ORDERS, 151);
        assertThat(run(ExitCode.OK, "--cluster west salvage list east")).contains("t-orders-0/");
        assertThat(run(ExitCode.OK, "--cluster east failback west --yes --confirm-loss 12"))
                .contains("1 partition is done");
    }

    @Test
    @Order(3)
    void newTopicsOfTheActiveClusterFollow() {
        Records.create(east.cluster(), LATER.topic(), 1, 1);
        Records.write(east.cluster(), LATER, 5, "later");

        awaitEqual(west, "east", LATER, 5);
    }

    @Test
    @Order(4)
    void theSameCommandReversesTheNextFailover() {
        run(ExitCode.OK, "--cluster west failover east --yes");
        Records.write(west.cluster(), ORDERS, 10, "back on west");
        Records.write(east.cluster(), ORDERS, 3, "stray");

        assertThat(run(ExitCode.REFUSED, "--cluster east failback west --yes --confirm-loss 3"))
                .contains("both clusters were written", "--active west");
        assertThat(run(ExitCode.OK, "--cluster east failback west --yes --confirm-loss 3 --active west"))
                .contains("records cut: 3 (")
                .doesNotContain("created mirror");

        awaitEqual(east, "west", ORDERS, 162);
        awaitEqual(east, "west", LATER, 6);
    }

    @Test
    @Order(5)
    void aRunningConsumerIsRejectedAndOneFromBeforeTheOutageIsAwaited() {
        run(ExitCode.OK, "--cluster east failover west --yes");
        Records.write(west.cluster(), ORDERS, 4, "never replicated");
        Records.write(east.cluster(), ORDERS, 10, "on east again");
        String failback = "--cluster east failback west --yes --confirm-loss 4 --active east --timeout ";
        // A static member does not leave its group when it is closed.
        try (KafkaConsumer<String, String> consumer = new KafkaConsumer<>(
                Map.of(
                        "bootstrap.servers", west.cluster().bootstrapServers(),
                        "group.id", "billing",
                        "group.instance.id", "billing-1",
                        "session.timeout.ms", "30000",
                        "auto.offset.reset", "earliest"),
                new StringDeserializer(),
                new StringDeserializer())) {
            consumer.subscribe(List.of(ORDERS.topic()));
            assertThat(Poll.until(
                            SOON, () -> !consumer.poll(Duration.ofMillis(100)).isEmpty()))
                    .isTrue();
            assertThat(run(ExitCode.REFUSED, failback + "20s")).contains("KM2015", "ACTIVE_CONSUMERS", "billing");
            assertThat(end(west, ORDERS)).isEqualTo(166);
        }
        west.cluster().node(1).kill();
        west.cluster().node(1).start();

        run(ExitCode.OK, failback + "3m");

        awaitEqual(west, "east", ORDERS, 173);
    }
}
