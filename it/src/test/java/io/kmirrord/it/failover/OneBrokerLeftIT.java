// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.failover;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.it.fixture.Console;
import io.kmirrord.it.fixture.Leaders;
import io.kmirrord.it.fixture.MirrorFixture;
import io.kmirrord.it.fixture.Records;
import io.kmirrord.model.view.RecordKey;
import io.kmirrord.model.view.RecordValue;
import io.kmirrord.model.view.StatePartitions;
import io.kmirrord.model.view.StateView;
import io.kmirrord.statemachine.StateName;
import io.kmirrord.testkit.cluster.KafkaCluster;
import io.kmirrord.testkit.cluster.KafkaNode;
import io.kmirrord.testkit.junit.Clusters;
import io.kmirrord.testkit.process.Poll;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.ListTopicsOptions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * One broker of four is left, so some partitions of every topic have no leader, including those of the state topic and the transaction
 * coordinators.
 */
@Tag("failover")
class OneBrokerLeftIT {
    private static final String MIRROR = MirrorFixture.MIRROR;
    private static final String STATE = "__mirror_state";
    private static final int PARTITIONS = 12;
    private static final Duration SOON = Duration.ofMinutes(3);

    @RegisterExtension
    static final Clusters CLUSTERS = new Clusters();

    private static MirrorFixture fixture;

    @BeforeAll
    static void start() {
        KafkaCluster source = CLUSTERS.start("source", KafkaCluster.builder().brokers(1));
        Records.create(source, "orders", PARTITIONS, 1);
        Records.write(source, "orders", PARTITIONS, 100);
        fixture = MirrorFixture.start(
                CLUSTERS,
                "destination",
                source,
                KafkaCluster.builder()
                        .brokers(4)
                        .dedicatedControllers(1)
                        .property("transaction.state.log.replication.factor", "3")
                        .property("transaction.state.log.min.isr", "2")
                        .property("offsets.topic.replication.factor", "3"),
                List.of("orders"),
                Map.of());
        Records.create(
                fixture.destination(),
                new NewTopic("local", PARTITIONS, (short) 3).configs(Map.of("min.insync.replicas", "2")));
        fixture.awaitMirrored(List.of("orders"));
        assertThat(Poll.until(SOON, () -> new Replicas(fixture).inSync(topics())))
                .isTrue();
    }

    private static Collection<String> topics() {
        return fixture.destinationOffsets()
                .admin()
                .listTopics(new ListTopicsOptions().listInternal(true))
                .names()
                .toCompletionStage()
                .toCompletableFuture()
                .join();
    }

    /** Returns the partitions of a topic that have a leader, or those that have none. */
    private static Set<Integer> partitions(String topic, boolean led) {
        return fixture.destinationOffsets().leaders(List.of(topic)).entrySet().stream()
                .filter(entry -> entry.getValue() >= 0 == led)
                .map(entry -> entry.getKey().partition())
                .collect(Collectors.toSet());
    }

    private static Set<TopicPartition> leaderless() {
        return fixture.destinationOffsets().leaders(topics()).entrySet().stream()
                .filter(entry -> entry.getValue() < 0)
                .map(Map.Entry::getKey)
                .collect(Collectors.toSet());
    }

    @Test
    void partitionsWithALeaderStopAndAllHaveALeaderOnceTheBrokersReturn() {
        TopicPartition ofTheMirror = new TopicPartition(STATE, StatePartitions.of(MIRROR));
        KafkaNode left = fixture.destination()
                .node(new Leaders(fixture.destinationOffsets().admin())
                        .replicas(ofTheMirror)
                        .get(0));
        List<KafkaNode> others = fixture.destination().brokers().stream()
                .filter(node -> node != left)
                .toList();
        fixture.source().nodes().forEach(KafkaNode::kill);
        others.forEach(KafkaNode::stop);
        try {
            assertThat(leaderless()).extracting(TopicPartition::topic).contains(STATE, "local");
            requireHeartbeats();
            Console done =
                    Console.at(fixture.destination(), "failover", MIRROR, "--degraded", "--yes", "--timeout", "120s");
            Set<Integer> stopped = fixture.mirrors().states(MIRROR, "orders").entrySet().stream()
                    .filter(entry -> entry.getValue().state() == StateName.STOPPED)
                    .map(Map.Entry::getKey)
                    .collect(Collectors.toSet());
            assertThat(done.exitCode())
                    .as(() -> "stopped " + stopped + "\n" + done.out() + done.err() + fixture.daemonLogs())
                    .isEqualTo(7);
            assertThat(done.out())
                    .contains("has no leader", "start a broker with a replica of that partition")
                    .doesNotContain("no daemon has responded");
            assertThat(stopped).as(done.out()).isNotEmpty().isSubsetOf(partitions("orders", true));
        } finally {
            others.forEach(KafkaNode::launch);
            others.forEach(node -> node.awaitReady(SOON));
        }
        Poll.until(SOON, () -> leaderless().isEmpty());
        assertThat(leaderless()).as("partitions that remain without a leader").isEmpty();
        fixture.mirrors().awaitState(MIRROR, "orders", PARTITIONS, StateName.STOPPED, SOON);
    }

    /** Daemons whose heartbeat partition is available keep writing heartbeats, regardless of the outcome of their transactions. */
    private static void requireHeartbeats() {
        Set<Integer> led = partitions(STATE, true);
        Map<Integer, RecordValue.Heartbeat> before = heartbeats();
        List<Integer> nodes = before.keySet().stream()
                .filter(node -> led.contains(StatePartitions.of(new RecordKey.Heartbeat(node))))
                .toList();
        assertThat(nodes).isNotEmpty();
        assertThat(Poll.until(
                        SOON,
                        () -> nodes.stream()
                                .noneMatch(node -> Objects.equals(heartbeats().get(node), before.get(node)))))
                .as("heartbeats of %s", nodes)
                .isTrue();
    }

    private static Map<Integer, RecordValue.Heartbeat> heartbeats() {
        return fixture.mirrors().topic().read(StateView::heartbeats).join();
    }
}
