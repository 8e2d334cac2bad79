// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.rpo;

import static io.kmirrord.it.rpo.LinkedSites.ACCEPTED;
import static io.kmirrord.it.rpo.LinkedSites.CLOSED;
import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.cli.base.rpo.RpoEffects;
import io.kmirrord.it.fixture.Committed;
import io.kmirrord.it.fixture.Records;
import io.kmirrord.it.fixture.TopicSettings;
import io.kmirrord.it.fixture.TwoSites;
import io.kmirrord.it.tiered.TieredBrokers;
import io.kmirrord.testkit.cluster.KafkaCluster;
import io.kmirrord.testkit.junit.Clusters;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Limits on growing, tiered, expired and large topics. East discovers partitions at the default interval. */
@Tag("rpo")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
final class RpoTopicsIT {
    @RegisterExtension
    static final Clusters CLUSTERS = new Clusters();

    private static LinkedSites pair;

    @BeforeAll
    static void start() throws IOException {
        pair = LinkedSites.link(
                CLUSTERS,
                TwoSites.start(
                        CLUSTERS,
                        TieredBrokers.of(Files.createDirectories(CLUSTERS.dir().resolve("remote-west"))),
                        TieredBrokers.of(Files.createDirectories(CLUSTERS.dir().resolve("remote-east"))),
                        Map.of("discovery.interval.ms", "30000")));
    }

    private static Admin admin(String cluster) {
        return pair.sites().site(cluster).offsets().admin();
    }

    private static KafkaCluster east() {
        return pair.sites().cluster("east");
    }

    private static String failOver(String mirror, long maxMs) {
        return pair.on("east", "failover " + mirror + " --yes --timeout 3m")
                .path("details")
                .path(RpoEffects.key(maxMs))
                .asText();
    }

    @Test
    @Order(1)
    void aNewPartitionFailsNoSend() throws Exception {
        Records.create(pair.west(), "growing", 1, 1);
        pair.mirror("growing", "growing", " --set topic.config.min.insync.replicas=2");
        assertThat(pair.on("east", "rpo set growing --max 60s --yes")
                        .path("notes")
                        .toString())
                .as("one replica, whatever the minimum")
                .contains("on only one destination broker");
        try (WriteLedger ledger = new WriteLedger(pair.west(), "growing", 1)) {
            ledger.awaitProgress();
            admin("west")
                    .createPartitions(Map.of("growing", NewPartitions.increaseTo(2)))
                    .all()
                    .get();
            ledger.growTo(2);
            ledger.awaitProgress();
            assertThat(ledger.finish()).isEmpty();
        }
        assertThat(failOver("growing", 60_000)).isEqualTo("growing");
    }

    /** A new leader opens only for a position in its log, and these logs have no batch left to take an epoch from. */
    @Test
    @Order(2)
    void partitionsWithoutLocalRecordsOpenAfterBothClustersRestart() {
        List<String> topics = List.of("expired", "tiered");
        Records.create(pair.west(), "expired", 1, 1);
        Records.create(
                pair.west(), new NewTopic("tiered", 1, (short) 1).configs(Map.of("remote.storage.enable", "true")));
        pair.mirror("idle", String.join(",", topics), " --set topic.config.remote.storage.enable=true");
        pair.on("east", "rpo set idle --max 0 --yes");
        topics.forEach(topic -> Records.write(pair.west(), new TopicPartition(topic, 0), 1, "first"));
        try (TopicSettings west = new TopicSettings(pair.west());
                TopicSettings east = new TopicSettings(east())) {
            List.of(west, east).forEach(settings -> settings.set("tiered", Map.of("local.retention.ms", "1")));
            west.set("expired", Map.of("retention.ms", "1"));
            east.set("expired", Map.of("local.retention.ms", "1"));
        }
        for (String cluster : List.of("west", "east")) {
            topics.forEach(topic ->
                    TieredBrokers.await(admin(cluster), new TopicPartition(topic, 0), OffsetSpec.earliestLocal(), 1));
        }
        // Otherwise the source can delete the next record before the mirror fetches it.
        try (TopicSettings west = new TopicSettings(pair.west())) {
            west.set("expired", Map.of("retention.ms", "-1"));
        }
        east().node(1).restart();
        pair.west().node(1).restart();
        topics.forEach(topic -> Records.write(pair.west(), new TopicPartition(topic, 0), 1, "second"));
        assertThat(failOver("idle", 0)).isEqualTo("expired,tiered");
        assertThat(Committed.read(east(), "tiered")).containsValues("first-0", "second-0");
    }

    @Test
    @Order(3)
    void fiveHundredPartitionsLoseNothingInAnOutageAndAFailover() {
        int partitions = 500;
        Records.create(pair.west(), "wide", partitions, 1);
        pair.mirror("wide", "wide", "");
        pair.on("east", "rpo set wide --max 0 --yes --timeout 2m");
        try (WriteLedger ledger = new WriteLedger(pair.west(), "wide", partitions)) {
            ledger.awaitProgress();
            pair.cut();
            pair.awaitWrite("west", "wide", CLOSED);
            pair.heal();
            pair.awaitWrite("west", "wide", ACCEPTED);
            ledger.awaitProgress();
            pair.west().node(1).kill();
            assertThat(failOver("wide", 0)).isEqualTo("wide");
            assertThat(ledger.lost(east())).isEmpty();
        }
    }
}
