// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.failover;

import static io.kmirrord.it.fixture.AdminAnswers.answer;
import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.it.fixture.Console;
import io.kmirrord.it.fixture.MirrorFixture;
import io.kmirrord.it.fixture.Records;
import io.kmirrord.it.fixture.Sites;
import io.kmirrord.model.view.StatePartitions;
import io.kmirrord.testkit.junit.Clusters;
import io.kmirrord.testkit.mirror.DaemonProcess;
import io.kmirrord.testkit.process.Poll;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Leadership that moved away from a dead daemon returns with the daemon (I24). */
@Tag("failover")
final class ReplicaOrderIT {
    private static final Duration LONG = Duration.ofMinutes(4);
    private static final List<String> MIRRORED = List.of("running", "stopped", "reordered");
    private static final List<String> TOPICS = List.of("running", "stopped", "reordered", "__mirror_state");

    @RegisterExtension
    static final Clusters CLUSTERS = new Clusters();

    private static MirrorFixture fixture;

    @BeforeAll
    static void start() {
        fixture = MirrorFixture.start(CLUSTERS, Sites.oneBroker(), Sites.destination(), List.of(), Map.of());
        for (String topic : MIRRORED) {
            Records.create(fixture.source(), topic, 3, 1);
            Records.write(fixture.source(), topic, 3, 10);
        }
        fixture.startTopics(MIRRORED);
        fixture.awaitMirrored(MIRRORED);
    }

    @Test
    void ordersOutlastTwoMovesAStopAndRestartsButNotAnotherAdministrator() {
        Map<TopicPartition, List<Integer>> expected = orders();
        int first = killTheCoordinator();
        killTheCoordinator();

        TopicPartition reordered = expected.entrySet().stream()
                .filter(one -> one.getKey().topic().equals("reordered")
                        && one.getValue().get(0) == first)
                .findFirst()
                .orElseThrow()
                .getKey();
        List<Integer> chosen = new ArrayList<>(Objects.requireNonNull(orders().get(reordered)));
        Collections.swap(chosen, 1, 2);
        answer(admin().alterPartitionReassignments(Map.of(reordered, Optional.of(new NewPartitionReassignment(chosen))))
                .all());
        expected.put(reordered, chosen);
        Console stop = Console.at(fixture.destination(), "failover", fixture.mirror(), "--topics", "stopped", "--yes");
        assertThat(stop.exitCode()).as(stop.out() + stop.err()).isZero();
        assertThat(recorded()).isPositive();

        fixture.daemons().byNode().values().forEach(DaemonProcess::kill);
        fixture.daemons().start();
        assertThat(Poll.until(LONG, Duration.ofSeconds(1), () -> recorded() == 0))
                .as(fixture::daemonLogs)
                .isTrue();

        assertThat(orders()).isEqualTo(expected);
        Map<TopicPartition, Integer> leaders = fixture.destinationOffsets().leaders(TOPICS);
        expected.forEach((partition, order) -> assertThat(leaders).containsEntry(partition, order.get(0)));
        Records.write(fixture.source(), "running", 3, 10);
        fixture.awaitMirrored(List.of("running"));
    }

    /** Returns its node, once that leads nothing. */
    private static int killTheCoordinator() {
        int node = fixture.destinationLeader(new TopicPartition("__mirror_state", StatePartitions.of(fixture.mirror())))
                .id();
        fixture.daemons().beside(node).kill();
        assertThat(Poll.until(
                        LONG,
                        Duration.ofSeconds(1),
                        () -> !fixture.destinationOffsets().leaders(TOPICS).containsValue(node)))
                .as(fixture::daemonLogs)
                .isTrue();
        return node;
    }

    private static int recorded() {
        return fixture.mirrors()
                .topic()
                .readToEnd(view -> view.replicaOrders().size())
                .join();
    }

    private static Admin admin() {
        return fixture.destinationOffsets().admin();
    }

    private static Map<TopicPartition, List<Integer>> orders() {
        Map<TopicPartition, List<Integer>> orders = new HashMap<>();
        answer(admin().describeTopics(TOPICS).allTopicNames())
                .forEach((name, topic) -> topic.partitions()
                        .forEach(one -> orders.put(
                                new TopicPartition(name, one.partition()),
                                one.replicas().stream().map(Node::id).toList())));
        return orders;
    }
}
