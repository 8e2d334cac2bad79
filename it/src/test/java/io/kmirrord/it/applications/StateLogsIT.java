// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.applications;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.kmirrord.cli.base.io.ExitCode;
import io.kmirrord.it.fixture.Committed;
import io.kmirrord.it.fixture.Records;
import io.kmirrord.it.fixture.TwoSites;
import io.kmirrord.testkit.cluster.KafkaCluster;
import io.kmirrord.testkit.cluster.Versions;
import io.kmirrord.testkit.junit.Clusters;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.RegisterExtension;

/** State logs through every kind of move, read by Karapace's rule of readiness. The tests build on each other. */
@Tag("applications")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
final class StateLogsIT {
    private static final String SCHEMAS = "log-schemas";
    private static final String IDLE = "log-idle";
    private static final String SELECTED = "log-selected";
    private static final String ORDINARY = "log-ordinary";

    @RegisterExtension
    static final Clusters CLUSTERS = new Clusters();

    private static TwoSites sites;

    @BeforeAll
    static void mirror() {
        sites = TwoSites.start(
                CLUSTERS, KafkaCluster.builder().version(Versions.DESTINATIONS.get(0)), KafkaCluster.builder());
        KafkaCluster west = sites.cluster("west");
        Records.create(west, new NewTopic(SCHEMAS, 1, (short) 1).configs(Map.of("cleanup.policy", "compact")));
        Records.create(west, new NewTopic(IDLE, 1, (short) 1).configs(Map.of("retention.ms", "-1")));
        Records.create(west, SELECTED, 2, 1);
        Records.create(west, ORDINARY, 1, 1);
        List.of(SCHEMAS, IDLE, SELECTED, ORDINARY).forEach(topic -> write("west", topic, "first"));
        sites.run(
                ExitCode.OK,
                "--cluster east create west --source west --topics log-.* --set unmarked.topics=.*-selected");
        sites.run(ExitCode.OK, "--cluster east start west");
        requireReady("east", "first");
    }

    private static void write(String cluster, String topic, String text) {
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        Records.write(sites.cluster(cluster), List.of(new ProducerRecord<>(topic, partition(topic), bytes, bytes)));
    }

    private static int partition(String topic) {
        return topic.equals(SELECTED) ? 1 : 0;
    }

    /** A reader is ready once it has received the offset before the end offset. */
    private static boolean isReady(String cluster, String topic) {
        long end = sites.site(cluster)
                .offsets()
                .require(new TopicPartition(topic, partition(topic)))
                .highWatermark();
        return Committed.records(sites.cluster(cluster), topic).stream().anyMatch(record -> record.offset() == end - 1);
    }

    private static void requireReady(String cluster, String... schemas) {
        await().atMost(Duration.ofMinutes(1)).untilAsserted(() -> {
            assertThat(Committed.records(sites.cluster(cluster), SCHEMAS))
                    .extracting(ConsumerRecord::value)
                    .containsExactly(schemas);
            assertThat(List.of(SCHEMAS, IDLE, SELECTED))
                    .allMatch(topic -> isReady(cluster, topic), "ready on " + cluster);
        });
    }

    @Test
    @Order(1)
    void aDrillsOnlyRecordIsNotMistakenForTheMark() {
        sites.run(ExitCode.OK, "--cluster east failover west --drill --yes");
        requireReady("east", "first");
        assertThat(isReady("east", ORDINARY)).as("a topic with the mark").isFalse();
        write("east", SCHEMAS, "drill");

        assertThat(sites.run(ExitCode.REFUSED, "--cluster east start west --topics " + SCHEMAS))
                .contains("--confirm-loss 1");
        assertThat(sites.run(ExitCode.OK, "--cluster east end-drill west --yes"))
                .contains("records cut: 1 (");
        requireReady("east", "first");
    }

    @Test
    @Order(2)
    void aSwitchoverAndBack() {
        sites.run(ExitCode.OK, TwoSites.switchoverTo("east"));
        requireReady("east", "first");
        write("east", SCHEMAS, "second");

        sites.run(ExitCode.OK, TwoSites.switchoverTo("west"));
        requireReady("west", "first", "second");
    }

    /** Both clusters have now stopped the idle log at the same offset and leader epoch. */
    @Test
    @Order(3)
    void aFailbackFindsItsDirectionAndTheOnlyRecordAfterTheStop() {
        sites.run(ExitCode.OK, "--cluster east pause west");
        write("west", SCHEMAS, "lost");
        sites.run(ExitCode.OK, "--cluster east failover west --yes");
        requireReady("east", "first", "second");
        String failback = "--cluster east failback west --yes --confirm-loss 1";
        assertThat(sites.run(ExitCode.REFUSED, failback)).contains("no client has written");

        write("east", SCHEMAS, "third");
        sites.run(ExitCode.OK, failback);

        requireReady("west", "first", "second", "third");
        sites.run(ExitCode.OK, "--cluster west verify east");
    }

    @Test
    @Order(4)
    void aPromotionAndARestartOfTheBroker() {
        sites.run(ExitCode.OK, "--cluster west promote east --quiet-period 1s --yes");
        requireReady("west", "first", "second", "third");

        sites.cluster("west").node(1).kill();
        sites.cluster("west").node(1).start();
        write("west", SCHEMAS, "fourth");
        requireReady("west", "first", "second", "third", "fourth");
    }
}
