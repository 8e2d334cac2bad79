// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.rpo;

import static io.kmirrord.it.rpo.LinkedSites.ACCEPTED;
import static io.kmirrord.it.rpo.LinkedSites.CLOSED;
import static io.kmirrord.it.rpo.LinkedSites.await;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.kmirrord.cli.rpo.RpoEffects;
import io.kmirrord.it.fixture.AdminAnswers;
import io.kmirrord.it.fixture.Leaders;
import io.kmirrord.it.fixture.Records;
import io.kmirrord.it.fixture.Site;
import io.kmirrord.testkit.cluster.KafkaCluster;
import io.kmirrord.testkit.cluster.KafkaNode;
import io.kmirrord.testkit.junit.Clusters;
import io.kmirrord.testkit.mirror.DaemonProcess;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;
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
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Three brokers per cluster. {@code -Drpo.rounds} sets the number of disasters, and {@code -Drpo.seed} the first seed. */
@Tag("rpo")
@Timeout(value = 15, unit = TimeUnit.MINUTES)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
final class RpoDisasterIT {
    private static final Logger LOG = LoggerFactory.getLogger(RpoDisasterIT.class);
    private static final int LIMIT_SECONDS = 10;
    private static final int PARTITIONS = 3;

    @RegisterExtension
    static final Clusters CLUSTERS = new Clusters();

    private static LinkedSites pair;

    private enum Fault {
        SOURCE_LEADER,
        DESTINATION_LEADER,
        SOURCE_DAEMON,
        DESTINATION_DAEMON,
        LINK
    }

    @BeforeAll
    static void start() {
        pair = LinkedSites.start(
                CLUSTERS,
                KafkaCluster.builder().brokers(3),
                KafkaCluster.builder().brokers(3));
    }

    private static Site site(String name) {
        return pair.sites().site(name);
    }

    static LongStream seeds() {
        long first = Long.getLong("rpo.seed", 1);
        return LongStream.range(first, first + Long.getLong("rpo.rounds", 5));
    }

    @Test
    @Order(1)
    void routineOperationsFailNoSendAtSixtySeconds() throws Exception {
        String topic = "routine";
        Records.create(pair.west(), new NewTopic(topic, Map.of(0, List.of(1, 2), 1, List.of(2, 3), 2, List.of(3, 1))));
        pair.mirror(topic, topic, " --set replication.factor=3");
        Admin admin = site("west").offsets().admin();
        try (WriteLedger ledger = new WriteLedger(pair.west(), topic, PARTITIONS)) {
            pair.on("east", "rpo set routine --max 60s --yes");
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
                    broker.start();
                    daemon.start();
                    awaitInSync(site, topic);
                    ledger.awaitProgress();
                }
            }
            // A new leader opens only if confirmations still work after the restarts.
            moveLeader("west", topic, 0);
            ledger.awaitProgress();
            assertThat(ledger.finish()).isEmpty();
            LOG.warn("RPO, routine operations: the slowest send took {}", ledger.slowestSend());
        }
        assertThat(pair.on("east", "failover routine --yes")
                        .at("/details/RPO limit 60 s")
                        .asText())
                .isEqualTo(topic);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    @Order(2)
    void aDisasterLosesAtMostTheLimit(long seed) {
        String topic = "limited-" + seed;
        Duration loss = disaster(topic, seed, true);
        pair.west().startAll();
        pair.heal();
        assertThat(loss).as("seed %d", seed).isLessThanOrEqualTo(Duration.ofSeconds(LIMIT_SECONDS));
        awaitInSync(site("west"), topic);
        await("the old source is closed", () -> {
            String result = pair.write("west", topic);
            assertThat(result).isNotEqualTo(ACCEPTED);
            return result.equals(CLOSED);
        });
        pair.on("east", "delete " + topic + " --yes");
        // The release does not need the mirror to exist.
        pair.on("west", "rpo release " + topic + " --force --yes --timeout 3m");
    }

    @Test
    @Order(3)
    void withoutALimitTheLedgerFindsALargerLoss() {
        assertThat(disaster("unlimited", 1, false)).isGreaterThan(Duration.ofSeconds(LIMIT_SECONDS));
    }

    private static Duration disaster(String topic, long seed, boolean limited) {
        SplittableRandom random = new SplittableRandom(seed);
        Records.create(
                pair.west(), new NewTopic(topic, PARTITIONS, (short) 3).configs(Map.of("min.insync.replicas", "2")));
        pair.mirror(topic, topic, " --set replication.factor=3");
        try (WriteLedger ledger = new WriteLedger(pair.west(), topic, PARTITIONS)) {
            if (limited) {
                pair.on("east", "rpo set " + topic + " --yes --max " + LIMIT_SECONDS + "s");
            }
            List<Fault> faults = random.ints(0, Fault.values().length)
                    .distinct()
                    .limit(Fault.values().length)
                    .mapToObj(at -> Fault.values()[at])
                    .toList();
            faults.forEach(fault -> inject(fault, topic, ledger, random));
            if (random.nextBoolean()) {
                ledger.awaitProgress();
            }
            // An election in the outage must not restart the limit.
            pair.cut();
            ledger.offer(random.nextInt(3, LIMIT_SECONDS));
            inject(Fault.SOURCE_LEADER, topic, ledger, random);
            ledger.offer(LIMIT_SECONDS);
            pair.west().brokers().forEach(KafkaNode::kill);
            JsonNode details =
                    pair.on("east", "failover " + topic + " --yes --timeout 3m").path("details");
            assertThat(details.has(RpoEffects.key(LIMIT_SECONDS * 1_000L)))
                    .as("%s", details)
                    .isEqualTo(limited);
            Duration loss = ledger.widestLoss(site("east").cluster());
            LOG.warn("RPO, {} after {}: the lost records span {}", topic, faults, loss);
            return loss;
        }
    }

    private static void inject(Fault fault, String topic, WriteLedger ledger, SplittableRandom random) {
        switch (fault) {
            case SOURCE_LEADER -> moveLeader("west", topic, random.nextInt(PARTITIONS));
            case DESTINATION_LEADER -> moveLeader("east", topic, random.nextInt(PARTITIONS));
            case SOURCE_DAEMON, DESTINATION_DAEMON -> {
                DaemonProcess daemon = site(fault == Fault.SOURCE_DAEMON ? "west" : "east")
                        .daemons()
                        .beside(1 + random.nextInt(3));
                daemon.kill();
                daemon.start();
            }
            case LINK -> {
                pair.cut();
                ledger.offer(random.nextInt(1, LIMIT_SECONDS + 4));
                pair.heal();
            }
        }
        ledger.offer(random.nextInt(1, 4));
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
