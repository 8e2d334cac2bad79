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
import io.kmirrord.it.fixture.TopicSettings;
import io.kmirrord.testkit.cluster.KafkaCluster;
import io.kmirrord.testkit.cluster.KafkaNode;
import io.kmirrord.testkit.cluster.Versions;
import io.kmirrord.testkit.junit.Clusters;
import io.kmirrord.testkit.mirror.DaemonProcess;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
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
    private static final int LIMIT_SECONDS = 5;
    private static final int PARTITIONS = 3;

    @RegisterExtension
    static final Clusters CLUSTERS = new Clusters();

    private static LinkedSites pair;

    private enum Fault {
        SOURCE_LEADER,
        DESTINATION_LEADER,
        DAEMON,
        LINK
    }

    private enum Ending {
        KILL,
        OUTAGE_THEN_KILL,
        /** The producers continue on the old source. */
        FAILOVER_THEN_KILL
    }

    @BeforeAll
    static void start() {
        pair = LinkedSites.start(
                CLUSTERS,
                KafkaCluster.builder().brokers(3).version("4.2.1"),
                KafkaCluster.builder().brokers(3).version("4.2.1"));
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

    /** Each disaster strikes three topics: with limit 0, with a time limit, and, to test the ledger, without a limit. */
    @ParameterizedTest
    @MethodSource("seeds")
    @Order(4)
    void aDisasterLosesAtMostTheLimit(long seed) {
        String mirror = "seed" + seed;
        List<String> topics = List.of(mirror + "-zero", mirror + "-timed", mirror + "-unlimited");
        topics.forEach(topic -> Records.create(
                pair.west(), new NewTopic(topic, PARTITIONS, (short) 3).configs(Map.of("min.insync.replicas", "2"))));
        pair.mirror(mirror, String.join(",", topics), " --set replication.factor=3");
        try {
            disaster(mirror, topics, new SplittableRandom(seed));
        } finally {
            pair.west().brokers().forEach(KafkaNode::kill);
            pair.west().startAll();
            pair.heal();
        }
        for (String topic : topics.subList(0, 2)) {
            awaitInSync(site("west"), topic);
            await("the old source is closed", () -> {
                String result = pair.write("west", topic);
                assertThat(result).isNotEqualTo(ACCEPTED);
                return result.equals(CLOSED);
            });
        }
        pair.on("east", "delete " + mirror + " --yes");
        // The release does not need the mirror to exist.
        pair.on("west", "rpo release " + mirror + " --force --yes --timeout 3m");
        for (String cluster : List.of("west", "east")) {
            AdminAnswers.answer(
                    site(cluster).offsets().admin().deleteTopics(topics).all());
        }
    }

    private static void disaster(String mirror, List<String> topics, SplittableRandom random) {
        String acks = random.nextInt(3) == 0 ? "1" : "all";
        Ending ending = Ending.values()[random.nextInt(Ending.values().length)];
        List<Fault> faults = new ArrayList<>(List.of(Fault.values()));
        Collections.shuffle(faults, new Random(random.nextLong()));
        List<String> limited = topics.subList(0, 2);
        try (WriteLedger zero = new WriteLedger(pair.west(), topics.get(0), PARTITIONS, acks);
                WriteLedger timed = new WriteLedger(pair.west(), topics.get(1), PARTITIONS);
                WriteLedger unlimited = new WriteLedger(pair.west(), topics.get(2), PARTITIONS)) {
            pair.on("east", "rpo set " + mirror + " --yes --topics " + topics.get(0) + " --max 0");
            pair.on("east", "rpo set " + mirror + " --yes --topics " + topics.get(1) + " --max " + LIMIT_SECONDS + "s");
            zero.awaitProgress();
            timed.awaitProgress();
            faults.forEach(fault -> inject(fault, limited, unlimited, random));
            if (random.nextBoolean()) {
                zero.awaitProgress();
                timed.awaitProgress();
            }
            if (ending == Ending.OUTAGE_THEN_KILL) {
                // An election in the outage must not restart the limit.
                pair.cut();
                unlimited.offer(random.nextInt(1, LIMIT_SECONDS));
                inject(Fault.SOURCE_LEADER, limited, unlimited, random);
                outlastTheLimit(unlimited);
            }
            if (ending != Ending.FAILOVER_THEN_KILL) {
                pair.west().brokers().forEach(KafkaNode::kill);
            }
            JsonNode details = pair.on("east", "failover " + mirror + " --yes --timeout 3m")
                    .path("details");
            if (ending == Ending.FAILOVER_THEN_KILL) {
                outlastTheLimit(unlimited);
                pair.west().brokers().forEach(KafkaNode::kill);
            }
            KafkaCluster east = site("east").cluster();
            List<WriteLedger.Write> lost = zero.lost(east);
            Duration loss = timed.widestLoss(east);
            Duration control = unlimited.widestLoss(east);
            LOG.warn(
                    "RPO, {} after {}, {}: lost {} of {} records at limit 0 with acks={}, {} at the time limit, {} without",
                    mirror,
                    faults,
                    ending,
                    lost.size(),
                    zero.acknowledged(),
                    acks,
                    loss,
                    control);
            assertThat(details.path(RpoEffects.key(0)).asText())
                    .as("%s", details)
                    .isEqualTo(topics.get(0));
            assertThat(details.path(RpoEffects.key(LIMIT_SECONDS * 1_000L)).asText())
                    .as("%s", details)
                    .isEqualTo(topics.get(1));

            assertThat(lost).isEmpty();
            assertThat(loss).isLessThanOrEqualTo(Duration.ofSeconds(LIMIT_SECONDS));
            if (ending != Ending.KILL) {
                assertThat(control).isGreaterThan(Duration.ofSeconds(LIMIT_SECONDS));
            }
        }
    }

    private static void outlastTheLimit(WriteLedger unlimited) {
        unlimited.awaitProgress();
        unlimited.offer(LIMIT_SECONDS + 1);
        unlimited.awaitProgress();
    }

    private static void inject(Fault fault, List<String> topics, WriteLedger clock, SplittableRandom random) {
        switch (fault) {
            case SOURCE_LEADER -> topics.forEach(topic -> moveLeader("west", topic, random.nextInt(PARTITIONS)));
            case DESTINATION_LEADER -> topics.forEach(topic -> moveLeader("east", topic, random.nextInt(PARTITIONS)));
            case DAEMON -> {
                DaemonProcess daemon =
                        site(random.nextInt(4) == 0 ? "west" : "east").daemons().beside(1 + random.nextInt(3));
                daemon.kill();
                daemon.start();
            }
            case LINK -> {
                pair.cut();
                clock.offer(random.nextInt(1, LIMIT_SECONDS + 3));
                pair.heal();
            }
        }
        clock.offer(random.nextInt(3));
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
