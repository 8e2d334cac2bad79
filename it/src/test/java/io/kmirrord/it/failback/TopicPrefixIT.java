// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.failback;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.cli.base.io.ExitCode;
import io.kmirrord.it.fixture.Metrics;
import io.kmirrord.it.fixture.Records;
import io.kmirrord.it.fixture.TopicSettings;
import io.kmirrord.it.fixture.TwoSites;
import io.kmirrord.model.settings.Names;
import io.kmirrord.testkit.cluster.KafkaCluster;
import io.kmirrord.testkit.junit.Clusters;
import io.kmirrord.testkit.process.Poll;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.RegisterExtension;

/** West and north both have the topic orders, and east mirrors both with prefixes. The tests build on each other. */
@Tag("failback")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
final class TopicPrefixIT {
    private static final Duration SOON = Duration.ofSeconds(90);
    private static final TopicPartition ORDERS = new TopicPartition("orders", 0);
    private static final TopicPartition WEST_ORDERS = new TopicPartition("west.orders", 0);
    private static final TopicPartition NORTH_ORDERS = new TopicPartition("north.orders", 0);
    private static final int RECORDS = 1_000;
    private static final int RECORD_BYTES = 1_000;

    @RegisterExtension
    static final Clusters CLUSTERS = new Clusters();

    private static TwoSites sites;
    private static KafkaCluster north;

    @BeforeAll
    static void mirrorBothSources() {
        sites = TwoSites.start(CLUSTERS, KafkaCluster.builder(), KafkaCluster.builder());
        north = CLUSTERS.start("north", KafkaCluster.builder());
        sites.site("east")
                .daemons()
                .profiles()
                .write("north", Map.of("bootstrap.servers", north.bootstrapServers(), "topics", "orders"));
        Records.create(sites.cluster("west"), "orders", 1, 1);
        Records.write(sites.cluster("west"), ORDERS, RECORDS, RECORD_BYTES);
        Records.create(north, "orders", 1, 1);
        Records.write(north, ORDERS, 50, "north");
        ok(
                "--cluster east create west --source west --set topic.prefix=west. --set failover.offset.gap=0 --topics .* --check");
        ok("--cluster east create north --source north --set topic.prefix=north. --topics north.orders --check");
        ok("--cluster east start west");
        ok("--cluster east start north");
    }

    private static String ok(String line) {
        return sites.run(ExitCode.OK, line);
    }

    private static long end(String cluster, TopicPartition partition) {
        return sites.site(cluster)
                .offsets()
                .find(partition)
                .map(offsets -> offsets.highWatermark())
                .orElse(-1L);
    }

    /** Waits for the end offset on a mirror's destination, then compares the logs byte for byte. */
    private static void awaitEqual(String cluster, String mirror, TopicPartition partition, long end) {
        assertThat(Poll.until(SOON, () -> end(cluster, partition) == end))
                .as(() -> partition + " ends at " + end(cluster, partition) + ", not at " + end)
                .isTrue();
        ok("--cluster " + cluster + " verify " + mirror + " --topics " + partition.topic());
    }

    private static void commit(KafkaCluster cluster, TopicPartition partition, long offset) throws Exception {
        try (Admin admin = cluster.admin()) {
            admin.alterConsumerGroupOffsets("app", Map.of(partition, new OffsetAndMetadata(offset)))
                    .all()
                    .get();
        }
    }

    private static Map<TopicPartition, Long> committed(String cluster) throws Exception {
        Map<TopicPartition, Long> offsets = new HashMap<>();
        sites.site(cluster)
                .offsets()
                .admin()
                .listConsumerGroupOffsets("app")
                .partitionsToOffsetAndMetadata()
                .get()
                .forEach((partition, offset) -> offsets.put(partition, offset.offset()));
        return offsets;
    }

    private static Set<String> topics(String cluster) throws Exception {
        return sites.site(cluster).offsets().admin().listTopics().names().get().stream()
                .filter(topic -> !Names.isInternal(topic))
                .collect(Collectors.toSet());
    }

    @Test
    @Order(1)
    void bothSourcesAreReplicatedAndNewTopicsAreDiscovered() throws Exception {
        awaitEqual("east", "west", WEST_ORDERS, RECORDS);
        awaitEqual("east", "north", NORTH_ORDERS, 50);

        Records.create(sites.cluster("west"), "later", 1, 1);
        Records.write(sites.cluster("west"), new TopicPartition("later", 0), 5, "later");

        awaitEqual("east", "west", new TopicPartition("west.later", 0), 5);
        assertThat(topics("east")).containsExactlyInAnyOrder("west.orders", "west.later", "north.orders");
    }

    @Test
    @Order(2)
    void groupsAndConfigsAreSynced() throws Exception {
        commit(sites.cluster("west"), ORDERS, 700);
        commit(north, ORDERS, 20);
        try (TopicSettings source = new TopicSettings(sites.cluster("west"));
                TopicSettings destination = new TopicSettings(sites.cluster("east"))) {
            source.set("orders", Map.of("max.message.bytes", "2000000"));
            ok("--cluster east sync west");
            ok("--cluster east sync north");

            assertThat(Poll.until(
                            SOON,
                            () -> "2000000"
                                    .equals(destination.own("west.orders").get("max.message.bytes"))))
                    .isTrue();
            assertThat(destination.own("north.orders")).doesNotContainKey("max.message.bytes");
        }
        assertThat(committed("east")).isEqualTo(Map.of(WEST_ORDERS, 700L, NORTH_ORDERS, 20L));
        ok("--cluster east diff west");
    }

    @Test
    @Order(3)
    void oppositeMirrorsSkipEachOthersMirrorTopics() throws Exception {
        Records.create(sites.cluster("east"), "payments", 1, 1);
        Records.write(sites.cluster("east"), new TopicPartition("payments", 0), 5, "east");
        ok("--cluster west create opposite --source east --set topic.prefix=east. --topics .*");
        ok("--cluster west start opposite --exclude east.north.orders");
        awaitEqual("west", "opposite", new TopicPartition("east.payments", 0), 5);

        assertThat(ok("--cluster east sync west")).doesNotContain("payments");
        ok("--cluster east diff west --only topics");
        assertThat(topics("west")).containsExactlyInAnyOrder("orders", "later", "east.payments");
        assertThat(topics("east")).containsExactlyInAnyOrder("west.orders", "west.later", "north.orders", "payments");
        ok("--cluster west promote opposite --quiet-period 1s --yes");
    }

    @Test
    @Order(4)
    void aSwitchoverAndALoopAreRejected() {
        assertThat(sites.run(ExitCode.REFUSED, "--cluster east switchover west --yes"))
                .contains("topic.prefix=west.", "promote west");

        ok("--cluster west create loop --source east --set source.topic.prefix=west.");
        assertThat(sites.run(ExitCode.REFUSED, "--cluster west start loop --topics later"))
                .contains("the source replicates later from this cluster through mirror west");
        ok("--cluster west delete loop --yes");
    }

    @Test
    @Order(5)
    void aFailbackRestoresTheNamesAndReplicatesOnlyTheDifference() throws Exception {
        ok("--cluster east pause west");
        Records.write(sites.cluster("west"), ORDERS, 12, "never replicated");
        ok("--cluster east failover west --yes");
        Records.write(sites.cluster("east"), WEST_ORDERS, 30, "after the failover");
        commit(sites.cluster("east"), WEST_ORDERS, RECORDS + 10);

        assertThat(ok("--cluster east plan failback west")).contains("truncate orders-0: offsets 1000 to 1011");
        assertThat(ok("--cluster east failback west --yes --confirm-loss 12 --active east"))
                .contains("records cut: 12 (");

        awaitEqual("west", "east", ORDERS, RECORDS + 31);
        assertThat(Metrics.sum(
                        sites.site("west").daemons().byNode().values(),
                        "kmirrord_fetched_bytes_total{mirror=\"east\"}"))
                .isPositive()
                .isLessThan(RECORDS * RECORD_BYTES / 10);
        ok("--cluster west sync east");
        assertThat(committed("west")).isEqualTo(Map.of(ORDERS, RECORDS + 10L));
        Records.create(sites.cluster("east"), "west.newest", 1, 1);
        Records.write(sites.cluster("east"), new TopicPartition("west.newest", 0), 3, "newest");
        awaitEqual("west", "east", new TopicPartition("newest", 0), 3);
        assertThat(topics("west")).containsExactlyInAnyOrder("orders", "later", "newest", "east.payments");
    }

    @Test
    @Order(6)
    void aPromotionAndASecondFailbackRestoreTheFirstDirection() {
        ok("--cluster west promote east --quiet-period 1s --yes");
        Records.write(sites.cluster("west"), ORDERS, 10, "back on west");

        assertThat(ok("--cluster east failback west --yes --active west")).doesNotContain("created mirror");

        awaitEqual("east", "west", WEST_ORDERS, RECORDS + 41);
        awaitEqual("east", "north", NORTH_ORDERS, 50);
    }
}
