// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.cli.base.cluster.LogOffsets;
import io.kmirrord.cli.base.io.ExitCode;
import io.kmirrord.cli.fake.FailedOverClusters;
import io.kmirrord.cli.fake.FakeCluster;
import io.kmirrord.cli.fake.Samples;
import io.kmirrord.model.view.RecordKey;
import io.kmirrord.model.view.RecordValue;
import io.kmirrord.model.view.StateRecord;
import io.kmirrord.statemachine.Desired;
import io.kmirrord.statemachine.EffectId;
import io.kmirrord.statemachine.Memory;
import io.kmirrord.statemachine.Position;
import io.kmirrord.statemachine.Recorded;
import io.kmirrord.statemachine.StateName;
import io.kmirrord.statemachine.Touch;
import io.kmirrord.statemachine.decision.Failure;
import io.kmirrord.statemachine.decision.FailureCode;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Stages and failback plans follow what the partitions have done, and not what a command has requested. */
final class UnfinishedMovesTest extends FailedOverClusters {
    private static final Memory REPLICATED = Memory.beginning(null).withTouch(Touch.MIRRORED);
    private static final Position FAILOVER = new Position("west-id", 5, 100, STOP_EPOCH, 0);
    private static final String EAST_IS_ALONE = "Stage: failed over; active: east since \\S+; standby: none\\.";

    private long generation = Samples.GENERATION;

    @BeforeEach
    void eastHasFailedOver() {
        west.restoreStateTopic();
        define(west, "east", "east-id", Map.of());
        command(east, "failover");
        state(east, 0, StateName.STOPPED, REPLICATED, FAILOVER, null);
    }

    private String mirror(FakeCluster cluster) {
        return cluster.equals(east) ? "west" : "east";
    }

    /** Starts a generation that the command has ended, unless it is a start. */
    private void command(FakeCluster cluster, String verb) {
        String id = "op-" + ++generation;
        Desired desired = verb.equals("start") ? Desired.MIRRORING : Desired.STOPPED;
        cluster.state.seed(
                new StateRecord(
                        new RecordKey.Operation(mirror(cluster), id),
                        new RecordValue.Operation(verb, List.of("orders"), "ann", "host", "1", generation)),
                new StateRecord(
                        new RecordKey.MirrorTopic(mirror(cluster), "orders", generation, 1, id),
                        new RecordValue.MirrorTopic(
                                Samples.id("orders"), desired, false, false, Map.of(), Map.of(), generation)));
    }

    private void state(
            FakeCluster cluster,
            int partition,
            StateName name,
            Memory memory,
            @Nullable Position stop,
            @Nullable FailureCode code) {
        Recorded state = new Recorded(
                new EffectId(generation, Samples.EPOCH, 9),
                code == null ? name : StateName.FAILED,
                "",
                name,
                memory,
                -1,
                stop,
                stop == null ? -1 : stop.stopEpoch(),
                stop == null || memory.touch() == Touch.UNTOUCHED ? -1 : stop.lmo(),
                code == null ? null : new Failure(code, "so"),
                0,
                -1,
                0);
        cluster.state.seed(Samples.record(mirror(cluster), "orders", partition, state));
    }

    /** The stop has the epoch of east's failover, and the position of west's previous takeover, if there was one. */
    private void endUnreplicated(String verb, int partition, @Nullable Position previous) {
        if (partition == 0) {
            command(west, verb);
        }
        Position stop = previous == null
                ? new Position("", -1, -1, STOP_EPOCH, 0)
                : new Position("east-id", previous.lme(), previous.lmo(), STOP_EPOCH, 0);
        state(west, partition, StateName.STOPPED, Memory.beginning(previous), stop, null);
    }

    private List<String> described() {
        west.connectTo("e:9092", east);
        return List.of(
                run(ExitCode.OK, "--cluster east describe west").out(),
                run(ExitCode.OK, "--cluster west describe east").out());
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aCancelledFailbackIsPlannedAgain(boolean tookOverBefore) {
        endUnreplicated("stop", 0, tookOverBefore ? new Position("east-id", 2, 40, 4, 0) : null);

        assertThat(described())
                .allSatisfy(text -> assertThat(text)
                        .containsPattern(EAST_IS_ALONE)
                        .contains("`mirrorctl --cluster east plan failback west`"));
        assertThat(run(ExitCode.OK, "--cluster east plan failback west").out())
                .contains("active cluster: east", "truncate 12 records on west");
    }

    @Test
    void aFailbackThatWasCancelledHalfwayCountsOnlyWhatEastLacks() {
        state(east, 1, StateName.STOPPED, REPLICATED, FAILOVER, null);
        List.of(east, west).forEach(cluster -> cluster.topics.put("orders", Samples.facts("orders", 1, 1)));
        TopicPartition second = new TopicPartition("orders", 1);
        east.ends.put(second, 131L);
        west.offsets.put(second, new LogOffsets(0, 121, 101));
        endUnreplicated("stop", 0, null);
        state(
                west,
                1,
                StateName.STOPPED,
                REPLICATED,
                new Position("east-id", STOP_EPOCH, 120, 2 * STOP_EPOCH, 0),
                null);

        assertThat(run(ExitCode.OK, "--cluster east plan failback west").out())
                .contains("active cluster: east", "truncate 12 records on west");
    }

    @Test
    void aFailoverToTheReturnedClusterIsNoCancellation() {
        endUnreplicated("failover", 0, null);

        assertThat(run(ExitCode.REFUSED, "--cluster east plan failback west").err())
                .contains("east took over orders, but west took over orders");
    }

    @ParameterizedTest
    @ValueSource(strings = {"SALVAGE_FAILED", "CUT_TO_EMPTY", "MIRROR_LOOP"})
    void aFailedFailbackIsNoStandby(FailureCode code) {
        command(west, "start");
        state(west, 0, StateName.PREPARING, Memory.beginning(null), null, code);

        assertThat(described())
                .allSatisfy(
                        text -> assertThat(text).containsPattern(EAST_IS_ALONE).doesNotContain("switchover"));
        assertThat(described().getFirst())
                .contains(
                        "to see why west does not replicate every partition, run `mirrorctl --cluster west describe east`");
    }

    @Test
    void aStandbyOutlastsARetriableFailureButNoPermanentOne() {
        command(west, "start");
        state(west, 0, StateName.MIRRORING, REPLICATED, null, FailureCode.DISK_LOW);
        assertThat(described().getFirst()).contains("Stage: failed back; active: east");

        command(west, "start");
        state(west, 0, StateName.MIRRORING, REPLICATED, null, FailureCode.LONG_PAUSE);
        assertThat(described().getFirst()).containsPattern(EAST_IS_ALONE);
    }

    @ParameterizedTest
    @ValueSource(strings = {"failover", "promote", "switchover", "stop"})
    void aMoveThatOpenedNothingNamesNoActiveCluster(String verb) {
        command(east, verb);
        state(east, 0, StateName.STOPPING, REPLICATED, null, FailureCode.NOT_ENOUGH_REPLICAS);

        assertThat(run(ExitCode.OK, "--cluster east describe west").out())
                .containsPattern("Stage: stopping since \\S+; active: unknown")
                .doesNotContain("plan failback");
    }

    /** An earlier release accepts that start. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aMistakenStartDoesNotMakeTheStandbyActive(boolean duringTheFailback) {
        command(west, "start");
        if (duringTheFailback) {
            state(west, 0, StateName.PREPARING, Memory.beginning(null), null, FailureCode.MIRROR_LOOP);
        } else {
            state(west, 0, StateName.MIRRORING, REPLICATED, null, null);
        }
        command(east, "start");
        state(east, 0, StateName.PREPARING, Memory.beginning(FAILOVER), null, FailureCode.MIRROR_LOOP);

        assertThat(described()).allSatisfy(text -> assertThat(text).contains("; active: east since"));
    }
}
