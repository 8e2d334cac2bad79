// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.crash;

import static io.kmirrord.it.crash.CrashSite.partition;
import static io.kmirrord.it.crash.CrashSite.write;
import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.it.fixture.LogBytes;
import io.kmirrord.it.fixture.MirrorFixture;
import io.kmirrord.it.fixture.Records;
import io.kmirrord.it.fixture.Sites;
import io.kmirrord.statemachine.Desired;
import io.kmirrord.statemachine.Rewind;
import io.kmirrord.statemachine.StateName;
import io.kmirrord.statemachine.decision.FailureCode;
import io.kmirrord.testkit.cluster.KafkaCluster;
import io.kmirrord.testkit.cluster.KafkaClusterBuilder;
import io.kmirrord.testkit.cluster.KafkaNode;
import io.kmirrord.testkit.compare.Offsets;
import io.kmirrord.testkit.junit.Clusters;
import io.kmirrord.testkit.process.Poll;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.apache.kafka.clients.admin.NewTopic;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Destination hosts lose power during and after the steps that record a fact about a log (hazards.md#power-loss). */
@Tag("crash")
final class PowerLossIT {
    private static final int COPIED = 100;
    private static final Duration SOON = Duration.ofMinutes(2);

    @RegisterExtension
    static final Clusters CLUSTERS = new Clusters();

    private static KafkaCluster source;
    private static CrashSite site;
    private static MirrorFixture fixture;
    private static KafkaNode broker;

    @BeforeAll
    static void start() throws Exception {
        source = CLUSTERS.start("source", Sites.oneBroker());
        site = CrashSite.start(CLUSTERS, source, destination(1));
        fixture = site.fixture();
        broker = fixture.destination().node(1);
    }

    private static KafkaClusterBuilder destination(int brokers) throws Exception {
        return PowerLoss.installIn(
                KafkaCluster.builder().brokers(brokers), CLUSTERS.dir().resolve("jdk-" + brokers));
    }

    private static List<String> mirrored(String topic, Map<String, String> configs) {
        Records.create(source, new NewTopic(topic, 1, (short) 1).configs(configs));
        write(source, List.of(topic), COPIED);
        site.mirror(List.of(topic));
        return List.of(topic);
    }

    private static void stop(List<String> topics) {
        site.request(topics, Desired.STOPPED);
        site.await(topics, StateName.STOPPED);
    }

    /** The worst case for a recorded fact: the record survives and the data does not. */
    private static boolean isData(String partition) {
        return !partition.startsWith("__");
    }

    private static void losePower(Predicate<String> partitions) throws IOException {
        site.hold(true);
        fixture.daemons().beside(broker.id()).kill();
        PowerLoss.strike(broker, partitions);
        broker.start();
        site.hold(false);
    }

    /** The points after which LMO, the mark and the open fence are recorded. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "after STOPPING/REMOVING_FETCHER PersistState",
                "after STOPPING/OPENING PersistState",
                "after STOPPED PersistState"
            })
    void aStopWithAnOpenTransactionEndsTheSame(String point) throws IOException {
        assertThat(Life.STOPPED.points()).contains(point);
        List<String> topics = mirrored("stop-" + Life.STOPPED.points().indexOf(point), Map.of());
        Map<String, String> order = Map.of(topics.get(0), point);
        try (OpenTransaction open = OpenTransaction.in(source, topics)) {
            fixture.awaitMirrored(topics);
            site.hold(true);
            site.order(order);
            site.request(topics, Desired.STOPPED);
            site.awaitCrashes(order, StateName.STOPPED);
            assertThat(site.missed()).isEmpty();
            losePower(PowerLossIT::isData);
            site.requireStopped(topics, COPIED + 1, 1);
            open.abort();
        }
    }

    @Test
    void truncationsAndAStopWithoutTheMarkSurviveAndLostAppendsAreFetchedAgain() throws IOException {
        List<String> drilled = mirrored("drilled", Map.of());
        stop(drilled);
        write(fixture.destination(), drilled, 30);
        site.saved().remember(partition("drilled"));
        List<String> rewound = mirrored("rewound", Map.of());
        write(source, rewound, 30);
        fixture.awaitMirrored(rewound);
        PowerLoss.writeBack(broker);

        site.mirror(drilled);
        fixture.mirrors()
                .rewind(
                        fixture.mirror(),
                        Map.of("rewound", new Rewind(Map.of(0, new Rewind.Target(COPIED, -1, List.of())), true)));
        site.await(rewound, StateName.STOPPED);
        List<String> unmarked = mirrored("unmarked", Map.of("retention.ms", "-1"));
        stop(unmarked);
        List<String> running = mirrored("running", Map.of());
        assertThat(PowerLoss.isFlushed(broker, "running-0"::equals))
                .as("replication itself does not flush")
                .isFalse();
        losePower(PowerLossIT::isData);

        site.requireStopped(rewound, COPIED, 0);
        site.requireUnmarked(unmarked, COPIED, 0);
        site.requireMirroring(drilled);
        site.saved().require(partition("drilled"), COPIED);
        site.requireMirroring(running);
    }

    @Test
    void aStopThatTheStateTopicLostIsReportedAndRecordedAgain() throws IOException {
        List<String> topics = mirrored("forgotten", Map.of());
        PowerLoss.writeBack(broker);
        stop(topics);
        losePower(partition -> true);
        fixture.reopenMirrors();

        write(fixture.destination(), topics, 10);
        fixture.mirrors().awaitFailed(fixture.mirror(), "forgotten", 1, FailureCode.STATE_ROLLED_BACK, SOON);
        stop(topics);
        assertThat(site.state("forgotten").openedAt()).isEqualTo(COPIED + 1);
        assertThat(fixture.destinationOffsets().require(partition("forgotten")))
                .isEqualTo(new Offsets(0, COPIED + 11, COPIED + 11));
    }

    @Test
    void everyReplicaFlushesAnOpenedPartition() throws Exception {
        List<String> topics = List.of("replicated");
        Records.create(source, "replicated", 1, 1);
        write(source, topics, COPIED);
        try (MirrorFixture two = MirrorFixture.start(CLUSTERS, "two", source, destination(2), topics, Map.of())) {
            two.awaitMirrored(topics);
            assertThat(two.destination().brokers()).noneMatch(node -> PowerLoss.isFlushed(node, PowerLossIT::isData));
            two.mirrors().request(two.mirror(), topics, Desired.STOPPED);
            for (KafkaNode node : two.destination().brokers()) {
                assertThat(Poll.until(SOON, () -> PowerLoss.isFlushed(node, PowerLossIT::isData)))
                        .as("%s", node)
                        .isTrue();
                assertThat(LogBytes.batches(node, partition("replicated")))
                        .as("the records and the mark")
                        .hasSize(2);
            }
        }
    }
}
