// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.failover;

import static io.kmirrord.it.fixture.AdminAnswers.answer;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.kmirrord.it.fixture.Console;
import io.kmirrord.it.fixture.DaemonPages;
import io.kmirrord.it.fixture.Leaders;
import io.kmirrord.it.fixture.MirrorFixture;
import io.kmirrord.it.fixture.Records;
import io.kmirrord.it.fixture.Sites;
import io.kmirrord.testkit.cluster.KafkaClusterBuilder;
import io.kmirrord.testkit.cluster.KafkaNode;
import io.kmirrord.testkit.junit.Clusters;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The leader's daemon dies while reassignments wait for node 3. */
@Tag("failover")
final class ReassignedLeaderIT {

    /** The successor, node 2, stays a replica of the first partition, and is being removed from the second. */
    private static final List<List<Integer>> TARGETS = List.of(List.of(3, 2), List.of(3, 1));

    @RegisterExtension
    static final Clusters CLUSTERS = new Clusters();

    private static MirrorFixture fixture;
    private static Admin admin;

    @BeforeAll
    static void start() {
        // An exceeded replication quota then stays exceeded for the whole test.
        KafkaClusterBuilder destination = Sites.destination().property("replication.quota.window.size.seconds", "120");
        fixture = MirrorFixture.start(CLUSTERS, Sites.oneBroker(), destination, List.of(), Map.of());
        admin = fixture.destinationOffsets().admin();
    }

    @Test
    void whileTheNewReplicaIsThrottled() throws Exception {
        leadershipMovesAndTheTargetsAreReached("throttled", () -> throttle("throttled"), () -> rate(Long.MAX_VALUE));
    }

    @Test
    void whileTheNewReplicaIsAbsent() throws Exception {
        KafkaNode broker = fixture.destination().node(3);
        leadershipMovesAndTheTargetsAreReached("absent", broker::stop, broker::start);
    }

    /** Kafka throttles only after the quota is exceeded, and the first fetch would complete these small partitions. */
    private static void throttle(String topic) {
        String replicas = "follower.replication.throttled.replicas";
        rate(1);
        set(new ConfigResource(ConfigResource.Type.TOPIC, topic), replicas, "*");
        Records.create(
                fixture.destination(),
                new NewTopic("ballast", Map.of(0, List.of(2, 3))).configs(Map.of(replicas, "*")));
        Records.write(fixture.destination(), new TopicPartition("ballast", 0), 1, 500_000);
    }

    private static void rate(long bytesPerSecond) {
        set(
                new ConfigResource(ConfigResource.Type.BROKER, "3"),
                "follower.replication.throttled.rate",
                Long.toString(bytesPerSecond));
    }

    private static void set(ConfigResource resource, String key, String value) {
        answer(admin.incrementalAlterConfigs(Map.of(
                        resource, List.of(new AlterConfigOp(new ConfigEntry(key, value), AlterConfigOp.OpType.SET))))
                .all());
    }

    private static void leadershipMovesAndTheTargetsAreReached(String topic, Runnable delay, Runnable release)
            throws Exception {
        Records.create(fixture.source(), topic, 2, 1);
        Records.write(fixture.source(), topic, 2, 10);
        fixture.startTopics(List.of(topic));
        fixture.awaitMirrored(List.of(topic));
        List<List<Integer>> initial = List.of(List.of(1, 2), List.of(1, 2));
        reassign(topic, initial);
        soon().until(() -> replicas(topic).equals(initial));
        IntStream.range(0, 2).forEach(partition -> new Leaders(admin).moveTo(new TopicPartition(topic, partition), 1));
        delay.run();
        reassign(topic, TARGETS);

        fixture.daemons().beside(1).kill();
        soon().untilAsserted(() -> assertThat(
                        fixture.destinationOffsets().leaders(List.of(topic)).values())
                .containsOnly(2));
        assertThat(answer(admin.listPartitionReassignments().reassignments()).values())
                .extracting(one -> one.addingReplicas() + " for " + one.removingReplicas())
                .containsExactlyInAnyOrder("[3] for [1]", "[3] for [2]");
        Records.write(fixture.source(), topic, 2, 10);
        fixture.awaitMirrored(List.of(topic));
        Console failover = Console.at(fixture.destination(), "failover", fixture.mirror(), "--yes", "--topics", topic);
        assertThat(failover.exitCode()).as(failover.toString()).isZero();
        Records.write(fixture.destination(), topic, 2, 10);

        assertThat(DaemonPages.read(fixture.daemons().beside(2), "/readyz"))
                .as("neither a dead daemon nor an absent node fails a rehearsal")
                .contains("\"ok\"");
        release.run();
        soon().untilAsserted(() -> assertThat(replicas(topic)).isEqualTo(TARGETS));
        fixture.daemons().beside(1).start();
        soon().untilAsserted(
                        () -> assertThat(Console.at(fixture.destination(), "describe", fixture.mirror(), "-o", "json")
                                        .out())
                                .doesNotContain("DAEMON_DOWN", "BRIDGE_NOT_LINKED"));
    }

    private static ConditionFactory soon() {
        return await().atMost(Duration.ofMinutes(3)).pollInterval(Duration.ofSeconds(1));
    }

    private static void reassign(String topic, List<List<Integer>> replicas) {
        answer(admin.alterPartitionReassignments(IntStream.range(0, replicas.size())
                        .boxed()
                        .collect(Collectors.toMap(
                                partition -> new TopicPartition(topic, partition),
                                partition -> Optional.of(new NewPartitionReassignment(replicas.get(partition))))))
                .all());
    }

    private static List<List<Integer>> replicas(String topic) {
        return answer(admin.describeTopics(List.of(topic)).allTopicNames()).values().stream()
                .flatMap(description -> description.partitions().stream())
                .map(partition -> partition.replicas().stream().map(Node::id).toList())
                .toList();
    }
}
