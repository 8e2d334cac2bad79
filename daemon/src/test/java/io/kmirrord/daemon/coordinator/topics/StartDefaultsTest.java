// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.topics;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.bridge.wire.Request;
import io.kmirrord.daemon.coordinator.CoordinatorFixture;
import io.kmirrord.daemon.fake.RecordedStates;
import io.kmirrord.model.view.DaemonRequest;
import io.kmirrord.model.view.RecordKey;
import io.kmirrord.model.view.RecordValue;
import io.kmirrord.model.view.StateRecord;
import io.kmirrord.model.view.StateView;
import io.kmirrord.statemachine.Desired;
import io.kmirrord.statemachine.Position;
import io.kmirrord.statemachine.SourcePosition;
import io.kmirrord.statemachine.StateName;
import io.kmirrord.testkit.mirror.StateValues;
import io.kmirrord.testkit.process.Poll;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The topics and replicas of a start without `--topics`. The destination has three brokers. */
final class StartDefaultsTest {
    private static final UUID A = new UUID(1, 1);
    private static final String TOOL = "strimzi.cruisecontrol.metrics";

    private final CoordinatorFixture site = new CoordinatorFixture(Duration.ofHours(1));

    @AfterEach
    void close() {
        site.close();
    }

    private void define(int edition, Map<String, String> settings, String... includes) {
        Map<String, String> config = new HashMap<>(settings);
        config.put("source.bootstrap.servers", "source:9092");
        site.topic.put(
                new RecordKey.Mirror("m", 1, "create"),
                new RecordValue.Mirror(config, List.of(includes), List.of(), List.of(), null, 1, false, 0, edition));
        site.source.topic("a", A, 3);
    }

    private RecordValue.Outcome start() {
        RecordValue.Outcome outcome = start(0);
        assertThat(outcome.done()).as(outcome.message()).isTrue();
        return outcome;
    }

    private RecordValue.Outcome start(long confirmedLoss) {
        site.destination.nodes(Set.of(1, 2, 3), Set.of(1));
        site.start();
        for (int node = 2; node <= 3; node++) {
            site.states.beat(node, 1, true);
            site.states.beat(node, 2, true);
        }
        site.topic.put(
                new RecordKey.Request("m", "r"),
                new DaemonRequest.StartRequest(
                        List.of(),
                        List.of(),
                        100,
                        false,
                        false,
                        confirmedLoss,
                        DaemonRequest.StartRequest.EARLIEST,
                        site.clock.get() + 600_000));
        RecordKey key = new RecordKey.RequestOutcome("m", "r");
        assertThat(Poll.until(
                        Duration.ofSeconds(30),
                        () -> site.topic.ask(view -> view.get(key).isPresent())))
                .isTrue();
        return (RecordValue.Outcome) site.topic.ask(view -> view.get(key)).orElseThrow();
    }

    @ParameterizedTest(name = "edition {0}, setting {1}, source {2}, default {3}: {4}")
    @CsvSource({"1,'',3,1,3", "1,'',5,1,3", "1,'',2,3,3", "1,'',1,3,-1", "1,2,3,1,2", "1,-1,3,1,-1", "0,'',3,1,-1"})
    void replicas(int edition, String setting, int onSource, int byDefault, short expected) {
        define(edition, setting.isEmpty() ? Map.of() : Map.of("replication.factor", setting), "a");
        site.source.replicas("a", IntStream.range(0, onSource).boxed().toList());
        site.destination.defaultReplicas(byDefault);

        start();

        assertThat(site.bridge.requests(Request.CreateTopic.class))
                .extracting(Request.CreateTopic::replicationFactor)
                .containsOnly(expected);
        assertThat(site.states.facts("m").definition().edition()).isEqualTo(edition);
    }

    @ParameterizedTest
    @CsvSource({"1,a,false", "0,a,true", "1," + TOOL + ",true"})
    void patternsOfNewMirrorsSkipTooling(int edition, String named, boolean mirrored) {
        define(edition, Map.of(), ".*", named);
        site.source.topic(TOOL, new UUID(2, 2), 0);

        assertThat(start().message().contains(TOOL)).isEqualTo(!mirrored);
        assertThat(site.states.facts("m").own().containsKey(TOOL)).isEqualTo(mirrored);
    }

    private void stoppedBy(String verb, boolean done) {
        define(1, Map.of(), ".*");
        site.destination.topic("a", A, 1);
        site.states.desired("m", "a", A, 7, 1, Desired.STOPPED);
        StateRecord state =
                RecordedStates.of("m", "a", A, 0, 7, StateName.STOPPED, new Position("source", 3, 100, 9, 0));
        site.topic.put(state.key(), state.value());
        operation("op", verb, done);
    }

    private void operation(String id, String verb, boolean done) {
        site.topic.put(
                new RecordKey.Operation("m", id),
                new RecordValue.Operation(verb, List.of("a"), "user", "host", "1", 8));
        site.topic.put(new RecordKey.OperationOutcome("m", id), new RecordValue.Outcome(done, "", -1, 9, Map.of()));
    }

    @ParameterizedTest(name = "{0}, complete: {1}, other topic: {2}; skipped: {3}")
    @CsvSource({
        "promote,true,mirroring,true",
        "promote,true,new,true",
        "promote,true,none,false",
        "promote,false,new,false",
        "switchover,true,new,true",
        "failover,false,mirroring,true",
        "failover,true,new,false",
        "failover --drill,true,mirroring,false",
        "stop,true,mirroring,false"
    })
    void movedTopicsStayStopped(String verb, boolean done, String other, boolean skipped) {
        stoppedBy(verb, done);
        UUID id = new UUID(2, 2);
        if (!other.equals("none")) {
            site.source.topic("b", id, 0);
        }
        if (other.equals("mirroring")) {
            site.destination.topic("b", id, 1);
            site.states.desired("m", "b", id, 7, 0, Desired.MIRRORING);
        }

        assertThat(start().details().get("left stopped")).isEqualTo(skipped ? "a" : null);
        assertThat(site.states.facts("m").own().get("a"))
                .extracting(StateView.DesiredTopic::state)
                .isEqualTo(skipped ? Desired.STOPPED : Desired.MIRRORING);
    }

    @Test
    void aRepeatedPromotionCompletesTheMove() {
        stoppedBy("promote", false);
        operation("again", "promote", true);
        site.source.topic("b", new UUID(2, 2), 0);

        assertThat(start().details()).containsEntry("topics", "b");
    }

    @Test
    void aTopicThatTheSourceTookBackStarts() {
        stoppedBy("promote", true);
        site.source.position(new SourcePosition.Known(9, 101, 0));
        site.source.topic("b", new UUID(2, 2), 0);

        assertThat(start().details()).containsEntry("topics", "a,b");
    }

    @ParameterizedTest
    @CsvSource({"failover,a", "promote,''"})
    void aConfirmedLossUndoesAFailoverButNoPromotion(String verb, String started) {
        stoppedBy(verb, true);
        site.states.desired("m", "b", new UUID(2, 2), 7, 0, Desired.MIRRORING);
        site.destination.write("a", 0, 102);

        assertThat(start(1).details()).containsEntry("topics", started);
    }

    @ParameterizedTest
    @ValueSource(strings = {"failover", "promote", "switchover", "stop"})
    void aNewTopicDoesNotReviveAMirrorThatWasReversed(String verb) {
        stoppedBy(verb, true);
        site.source.position(new SourcePosition.Loop(List.of("back")));
        site.source.topic("b", new UUID(2, 2), 0);

        RecordValue.Outcome outcome = start(0);

        assertThat(outcome.details()).containsEntry("code", "MIRROR_LOOP");
        assertThat(outcome.message()).startsWith("the source replicates a,b from this cluster");
        assertThat(site.states.facts("m").isOver()).isTrue();
    }

    @Test
    void aStartAfterTheLastWaveIsRejected() {
        site.topic.put(
                new RecordKey.MirrorTopic("m", "b", 7, 1, "later"),
                StateValues.topic(new UUID(2, 2), Desired.STOPPED, false, false, 50));
        operation("later", "promote", true);
        stoppedBy("promote", true);

        RecordValue.Outcome outcome = start(0);

        assertThat(outcome.done()).isFalse();
        assertThat(outcome.message()).contains("taken over a;", "--topics");
    }
}
