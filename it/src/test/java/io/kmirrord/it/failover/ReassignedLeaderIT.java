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
import io.kmirrord.testkit.junit.Clusters;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The leader's daemon dies while reassignments wait for an absent broker, as they do for a throttled one. */
@Tag("failover")
final class ReassignedLeaderIT {
    private static final String TOPIC = "orders";

    /** The successor, node 2, stays a replica of the first partition, and is being removed from the second. */
    private static final List<List<Integer>> TARGETS = List.of(List.of(3, 2), List.of(3, 1));

    @RegisterExtension
    static final Clusters CLUSTERS = new Clusters();

    @Test
    void leadershipMovesAndTheReassignmentsStillReachTheirTargets() throws Exception {
        MirrorFixture fixture =
                MirrorFixture.start(CLUSTERS, Sites.oneBroker(), Sites.destination(), List.of(), Map.of());
        Admin admin = fixture.destinationOffsets().admin();
        Records.create(fixture.source(), TOPIC, 2, 1);
        Records.write(fixture.source(), TOPIC, 2, 10);
        fixture.startTopics(List.of(TOPIC));
        fixture.awaitMirrored(List.of(TOPIC));
        List<List<Integer>> initial = List.of(List.of(1, 2), List.of(1, 2));
        reassign(admin, initial);
        soon().until(() -> replicas(admin).equals(initial));
        IntStream.range(0, 2).forEach(partition -> new Leaders(admin).moveTo(new TopicPartition(TOPIC, partition), 1));
        fixture.destination().node(3).stop();
        reassign(admin, TARGETS);

        fixture.daemons().beside(1).kill();
        soon().untilAsserted(() -> assertThat(
                        fixture.destinationOffsets().leaders(List.of(TOPIC)).values())
                .containsOnly(2));
        assertThat(answer(admin.listPartitionReassignments().reassignments()).values())
                .extracting(one -> one.addingReplicas() + " for " + one.removingReplicas())
                .containsExactlyInAnyOrder("[3] for [1]", "[3] for [2]");
        Records.write(fixture.source(), TOPIC, 2, 10);
        fixture.awaitMirrored(List.of(TOPIC));
        Console failover = Console.at(fixture.destination(), "failover", fixture.mirror(), "--yes");
        assertThat(failover.exitCode()).as(failover.toString()).isZero();
        Records.write(fixture.destination(), TOPIC, 2, 10);

        assertThat(DaemonPages.read(fixture.daemons().beside(2), "/readyz"))
                .as("an absent node fails no rehearsal")
                .contains("\"ok\"");
        fixture.destination().node(3).start();
        soon().untilAsserted(() -> assertThat(replicas(admin)).isEqualTo(TARGETS));
    }

    private static ConditionFactory soon() {
        return await().atMost(Duration.ofMinutes(3)).pollInterval(Duration.ofSeconds(1));
    }

    private static void reassign(Admin admin, List<List<Integer>> replicas) {
        answer(admin.alterPartitionReassignments(IntStream.range(0, replicas.size())
                        .boxed()
                        .collect(Collectors.toMap(
                                partition -> new TopicPartition(TOPIC, partition),
                                partition -> Optional.of(new NewPartitionReassignment(replicas.get(partition))))))
                .all());
    }

    private static List<List<Integer>> replicas(Admin admin) {
        return answer(admin.describeTopics(List.of(TOPIC)).allTopicNames()).values().stream()
                .flatMap(topic -> topic.partitions().stream())
                .map(partition -> partition.replicas().stream().map(Node::id).toList())
                .toList();
    }
}
