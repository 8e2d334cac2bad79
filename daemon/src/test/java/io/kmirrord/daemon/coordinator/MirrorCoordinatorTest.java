// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.bridge.wire.BridgeException;
import io.kmirrord.bridge.wire.ErrorCode;
import io.kmirrord.bridge.wire.Fence;
import io.kmirrord.bridge.wire.Phase;
import io.kmirrord.bridge.wire.Request;
import io.kmirrord.daemon.controller.Undrained;
import io.kmirrord.daemon.coordinator.job.DestinationAccess;
import io.kmirrord.daemon.coordinator.sync.configs.ConfigRefusal;
import io.kmirrord.daemon.coordinator.watch.Unowned;
import io.kmirrord.daemon.fake.FakeConfigs;
import io.kmirrord.daemon.fake.FakeController;
import io.kmirrord.daemon.fake.FakeDestination;
import io.kmirrord.daemon.fake.FakeStateTopic;
import io.kmirrord.daemon.fake.FakeTopics;
import io.kmirrord.daemon.threads.EventQueue;
import io.kmirrord.model.view.ConfigOrigins;
import io.kmirrord.model.view.DaemonRequest;
import io.kmirrord.model.view.RecordKey;
import io.kmirrord.model.view.RecordValue;
import io.kmirrord.model.view.StatePartitions;
import io.kmirrord.model.view.StateRecord;
import io.kmirrord.model.view.StateView;
import io.kmirrord.statemachine.Desired;
import io.kmirrord.statemachine.StateName;
import io.kmirrord.statemachine.decision.ProducerIdRange;
import io.kmirrord.statetopic.Health;
import io.kmirrord.testkit.mirror.StateValues;
import io.kmirrord.testkit.process.Poll;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** The coordinator of a mirror against a source, a destination and a state topic in memory. */
final class MirrorCoordinatorTest {
    private static final UUID A = new UUID(1, 1);
    private static final UUID B = new UUID(1, 2);
    private static final ProducerIdRange RANGE = ProducerIdRange.of(FakeStateTopic.CLUSTER_ID, "source");

    private final CoordinatorFixture site = new CoordinatorFixture();
    private final FakeStateTopic topic = site.topic;
    private final States states = site.states;
    private final FakeTopics source = site.source;
    private final FakeDestination destination = site.destination;
    private final FakeConfigs configs = site.configs;
    private final EventQueue queue = site.queue;
    private final AtomicLong clock = site.clock;
    private final AtomicLong nanos = site.nanos;
    private final FakeController controller = site.controller;
    private final MirrorCoordinator coordinator = site.coordinator;
    private long beat = 100;

    @BeforeEach
    void threeNodes() {
        destination.nodes(Set.of(1, 2), Set.of(2, 101));
        states.mirror("m", null, List.of(), List.of());
        source.topic("a", A, 3, 7);
        source.topic("b", B, 2);
        for (String name : List.of("a", "b")) {
            source.admin().fakeConfigs().set(name, "retention.ms", "1000");
            source.admin().fakeConfigs().set(name, "remote.storage.enable", "true");
            source.admin().fakeConfigs().set(name, "key.of.a.later.release", "1");
        }
        coordinator.start();
        beat(1, 2);
        beat(1, 2);
    }

    @AfterEach
    void close() {
        site.close();
    }

    private void beat(int... nodes) {
        beat++;
        for (int node : nodes) {
            states.beat(node, beat, true);
        }
    }

    /** Lets 20 s pass in which only these daemons send heartbeats. */
    private void hearOnly(int... nodes) {
        for (int i = 0; i < 4; i++) {
            nanos.addAndGet(TimeUnit.SECONDS.toNanos(5));
            beat(nodes);
        }
    }

    private void lead() {
        queue.post(() -> coordinator.led(Set.of(StatePartitions.of("m"))));
    }

    private void start(String id, long generation, String... includes) {
        topic.put(
                new RecordKey.Request("m", id),
                new DaemonRequest.StartRequest(
                        List.of(includes),
                        List.of(),
                        generation,
                        true,
                        false,
                        0,
                        DaemonRequest.StartRequest.EARLIEST,
                        clock.get() + 60_000));
    }

    private static void await(BooleanSupplier condition) {
        assertThat(Poll.until(Duration.ofSeconds(10), condition)).isTrue();
    }

    private RecordValue.Outcome outcome(String id) {
        RecordKey key = new RecordKey.RequestOutcome("m", id);
        await(() -> topic.ask(view -> view.get(key).isPresent()));
        return (RecordValue.Outcome) topic.ask(view -> view.get(key).orElseThrow());
    }

    private List<Request.CreateTopic> retries() {
        return site.bridge.requests(Request.CreateTopic.class);
    }

    private List<Long> reserved() {
        return site.bridge.requests(Request.ReserveProducerIds.class).stream()
                .map(Request.ReserveProducerIds::nextProducerId)
                .toList();
    }

    @Test
    void aStartWritesDesiredStatesThenConfigSyncAndRespondsOnceTheTopicsExist() {
        lead();
        start("s1", 7, "a");
        await(() -> retries().size() == 1);
        await(() -> topic.ask(
                view -> view.get(new RecordKey.ConfigSync("m", "a", 7)).isPresent()));
        List<List<StateRecord>> writes = topic.writes().stream()
                .filter(records -> records.stream()
                        .anyMatch(record -> record.key() instanceof RecordKey.MirrorTopic
                                || record.key() instanceof RecordKey.ConfigSync))
                .toList();
        assertThat(writes).hasSize(2);
        List<StateRecord> write =
                Stream.concat(writes.get(0).stream(), writes.get(1).stream()).toList();
        assertThat(write).hasSize(3);
        assertThat(write.get(0).key()).isEqualTo(new RecordKey.Mirror("m", 2, "s1"));
        RecordValue.Mirror definition =
                (RecordValue.Mirror) Objects.requireNonNull(write.get(0).value());
        assertThat(definition.includes()).containsExactly("a");
        assertThat(definition.sourceClusterId()).isEqualTo("source");
        assertThat(write.get(1))
                .isEqualTo(new StateRecord(
                        new RecordKey.MirrorTopic("m", "a", 7, 0, "s1"),
                        StateValues.topic(A, Desired.MIRRORING, true, false, clock.get())));
        assertThat(retries().get(0))
                .isEqualTo(new Request.CreateTopic(
                        A,
                        "a",
                        2,
                        (short) -1,
                        17,
                        Map.of("retention.ms", "1000", "segment.bytes", "1048576"),
                        new Fence("m", 7, Phase.PREPARING, -1, new TreeMap<>())));
        assertThat(write.get(2))
                .isEqualTo(new StateRecord(
                        new RecordKey.ConfigSync("m", "a", 7),
                        new RecordValue.ConfigSync(
                                0,
                                Map.of("retention.ms", "1000", "segment.bytes", "1048576"),
                                Map.of(),
                                false,
                                clock.get(),
                                new ConfigOrigins(true, Map.of(), null))));
        RecordValue.Outcome outcome = outcome("s1");
        assertThat(outcome.done()).as(outcome.message()).isTrue();
        assertThat(outcome.details())
                .containsEntry("topics", "a")
                .containsEntry("created", "a")
                .containsEntry("refused", "")
                .containsEntry("generation", "7");
    }

    @Test
    void aTieredTopicIsRejectedWhileANodeIsTooOldForIt() {
        topic.put(new RecordKey.Heartbeat(1), States.withoutTieredStorage(clock.get()));
        destination.topic("a", A, 2);
        configs.set("a", "remote.storage.enable", "true");
        lead();
        start("s1", 7, "a");
        RecordValue.Outcome outcome = outcome("s1");
        assertThat(outcome.done()).isFalse();
        assertThat(outcome.details()).containsEntry("code", "REMOTE_STORAGE_AT_DESTINATION");
        assertThat(outcome.message())
                .contains("remote.storage.enable=true on the destination", "is too old for tiered storage");
        Map<String, StateView.DesiredTopic> desiredStates = topic.ask(view -> view.topics("m"));
        assertThat(desiredStates).isEmpty();
    }

    @Test
    void aTopicWhoseDestinationConfigsMayNotBeReadIsRejected() {
        destination.topic("a", A, 2);
        configs.refuse("a", new ConfigRefusal(ConfigRefusal.Kind.DENIED, "no DESCRIBE_CONFIGS"));
        lead();
        start("s1", 7, "a");
        RecordValue.Outcome outcome = outcome("s1");
        assertThat(outcome.details()).containsEntry("code", "DESTINATION_UNAUTHORIZED");
        assertThat(outcome.message())
                .contains("no DESCRIBE_CONFIGS; grant DESCRIBE_CONFIGS on topic a to the daemons'");
    }

    @Test
    @DisplayName(
            "Producer id collision: nothing is written before producer ids are reserved and every broker is drained")
    void producerIdsAreReservedAndDrainedBeforeAnythingIsWritten() {
        lead();
        start("s1", 7, "a");
        await(() -> retries().size() == 1);
        assertThat(reserved()).containsExactly(RANGE.base());
        assertThat(destination.drained()).containsExactly(RANGE.base());
        assertThat(outcome("s1").done()).isTrue();

        destination.undrained(Map.of(2, new Undrained(false, "it is not responding")));
        int writes = topic.writes().size();
        start("s2", 8, "b");
        // Broker 2 may have just died, so the start waits for Kafka to fence it.
        await(() -> destination.drained().size() > 1);
        clock.addAndGet(30_000);
        RecordValue.Outcome outcome = outcome("s2");
        assertThat(outcome.done()).isFalse();
        assertThat(outcome.details()).containsEntry("code", "PRODUCER_IDS_NOT_DRAINED");
        assertThat(outcome.message())
                .contains("1 of 2 registered brokers", "below " + RANGE.base(), "broker 2 (it is not responding)");
        assertThat(topic.writes().subList(writes, topic.writes().size()).stream()
                        .flatMap(List::stream)
                        .filter(record -> record.key() instanceof RecordKey.MirrorTopic))
                .isEmpty();

        destination.undrained(Map.of(1, new Undrained(true, "CLUSTER_AUTHORIZATION_FAILED")));
        start("s3", 9, "b");
        assertThat(outcome("s3").details()).containsEntry("code", "PRODUCER_IDS_UNAUTHORIZED");
        assertThat(outcome("s3").message()).contains("IdempotentWrite", "CLUSTER_AUTHORIZATION_FAILED");
    }

    @Test
    @DisplayName("Producer id collision: ids that were reserved higher are kept, those in the source's range are left")
    void theDrainTargetDependsOnTheClustersCurrentProducerId() {
        long higher = RANGE.base() + (3L << 40) + 7;
        controller.nextProducerId(higher);
        lead();
        start("s1", 7, "a");
        await(() -> destination.drained().size() == 1);
        assertThat(destination.drained()).containsExactly(RANGE.base() + (3L << 40));
        assertThat(outcome("s1").done()).isTrue();

        source.clusterId("far");
        long others = ProducerIdRange.of("far", FakeStateTopic.CLUSTER_ID).base();
        assertThat(others).as("else it is below this cluster's own").isGreaterThan(RANGE.base());
        controller.nextProducerId(others + 5_000);
        topic.put(
                new RecordKey.Mirror("m", 9, "op"),
                new RecordValue.Mirror(
                        Map.of("source.bootstrap.servers", "source:9092"), List.of(), List.of(), "far", 1, false, 0));
        start("s2", 8, "b");
        await(() -> destination.drained().size() == 2);
        assertThat(destination.drained().get(1)).isEqualTo(others + (1L << 40));
        assertThat(reserved()).endsWith(RANGE.base(), others + (1L << 40));
    }

    @Test
    void aFailedProducerIdReservationRejectsTheStart() {
        controller.refuse("no controller");
        lead();
        start("s1", 7, "a");
        assertThat(outcome("s1").details()).containsEntry("code", "PRODUCER_IDS_NOT_RESERVED");
        assertThat(outcome("s1").message()).contains("no controller");
        assertThat(destination.drained()).isEmpty();
    }

    @Test
    void aTopicThatCannotBeCreatedIsNamed() {
        site.bridge.rule(request -> request instanceof Request.CreateTopic
                ? new BridgeException(ErrorCode.INVALID_REQUEST, "no disk")
                : controller.answer(request));
        lead();
        start("s1", 7, "a");
        RecordValue.Outcome outcome = outcome("s1");
        assertThat(outcome.done()).isFalse();
        assertThat(outcome.message()).contains("no disk");
        assertThat(outcome.details()).containsEntry("refused", "a").containsEntry("code", "NOT_CREATED");
    }

    @Test
    void nodesWithoutABridgeAreReported() {
        hearOnly(1);
        controller.unguarded(Map.of(101, "no bridge"));
        lead();
        start("s1", 7, "a");
        RecordValue.Outcome outcome = outcome("s1");
        assertThat(outcome.done()).isFalse();
        assertThat(outcome.message())
                .contains("broker 2 (its daemon has sent no heartbeat for 20 s), controller 101 (no bridge)");
        assertThat(outcome.details()).containsEntry("code", "NODES_WITHOUT_BRIDGE");
    }

    @Test
    void anUnreachableSourceAndInvalidPatternsAreReported() {
        lead();
        source.fail(new IllegalStateException("connection refused"));
        start("s1", 7, "a");
        assertThat(outcome("s1").message()).contains("connection refused", "source.bootstrap.servers");
        start("s2", 8, "a(");
        assertThat(outcome("s2").message()).contains("pattern 'a('");
        start("s3", 9);
        assertThat(outcome("s3").details()).containsEntry("code", "NO_PATTERN");
        topic.put(
                new RecordKey.Mirror("m", 9, "op"),
                new RecordValue.Mirror(Map.of("no.such", "1"), List.of(), List.of(), null, 1, false, 0));
        start("s4", 10, "a");
        assertThat(outcome("s4").message()).contains("no.such is not a setting");
    }

    @Test
    void onlyTheLeadersDaemonActsAndOnlyWhileTheTopicIsHealthy() {
        start("s1", 7, "a");
        topic.health(new Health(Health.State.LOST, "gone"));
        lead();
        assertThat(Poll.until(Duration.ofMillis(300), () -> !topic.writes().isEmpty()))
                .isFalse();
        topic.health(Health.HEALTHY);
        assertThat(outcome("s1").done()).isTrue();
        queue.post(() -> coordinator.led(Set.of()));
        await(() -> coordinator.status().mirrors().isEmpty());
        start("s2", 8, "b");
        assertThat(Poll.until(
                        Duration.ofMillis(300),
                        () -> topic.ask(view -> view.desired("m", "b").isPresent())))
                .isFalse();
    }

    @Test
    void aSuccessorFinishesTheWorkThatItsPredecessorStarted() {
        states.desired("m", "a", A, 7, 0, Desired.MIRRORING);
        start("s1", 7, "a");
        lead();
        assertThat(outcome("s1").done()).isTrue();
        assertThat(destination.drained()).as("done by the predecessor").isEmpty();
        assertThat(topic.writes().stream()
                        .flatMap(List::stream)
                        .filter(record -> record.key() instanceof RecordKey.MirrorTopic))
                .isEmpty();
    }

    @Test
    void aSuccessorRejectsNothingThatItsPredecessorStarted() {
        // The predecessor's own daemon is down.
        hearOnly(1);
        source.fail(new IllegalStateException("connection refused"));
        states.desired("m", "a", A, 7, 0, Desired.MIRRORING);
        start("s1", 7, "a");
        lead();
        assertThat(Poll.until(
                        Duration.ofMillis(700),
                        () -> topic.ask(view -> view.get(new RecordKey.RequestOutcome("m", "s1"))
                                .isPresent())))
                .isFalse();
        source.fail(null);
        assertThat(outcome("s1").done()).isTrue();
    }

    @Test
    void discoveryStartsNewTopicsAndAddsPartitions() {
        states.mirror("m", "source", List.of(".*"), List.of());
        states.desired("m", "a", A, 7, 0, Desired.MIRRORING);
        destination.topic("a", A, 1);
        lead();
        await(() -> topic.ask(view -> view.desired("m", "b").isPresent()));
        await(() -> destination.partitions("a") == 2);
        await(() -> destination.partitions("b") == 1);
        assertThat(topic.ask(view -> view.desired("m", "b")).orElseThrow().generation())
                .isEqualTo(1_000_000);
    }

    @SuppressWarnings("ReferenceEquality") // Each check creates a new status.
    @Test
    void aDeadDaemonIsNoticedAndItsLeadershipsMove() {
        states.desired("m", "a", A, 7, 0, Desired.MIRRORING);
        states.state("m", "a", A, 0, 7, StateName.MIRRORING);
        destination.topic(new DestinationAccess.Topic(
                "a", A, List.of(new DestinationAccess.Partition(0, 2, List.of(2, 1), List.of(1, 2)))));
        destination.topic(new DestinationAccess.Topic(
                "__mirror_state",
                new UUID(7, 7),
                List.of(
                        new DestinationAccess.Partition(0, 2, List.of(2, 1), List.of(1, 2)),
                        new DestinationAccess.Partition(1, 2, List.of(2, 3, 1), List.of(1, 2, 3)))));
        lead();
        await(() -> coordinator.status().mirrors().contains("m"));
        assertThat(coordinator.status().unowned()).isEmpty();
        hearOnly(1, 3);
        await(() -> !coordinator.status().unowned().isEmpty());
        Unowned unowned = coordinator.status().unowned().get(0);
        assertThat(unowned.reason()).isEqualTo(Unowned.Reason.DAEMON_SILENT);
        await(() -> !destination.preferred().isEmpty());
        Map<TopicPartition, List<Integer>> moves = destination.preferred().get(0);
        assertThat(moves).containsEntry(new TopicPartition("a", 0), List.of(1, 2));
        assertThat(moves)
                .as("partition 1 goes to node 3, by whose daemon it is moved")
                .containsEntry(new TopicPartition("__mirror_state", 0), List.of(1, 2))
                .hasSize(2);
        for (int check = 0; check < 2; check++) {
            CoordinatorStatus before = coordinator.status();
            await(() -> coordinator.status() != before);
        }
        assertThat(destination.preferred()).as("once a minute").hasSize(1);
    }
}
