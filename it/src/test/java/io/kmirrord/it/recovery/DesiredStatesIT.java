// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.recovery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import io.kmirrord.daemon.controller.DrainReport;
import io.kmirrord.daemon.controller.ProducerIdDrain;
import io.kmirrord.it.fixture.Console;
import io.kmirrord.it.fixture.Equality;
import io.kmirrord.it.fixture.Leaders;
import io.kmirrord.it.fixture.Metrics;
import io.kmirrord.it.fixture.MirrorFixture;
import io.kmirrord.it.fixture.ProducerIds;
import io.kmirrord.it.fixture.Records;
import io.kmirrord.model.view.StatePartitions;
import io.kmirrord.protocol.Endpoint;
import io.kmirrord.statemachine.Desired;
import io.kmirrord.statemachine.PartitionId;
import io.kmirrord.statemachine.Recorded;
import io.kmirrord.statemachine.StateName;
import io.kmirrord.statemachine.decision.ProducerIdRange;
import io.kmirrord.testkit.cluster.KafkaCluster;
import io.kmirrord.testkit.cluster.KafkaNode;
import io.kmirrord.testkit.cluster.NodeOptions;
import io.kmirrord.testkit.junit.Clusters;
import io.kmirrord.testkit.junit.Extent;
import io.kmirrord.testkit.mirror.DaemonProcess;
import io.kmirrord.testkit.process.Poll;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.PolicyViolationException;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Desired states persist across restarts of all processes, moves of the state topic, and daemons that stay down. */
@Tag("recovery")
class DesiredStatesIT {
    private static final Duration SOON = Duration.ofSeconds(90);
    /** The time within which a partition that no daemon handles is reported. */
    private static final Duration NOTICED = Duration.ofSeconds(30);

    private static final int STATE_MOVES = 20;
    private static final int MANY_STATE_MOVES = 100;
    private static final String MIRROR = MirrorFixture.MIRROR;

    @RegisterExtension
    static final Clusters CLUSTERS = new Clusters();

    private static KafkaCluster source;
    private static MirrorFixture fixture;
    /** Before any mirror was started. */
    private static Map<Integer, Long> firstProducerIds;

    @BeforeAll
    static void start() {
        fixture = MirrorFixture.start(
                CLUSTERS,
                KafkaCluster.builder().brokers(1),
                KafkaCluster.builder().brokers(3).property("default.replication.factor", "3"),
                List.of(),
                Map.of());
        source = fixture.source();
        firstProducerIds = ProducerIds.ofBrokers(fixture.destination());
    }

    private static void mirror(String topic, int partitions) {
        Records.create(source, topic, partitions, 1);
        Records.write(source, topic, partitions, 200);
        fixture.startTopics(List.of(topic));
        fixture.mirrors().awaitState(MIRROR, topic, partitions, StateName.MIRRORING, SOON);
        fixture.awaitMirrored(List.of(topic));
    }

    static List<Integer> stateMoves() {
        return Extent.current().choose(List.of(STATE_MOVES), List.of(STATE_MOVES, MANY_STATE_MOVES));
    }

    @ParameterizedTest(name = "{0} moves")
    @MethodSource("stateMoves")
    void pausedAndStoppedPersistThroughMovesOfTheStateTopic(int moves) {
        String paused = "paused-" + moves;
        String stopped = "stopped-" + moves;
        mirror(paused, 2);
        mirror(stopped, 2);
        fixture.mirrors().request(MIRROR, List.of(paused), Desired.PAUSED);
        fixture.mirrors().request(MIRROR, List.of(stopped), Desired.STOPPED);
        fixture.mirrors().awaitState(MIRROR, paused, 2, StateName.PAUSED, SOON);
        fixture.mirrors().awaitState(MIRROR, stopped, 2, StateName.STOPPED, SOON);
        Map<Integer, Recorded> before = fixture.mirrors().states(MIRROR, stopped);
        Records.write(source, paused, 2, 100);
        Leaders leaders = new Leaders(fixture.destinationOffsets().admin());
        Set<TopicPartition> moved = new HashSet<>();
        moved.add(new TopicPartition("__mirror_state", StatePartitions.of(MIRROR)));
        for (String topic : List.of(paused, stopped)) {
            UUID id = topicId(topic);
            for (int partition = 0; partition < 2; partition++) {
                moved.add(new TopicPartition(
                        "__mirror_state", StatePartitions.of(new PartitionId(MIRROR, id, partition))));
            }
        }
        for (int move = 0; move < moves; move++) {
            leaders.moveOn(moved);
        }
        leaders.moveOn(new TopicPartition(paused, 0));
        leaders.moveOn(new TopicPartition(stopped, 0));
        mirror("after-" + paused, 1);
        fixture.mirrors().awaitState(MIRROR, paused, 2, StateName.PAUSED, SOON);
        assertThat(fixture.mirrors().states(MIRROR, stopped)).isEqualTo(before);
        assertThat(fixture.destinationOffsets().of(List.of(paused)).values())
                .allSatisfy(offsets -> assertThat(offsets.highWatermark()).isEqualTo(200));
        fixture.mirrors().request(MIRROR, List.of(paused), Desired.MIRRORING);
        fixture.awaitMirrored(List.of(paused));
    }

    @Test
    @DisplayName(
            "Producer id collision: once a mirror started, no broker assigns ids that its batches may have, even from earlier blocks")
    void everyBrokerAssignsProducerIdsFromTheClustersOwnRange() throws Exception {
        long firstSlotEnds = 1L << ProducerIdRange.SLOT_BITS;
        assertThat(firstProducerIds.values())
                .as("each holds a block of ids as low as the source's")
                .hasSize(3)
                .allSatisfy(id -> assertThat(id).isLessThan(firstSlotEnds));
        mirror("own-ids", 1);
        ProducerIdRange range = ProducerIdRange.of(
                clusterId(fixture.destinationOffsets().admin()),
                clusterId(fixture.sourceOffsets().admin()));
        assertThat(ProducerIds.ofBrokers(fixture.destination()).values())
                .hasSize(3)
                .allSatisfy(id -> assertThat(id).isBetween(range.base(), range.base() + firstSlotEnds - 1));
    }

    private static String clusterId(Admin admin) throws Exception {
        return admin.describeCluster().clusterId().get();
    }

    @Test
    @DisplayName("Producer id collision: a broker that hangs may hold ids from before, and is named")
    void aBrokerThatHangsIsNotDrained() throws Exception {
        Map<Integer, Endpoint> addresses = new HashMap<>();
        fixture.destination().brokers().forEach(broker -> addresses.put(broker.id(), Endpoint.parse(broker.address())));
        // A restarted broker has no block of ids yet, and cannot get one if the hanging node is the active controller.
        assertThat(ProducerIds.ofBrokers(fixture.destination())).hasSameSizeAs(addresses);
        KafkaNode hanging = fixture.destination().brokers().get(0);
        hanging.pause();
        try (ProducerIdDrain drain = new ProducerIdDrain(
                Map.of("bootstrap.servers", fixture.destination().bootstrapServers()))) {
            DrainReport report =
                    drain.drain(addresses, 1, Duration.ofSeconds(3)).get(SOON.toSeconds(), TimeUnit.SECONDS);
            assertThat(report.brokers()).isEqualTo(addresses.keySet());
            assertThat(report.text()).startsWith("broker " + hanging.id() + " (it is not responding; gave up after");
            assertThat(report.undrained()).containsOnlyKeys(hanging.id());
        } finally {
            hanging.resume();
        }
    }

    private static UUID topicId(String topic) {
        return Objects.requireNonNull(fixture.mirrors()
                .topic()
                .read(view -> view.topics(MIRROR).get(topic))
                .join()
                .topicId());
    }

    @Test
    void mirroringContinuesAfterAColdStartWithTheDaemonsFirst() {
        mirror("cold", 3);
        fixture.daemons().byNode().values().forEach(DaemonProcess::kill);
        fixture.destination().nodes().forEach(KafkaNode::kill);
        Records.write(source, "cold", 3, 100);
        fixture.daemons().start();
        // Starts the nodes concurrently, because no node is ready before the quorum is.
        fixture.destination().nodes().forEach(KafkaNode::launch);
        fixture.destination().nodes().forEach(node -> node.awaitReady(SOON));
        fixture.awaitMirrored(List.of("cold"));
        fixture.mirrors().awaitState(MIRROR, "cold", 3, StateName.MIRRORING, SOON);
    }

    @Test
    void partitionsAddedOnTheSourceAreAddedOnTheDestination() throws Exception {
        mirror("growing", 1);
        try (var admin = source.admin()) {
            admin.createPartitions(Map.of("growing", NewPartitions.increaseTo(3)))
                    .all()
                    .get();
        }
        Records.write(source, "growing", 3, 50);
        fixture.mirrors().awaitState(MIRROR, "growing", 3, StateName.MIRRORING, SOON);
        fixture.awaitMirrored(List.of("growing"));
    }

    @Test
    @DisplayName("Dead daemon: a broker whose daemon is dead leads no mirror partition, and is reported")
    void aDeadDaemonLosesItsLeaderships() throws Exception {
        mirror("orphaned", 3);
        TopicPartition first = new TopicPartition("orphaned", 0);
        int node = fixture.destinationLeader(first).id();
        DaemonProcess dead = fixture.daemons().beside(node);
        dead.kill();
        try {
            Records.write(source, "orphaned", 3, 100);
            assertThat(Poll.until(
                            NOTICED,
                            () -> says("its leader is node " + node + ", and its daemon has sent no heartbeat")))
                    .as(() -> "noticed in time\n" + fixture.daemonLogs())
                    .isTrue();
            fixture.awaitMirrored(List.of("orphaned"));
            assertThat(fixture.destinationOffsets().leaders(List.of("orphaned")).values())
                    .doesNotContain(node);
            assertThat(problem(node)).contains("sent its last heartbeat");
            assertThat(Poll.until(SOON, () -> metric("kmirrord_partitions_unowned{mirror=\"it\"}") == 0))
                    .isTrue();
        } finally {
            dead.start();
        }
        new Leaders(fixture.destinationOffsets().admin()).moveTo(first, node);
        Records.write(source, "orphaned", 3, 100);
        fixture.awaitMirrored(List.of("orphaned"));
    }

    private static boolean says(String text) {
        return fixture.daemons().byNode().values().stream()
                .anyMatch(daemon -> daemon.logTail(2_000).contains(text));
    }

    private static double metric(String series) {
        return Metrics.sum(fixture.daemons().byNode().values(), series);
    }

    /** Returns the problem that an operator sees for a node's daemon. */
    private static String problem(int node) throws IOException {
        Console run = Console.at(fixture.destination(), "describe", MIRROR, "-o", "json");
        assertThat(run.exitCode()).as(run.err()).isZero();
        for (JsonNode daemon : run.json().path("daemons")) {
            if (daemon.path("node").asInt() == node) {
                return daemon.path("problem").asText();
            }
        }
        throw new AssertionError("no daemon beside node " + node + ": " + run.out());
    }

    @Test
    void aBrokerWithoutItsBridgeLosesItsLeaderships() {
        mirror("bridgeless", 3);
        TopicPartition first = new TopicPartition("bridgeless", 0);
        KafkaNode broker = fixture.destinationLeader(first);
        broker.reconfigure(NodeOptions::withoutAgent).restart();
        new Leaders(fixture.destinationOffsets().admin()).moveTo(first, broker.id());
        Records.write(source, "bridgeless", 3, 100);
        fixture.awaitMirrored(List.of("bridgeless"));
        assertThat(fixture.destinationLeader(first).id()).isNotEqualTo(broker.id());
        assertThat(says("its leader is node " + broker.id() + ", and its storage bridge is not linked"))
                .isTrue();
        fixture.bridges().installIn(broker).restart();
        Records.write(source, "bridgeless", 3, 100);
        fixture.awaitMirrored(List.of("bridgeless"));
    }

    @Test
    void allDaemonsAreDownDuringARollingRestart() throws Exception {
        mirror("rolled", 3);
        fixture.daemons().byNode().values().forEach(DaemonProcess::stop);
        for (KafkaNode node : fixture.destination().nodes()) {
            node.restart();
            assertThatThrownBy(() -> Records.write(fixture.destination(), new TopicPartition("rolled", 0), 1, 10))
                    .as("no client writes to a mirror, daemons or not")
                    .hasRootCauseInstanceOf(PolicyViolationException.class);
        }
        Records.write(source, "rolled", 3, 100);
        fixture.daemons().start();
        new Equality(fixture).require(List.of("rolled"));
        fixture.mirrors().awaitState(MIRROR, "rolled", 3, StateName.MIRRORING, SOON);
    }
}
