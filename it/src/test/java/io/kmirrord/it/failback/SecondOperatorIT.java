// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.failback;

import static io.kmirrord.it.failback.UnevenSites.awaitEnd;
import static io.kmirrord.it.failback.UnevenSites.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.cli.base.io.ExitCode;
import io.kmirrord.it.fixture.Metrics;
import io.kmirrord.it.fixture.Records;
import io.kmirrord.it.fixture.TwoSites;
import io.kmirrord.model.view.RecordKey;
import io.kmirrord.model.view.StateRecord;
import io.kmirrord.testkit.cluster.KafkaCluster;
import io.kmirrord.testkit.junit.Clusters;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.RegisterExtension;

/** A second operator starts the old mirror on the active cluster, or cancels a failback. Each test has its own mirror and topic. */
@Tag("failback")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
final class SecondOperatorIT {
    @RegisterExtension
    static final Clusters CLUSTERS = new Clusters();

    private static TwoSites sites;

    @BeforeAll
    static void start() {
        sites = TwoSites.start(CLUSTERS, KafkaCluster.builder(), KafkaCluster.builder());
    }

    private static String run(int exitCode, String line) {
        return sites.run(exitCode, "--cluster " + line);
    }

    /** Fails over at offset 10, while west has 5 more records. */
    private static TopicPartition failOver(String mirror, String topic) {
        TopicPartition partition = new TopicPartition(topic, 0);
        Records.create(sites.cluster("west"), topic, 1, 1);
        Records.write(sites.cluster("west"), partition, 10, "common");
        run(
                ExitCode.OK,
                "east create " + mirror + " --source west --topics " + topic + ".* --set failover.offset.gap=0");
        run(ExitCode.OK, "east start " + mirror);
        awaitEnd(sites.site("east"), partition, 10);
        run(ExitCode.OK, "east pause " + mirror);
        Records.write(sites.cluster("west"), partition, 5, "lost");
        run(ExitCode.OK, "east failover " + mirror + " --yes");
        return partition;
    }

    /** Starts a failback that fails before it truncates. Returns the file that takes the place of its salvage directory. */
    private static Path failToFailBack(String mirror) throws IOException {
        String reverse = "east-" + mirror;
        Path obstacle = Files.createFile(
                Files.createDirectories(sites.site("west").salvage()).resolve(reverse));
        run(ExitCode.OK, "east failback " + mirror + " --yes --active east --confirm-loss 5 --no-wait");
        eventually(
                () -> assertThat(run(ExitCode.OK, "west describe " + reverse)).contains("SALVAGE_FAILED"));
        return obstacle;
    }

    private static List<StateRecord> desired(String cluster) {
        return sites.site(cluster)
                .mirrors()
                .read(view -> view.records().stream()
                        .filter(record -> record.key() instanceof RecordKey.MirrorTopic
                                || record.key() instanceof RecordKey.Mirror)
                        .toList());
    }

    private static String rejected(String cluster, String command) {
        List<StateRecord> before = desired(cluster);
        String output = run(ExitCode.REFUSED, cluster + " " + command);
        assertThat(desired(cluster)).as(command).containsExactlyInAnyOrderElementsOf(before);
        return output;
    }

    private static void awaitWithoutStandby(String mirror, int topics) {
        eventually(() -> assertThat(Metrics.sum(
                        sites.site("east").daemons().byNode().values(),
                        "kmirrord_mirror_topics_without_standby{mirror=\"" + mirror + "\"}"))
                .isEqualTo(topics));
    }

    /** Runs first, so that its reverse mirror is named east. */
    @Test
    @Order(1)
    void aStartOnTheActiveClusterIsRejectedAfterAFailbackAndASwitchover() {
        TopicPartition orders = failOver("west", "orders");
        Records.write(sites.cluster("east"), orders, 3, "production");
        run(ExitCode.OK, "east failback west --yes --active east --confirm-loss 5");

        for (String options : List.of(
                "",
                " --dry-run",
                " --topics orders",
                " --topics ord.* --confirm-loss 1000 --confirm-cut --overwrite-local --confirm-consumers")) {
            assertThat(rejected("east", "start west" + options))
                    .contains("the source replicates orders from this cluster through mirror east")
                    .doesNotContain("stop");
        }
        run(ExitCode.OK, "east create again --source west --topics orders --check");
        assertThat(rejected("east", "start again")).contains("mirror east");
        run(ExitCode.OK, "east delete again --yes");
        rejected("east", "resume west --topics orders");
        rejected("east", "end-drill west --yes");
        assertThat(run(ExitCode.OK, "east describe west")).contains("failed back; active: east");
        Records.write(sites.cluster("east"), orders, 1, "production");
        awaitEnd(sites.site("west"), orders, 15);

        run(ExitCode.OK, "west switchover east --yes");
        assertThat(rejected("west", "start east")).contains("through mirror west");
        run(ExitCode.OK, "east pause west");
        assertThat(rejected("west", "start east --topics orders")).contains("through mirror west");
        Records.write(sites.cluster("west"), orders, 1, "production");
    }

    @Test
    @Order(2)
    void aFailedFailbackIsNoStandbyAndCanBeCancelledAndRepeated() throws IOException {
        TopicPartition quiet = failOver("quiet", "quiet");
        Path obstacle = failToFailBack("quiet");
        String reverse = reverseOf("quiet");

        assertThat(rejected("east", "start quiet")).contains("through mirror " + reverse);
        assertThat(run(ExitCode.OK, "east describe quiet"))
                .contains("failed over; active: east", "standby: none", "--cluster west describe " + reverse);
        awaitWithoutStandby("quiet", 1);

        run(ExitCode.OK, "west stop " + reverse + " --yes");
        Files.delete(obstacle);
        assertThat(rejected("east", "start quiet")).contains("taken over quiet");
        Records.write(sites.cluster("east"), quiet, 2, "production");
        Records.write(sites.cluster("west"), quiet, 7, "lost");
        assertThat(List.of(run(ExitCode.OK, "east describe quiet"), run(ExitCode.OK, "west describe " + reverse)))
                .allSatisfy(text -> assertThat(text)
                        .contains("failed over; active: east", "`mirrorctl --cluster east plan failback quiet`"));
        assertThat(run(ExitCode.OK, "east plan failback quiet")).contains("truncate 12 records on west");
        run(ExitCode.OK, "east failback quiet --yes --active east --confirm-loss 12");
        awaitEnd(sites.site("west"), quiet, 13);
        awaitWithoutStandby("quiet", 0);
    }

    @Test
    @Order(3)
    void aTopicThatIsDeletedDuringAFailbackIsNoNetworkFault() throws Exception {
        failOver("gone", "gone");
        failToFailBack("gone");
        String reverse = reverseOf("gone");
        sites.site("east").offsets().admin().deleteTopics(List.of("gone")).all().get();

        eventually(() -> assertThat(run(ExitCode.OK, "west describe " + reverse))
                .contains("SOURCE_TOPIC_DELETED")
                .doesNotContain("SOURCE_UNREACHABLE", "network"));
        // It would recreate the topic on the active cluster, read-only.
        assertThat(rejected("east", "start gone")).contains("through mirror " + reverse);
    }

    private static String reverseOf(String topic) {
        return sites.site("west")
                .mirrors()
                .read(view -> view.desiredByMirrors(topic).getFirst().mirror());
    }
}
