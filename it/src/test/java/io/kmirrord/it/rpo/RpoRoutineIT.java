// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.rpo;

import static io.kmirrord.it.rpo.LinkedSites.ACCEPTED;
import static io.kmirrord.it.rpo.LinkedSites.CLOSED;
import static io.kmirrord.it.rpo.LinkedSites.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.it.fixture.AdminAnswers;
import io.kmirrord.it.fixture.Leaders;
import io.kmirrord.it.fixture.Records;
import io.kmirrord.it.fixture.Site;
import io.kmirrord.it.fixture.TopicSettings;
import io.kmirrord.testkit.cluster.KafkaCluster;
import io.kmirrord.testkit.cluster.KafkaNode;
import io.kmirrord.testkit.cluster.Versions;
import io.kmirrord.testkit.junit.Clusters;
import io.kmirrord.testkit.mirror.DaemonProcess;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Limits during routine operations, with three brokers per cluster. */
@Tag("rpo")
@Timeout(value = 15, unit = TimeUnit.MINUTES)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
final class RpoRoutineIT {
    private static final Logger LOG = LoggerFactory.getLogger(RpoRoutineIT.class);

    private static final int PARTITIONS = 3;

    @RegisterExtension
    static final Clusters CLUSTERS = new Clusters();

    private static LinkedSites pair;

    @BeforeAll
    static void start() {
        pair = LinkedSites.start(
                CLUSTERS,
                KafkaCluster.builder().brokers(3).version(Versions.of("4.2")),
                KafkaCluster.builder().brokers(3).version(Versions.of("4.2")));
    }

    private static Site site(String name) {
        return pair.sites().site(name);
    }

    @Test
    @Order(1)
    void routineOperationsFailNoSendAtSixtySecondsOrAtZero() throws Exception {
        String topic = "routine";
        Records.create(pair.west(), new NewTopic(topic, Map.of(0, List.of(1, 2), 1, List.of(2, 3), 2, List.of(3, 1))));
        Records.create(pair.west(), "zero", PARTITIONS, 3);
        pair.mirror(topic, topic + ",zero", " --set replication.factor=3");
        Admin admin = site("west").offsets().admin();
        try (WriteLedger ledger = new WriteLedger(pair.west(), topic, PARTITIONS);
                WriteLedger zero = new WriteLedger(pair.west(), "zero", PARTITIONS)) {
            pair.on("east", "rpo set routine --topics routine --max 60s --yes");
            pair.on("east", "rpo set routine --topics zero --max 0 --yes");
            admin.alterPartitionReassignments(Map.of(
                            new TopicPartition(topic, 0), Optional.of(new NewPartitionReassignment(List.of(3, 2)))))
                    .all()
                    .get();
            await(
                    "the reassignment",
                    () -> AdminAnswers.answer(admin.listPartitionReassignments().reassignments())
                            .isEmpty());
            admin.createPartitions(Map.of(topic, NewPartitions.increaseTo(PARTITIONS + 1)))
                    .all()
                    .get();
            ledger.growTo(PARTITIONS + 1);
            ledger.awaitProgress();
            for (Site site : List.of(site("west"), site("east"))) {
                for (KafkaNode broker : site.cluster().brokers()) {
                    DaemonProcess daemon = site.daemons().beside(broker.id());
                    daemon.stop();
                    broker.stop();
                    broker.reconfigure(options -> options.version(Versions.DEFAULT))
                            .start();
                    daemon.start();
                    awaitInSync(site, topic);
                    ledger.awaitProgress();
                    zero.awaitProgress();
                }
            }
            // A new leader opens only if confirmations still work after the rolling upgrades.
            moveLeader("west", topic, 0);
            ledger.awaitProgress();
            assertThat(ledger.finish()).isEmpty();
            assertThat(zero.finish()).isEmpty();
            LOG.warn(
                    "RPO, routine operations: the slowest send took {}, and {} at limit 0",
                    ledger.slowestSend(),
                    zero.slowestSend());
        }
        assertThat(pair.on("east", "failover routine --yes")
                        .at("/details/RPO limit 60 s")
                        .asText())
                .isEqualTo(topic);
    }

    @Test
    @Order(2)
    void aRecordThatOnlyTheDestinationsLeaderHasIsNotAcknowledged() {
        String topic = "stalled";
        Records.create(pair.west(), topic, 1, 3);
        pair.mirror(topic, topic, " --set replication.factor=3");
        pair.on("east", "rpo set stalled --max 0 --yes");
        awaitInSync(site("east"), topic);
        int leader = new Leaders(site("east").offsets().admin()).moveOn(new TopicPartition(topic, 0));
        pair.awaitWrite("west", topic, ACCEPTED);
        List<KafkaNode> followers = site("east").cluster().brokers().stream()
                .filter(broker -> broker.id() != leader)
                .toList();
        followers.forEach(KafkaNode::pause);
        try {
            assertThat(pair.write("west", topic)).isEqualTo("NotEnoughReplicasAfterAppendException");
        } finally {
            followers.forEach(KafkaNode::resume);
        }
        pair.awaitWrite("west", topic, ACCEPTED);
        pair.on("east", "rpo release stalled --yes --timeout 3m");
    }

    @Test
    @Order(3)
    void aSourceBelowItsMinimumIsrOpensWhenTheMinimumIsLowered() {
        String topic = "degraded";
        Records.create(
                pair.west(), new NewTopic(topic, Map.of(0, List.of(1, 3))).configs(Map.of("min.insync.replicas", "2")));
        pair.mirror(topic, topic, " --set replication.factor=3");
        pair.on("east", "rpo set degraded --max 5s --yes");
        KafkaNode follower = pair.west().node(3);
        follower.stop();
        try (TopicSettings settings = new TopicSettings(pair.west())) {
            pair.awaitWrite("west", topic, ACCEPTED);
            // Writes with acks=1 stay above the high watermark, where the mirror cannot fetch them.
            pair.awaitWrite("west", topic, CLOSED);
            settings.set(topic, Map.of("min.insync.replicas", "1"));
            pair.awaitWrite("west", topic, ACCEPTED);
        } finally {
            follower.start();
        }
        awaitInSync(site("west"), topic);
        pair.on("east", "rpo release degraded --yes --timeout 3m");
    }

    private static void moveLeader(String cluster, String topic, int partition) {
        new Leaders(site(cluster).offsets().admin()).moveOn(new TopicPartition(topic, partition));
    }

    private static void awaitInSync(Site site, String topic) {
        await(
                "all replicas are in sync",
                () -> AdminAnswers.answer(site.offsets()
                                .admin()
                                .describeTopics(List.of(topic, "__mirror_state"))
                                .allTopicNames())
                        .values()
                        .stream()
                        .flatMap(one -> one.partitions().stream())
                        .allMatch(one -> one.isr().size() == one.replicas().size()));
    }
}
