// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.failover;

import static io.kmirrord.it.fixture.AdminAnswers.answer;
import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.it.fixture.Console;
import io.kmirrord.it.fixture.MirrorFixture;
import io.kmirrord.it.fixture.Records;
import io.kmirrord.it.fixture.Sites;
import io.kmirrord.statemachine.StateName;
import io.kmirrord.testkit.cluster.KafkaNode;
import io.kmirrord.testkit.junit.Clusters;
import io.kmirrord.testkit.mirror.DaemonProcess;
import io.kmirrord.testkit.process.Poll;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** A failover needs only the daemons of its partitions' leaders. Each node is also a controller. */
@Tag("failover")
class DeadDaemonIT {
    private static final int PARTITIONS = 6;
    private static final Duration LONG = Duration.ofMinutes(2);

    @RegisterExtension
    static final Clusters CLUSTERS = new Clusters();

    private static MirrorFixture fixture;

    @BeforeAll
    static void start() {
        fixture = MirrorFixture.start(CLUSTERS, Sites.source(), Sites.destination(), List.of(), Map.of());
    }

    @AfterEach
    void revive() {
        fixture.daemons().start();
    }

    private static void mirror(String topic) {
        Records.create(fixture.source(), topic, PARTITIONS, 1);
        Records.write(fixture.source(), topic, PARTITIONS, 1_000);
        fixture.startTopics(List.of(topic));
        fixture.awaitMirrored(List.of(topic));
    }

    private static int controller() {
        return answer(fixture.destinationOffsets()
                        .admin()
                        .describeMetadataQuorum()
                        .quorumInfo())
                .leaderId();
    }

    private static Set<Integer> ledBy(int node, String topic) {
        return fixture.destinationOffsets().leaders(List.of(topic)).entrySet().stream()
                .filter(entry -> entry.getValue() == node)
                .map(Map.Entry::getKey)
                .map(TopicPartition::partition)
                .collect(Collectors.toSet());
    }

    private static Set<Integer> stopped(String topic) {
        return fixture.mirrors().states(fixture.mirror(), topic).entrySet().stream()
                .filter(entry -> entry.getValue().state() == StateName.STOPPED)
                .map(Map.Entry::getKey)
                .collect(Collectors.toSet());
    }

    @Test
    @DisplayName("Dead daemon: all daemons but one are dead, including that of the active controller")
    void allDaemonsButOneAreDead() {
        mirror("lonely");
        int controller = controller();
        DaemonProcess left = fixture.daemons().byNode().entrySet().stream()
                .filter(entry -> entry.getKey() != controller
                        && !ledBy(entry.getKey(), "lonely").isEmpty())
                .map(Map.Entry::getValue)
                .findFirst()
                .orElseThrow();
        int node = fixture.daemons().byNode().entrySet().stream()
                .filter(entry -> entry.getValue() == left)
                .map(Map.Entry::getKey)
                .findFirst()
                .orElseThrow();
        Set<Integer> own = ledBy(node, "lonely");
        fixture.daemons().byNode().values().stream()
                .filter(daemon -> daemon != left)
                .forEach(DaemonProcess::kill);

        Console failover =
                Console.at(fixture.destination(), "failover", fixture.mirror(), "--topics", "lonely", "--no-wait");
        assertThat(failover.exitCode()).as(failover.out() + failover.err()).isZero();
        // Leaderships move once the other daemons count as dead: these partitions wait for nothing.
        Poll.until(
                LONG,
                () -> stopped("lonely").containsAll(own)
                        || !ledBy(node, "lonely").equals(own));
        assertThat(stopped("lonely"))
                .as(() -> fixture.mirrors().describe(fixture.mirror(), "lonely") + fixture.daemonLogs())
                .containsAll(own);
        fixture.mirrors().awaitState(fixture.mirror(), "lonely", PARTITIONS, StateName.STOPPED, LONG);
        assertThat(ledBy(node, "lonely"))
                .as("leaderships that moved to the running daemon")
                .hasSize(PARTITIONS);
        assertThat(controller()).as("no controller had to step down").isEqualTo(controller);
        Records.write(fixture.destination(), "lonely", PARTITIONS, 100);
        assertThat(fixture.destination().nodes()).allMatch(KafkaNode::isAlive);
    }
}
