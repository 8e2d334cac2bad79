// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.datapath.verify;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.daemon.datapath.partition.MirrorPartition;
import io.kmirrord.daemon.node.monitoring.metrics.PartitionRow;
import io.kmirrord.model.verify.CopyDifference;
import io.kmirrord.model.verify.VerifyPass;
import io.kmirrord.model.view.DaemonRequest;
import io.kmirrord.model.view.RecordKey;
import io.kmirrord.model.view.RecordValue;
import io.kmirrord.model.view.StateRecord;
import io.kmirrord.model.view.StateView;
import io.kmirrord.model.view.Suspicion;
import io.kmirrord.statemachine.Continuity;
import io.kmirrord.statemachine.Desired;
import io.kmirrord.statemachine.EffectId;
import io.kmirrord.statemachine.Memory;
import io.kmirrord.statemachine.PartitionId;
import io.kmirrord.statemachine.Recorded;
import io.kmirrord.statemachine.StateName;
import io.kmirrord.testkit.mirror.StateValues;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;

final class VerifyPlanTest {
    private static final UUID ORDERS = new UUID(1, 2);
    private static final long NOW = 10_000_000_000L;
    private static final long DAY = 86_400_000;
    private static final int GENERATION = 5;
    private static final int LEADER_EPOCH = 9;
    private static final MirrorPartition PARTITION = new MirrorPartition(new PartitionId("west", ORDERS, 0), "orders");

    private final StateView view = new StateView();
    private Memory memory = Memory.beginning(null);

    private VerifyPlanTest mirror(String... settings) {
        Map<String, String> config = new HashMap<>(Map.of("source.bootstrap.servers", "a:9092"));
        for (int i = 0; i < settings.length; i += 2) {
            config.put(settings[i], settings[i + 1]);
        }
        put(
                new RecordKey.Mirror("west", 1, "op"),
                new RecordValue.Mirror(config, List.of("orders"), List.of(), "cluster-a", 1, false, 1));
        put(
                new RecordKey.MirrorTopic("west", "orders", GENERATION, 1, "op"),
                StateValues.topic(ORDERS, Desired.MIRRORING, false, false, 1));
        return state(StateName.MIRRORING, GENERATION);
    }

    private VerifyPlanTest state(StateName state, long generation) {
        EffectId id = new EffectId(generation, LEADER_EPOCH, 1);
        put(
                new RecordKey.MirrorPartitionState("west", ORDERS, 0, generation, LEADER_EPOCH),
                new RecordValue.MirrorPartitionState(
                        "orders", new Recorded(id, state, "", state, memory, -1, null, -1, -1, null, 0, -1, 1)));
        return this;
    }

    private void put(RecordKey key, RecordValue value) {
        view.apply(new StateRecord(key, value));
    }

    private VerifyPlanTest request(long atMs, String... topics) {
        put(
                new RecordKey.Request("west", "r-" + atMs),
                new DaemonRequest.VerifyRequest(List.of(topics), 1_000 + atMs, atMs, NOW + DAY));
        return this;
    }

    private List<VerifyPlan.Due> due() {
        return VerifyPlan.due(view, List.of(PARTITION), NOW);
    }

    private VerifyPass only() {
        assertThat(due()).hasSize(1);
        return due().get(0).pass();
    }

    private void record(VerifyPass pass) {
        StateRecord record = due().isEmpty()
                ? new VerifyPlan.Due(PARTITION, pass, LEADER_EPOCH, 1, null).record(pass, NOW)
                : due().get(0).record(pass, NOW);
        view.apply(record);
    }

    @Test
    void nothingIsComparedUnlessRequested() {
        assertThat(mirror().due()).isEmpty();
        assertThat(VerifyPlan.isAnythingWanted(view, NOW)).isFalse();
        request(100, "other", "pay.*");
        assertThat(VerifyPlan.isAnythingWanted(view, NOW)).isTrue();
        assertThat(due()).as("another topic is meant").isEmpty();
    }

    @Test
    void aRequestIsServedOnceAndTheNewestOneWins() {
        mirror().request(100).request(200, "ord.*");
        assertThat(due())
                .containsExactly(
                        new VerifyPlan.Due(PARTITION, VerifyPass.begin(GENERATION, 200), LEADER_EPOCH, 1_200, null));
        record(only().within(0, 50).ended(NOW));
        assertThat(due()).isEmpty();
        assertThat(request(300).only()).isEqualTo(VerifyPass.begin(GENERATION, 300));
    }

    @Test
    void aPassResumesFromItsPositionWhileItIsStillRequested() {
        mirror().request(100);
        VerifyPass half = only().within(0, 50).advanced(20, 1_000, 0, List.of());
        record(half);
        assertThat(only()).isEqualTo(half);
        view.apply(new StateRecord(new RecordKey.Request("west", "r-100"), null));
        assertThat(due()).as("the request was withdrawn").isEmpty();
    }

    @Test
    void aPassFromAnEarlierGenerationDoesNotCount() {
        mirror().request(100);
        record(only().within(0, 50).ended(NOW));
        state(StateName.MIRRORING, GENERATION + 1);
        assertThat(only()).isEqualTo(VerifyPass.begin(GENERATION + 1, 100));
        record(only());
        assertThat(VerifyFigures.of(view, List.of(PARTITION.id()), NOW).values())
                .containsExactly(PartitionRow.Verified.NEVER);
    }

    private Suspicion suspicion() {
        return Suspicion.of(view, PARTITION.id());
    }

    private static VerifyPass compared(VerifyPass pass, CopyDifference... found) {
        return pass.within(0, 50).advanced(50, 1, 3, List.of(found)).withKeysTo(VerifyPass.ALL_KEYS);
    }

    @Test
    void toleratedCompactionIsVerifiedAutomaticallyUntilAPassHasComparedTheKeys() {
        memory = memory.withContinuity(new Continuity(null, NOW - DAY, 40));
        mirror();
        assertThat(VerifyPlan.isAnythingWanted(view, NOW)).isTrue();
        assertThat(VerifyPlan.due(view, List.of(PARTITION), Set.of(PARTITION), NOW))
                .as("lagging")
                .isEmpty();
        record(compared(VerifyPass.begin(GENERATION, NOW - DAY - 1)).ended(NOW));
        assertThat(suspicion()).as("started before the excuse").isEqualTo(Suspicion.UNVERIFIED);
        record(compared(only()).withKeysTo(0).ended(NOW));
        assertThat(suspicion()).as("by an older daemon").isEqualTo(Suspicion.UNVERIFIED);
        assertThat(due()).isEmpty();
        assertThat(VerifyPlan.due(view, List.of(PARTITION), NOW + DAY)).hasSize(1);

        record(compared(VerifyPass.begin(GENERATION, NOW))
                .hindered("node 3 is down")
                .ended(NOW));
        assertThat(suspicion()).isEqualTo(Suspicion.NONE);
        assertThat(VerifyPlan.isAnythingWanted(view, NOW)).isFalse();
    }

    @Test
    void aDifferenceStaysUntilItsReplicaIsComparedAgain() {
        mirror();
        record(compared(VerifyPass.begin(GENERATION, 100), new CopyDifference(3, 7, 7, "missing"))
                .ended(NOW));
        assertThat(suspicion()).isEqualTo(Suspicion.CONFIRMED);
        VerifyPlan.Due due = request(200).due().get(0);
        assertThat(due.ended(only().hindered("denied"), List.of(), NOW).differing())
                .isOne();
        assertThat(due.ended(compared(only()), List.of(3), NOW).differing()).isOne();
        record(due.ended(compared(only()), List.of(2), NOW));
        assertThat(suspicion()).isEqualTo(Suspicion.NONE);
    }

    @Test
    void aDifferenceOfAnEarlierGenerationIsFollowedUpUntilAllReplicasWereCompared() {
        mirror();
        record(compared(VerifyPass.begin(GENERATION, 100), new CopyDifference(3, 7, 7, "missing"))
                .ended(NOW));
        state(StateName.MIRRORING, GENERATION + 1);
        record(only());
        assertThat(suspicion()).isEqualTo(Suspicion.UNVERIFIED);
        endNextPass(pass -> pass.hindered("denied"));
        assertThat(suspicion()).isEqualTo(Suspicion.UNVERIFIED);
        endNextPass(pass -> compared(pass).hindered("node 3 is down"));
        assertThat(suspicion()).isEqualTo(Suspicion.NONE);
        endNextPass(pass -> compared(pass));
        assertThat(VerifyPlan.isAnythingWanted(view, NOW)).isFalse();
    }

    private void endNextPass(UnaryOperator<VerifyPass> run) {
        VerifyPlan.Due due = VerifyPlan.due(view, List.of(PARTITION), NOW + DAY).get(0);
        view.apply(due.record(due.ended(run.apply(due.pass()), List.of(), NOW), NOW));
    }

    @Test
    void onlyPartitionsThatFollowTheirSourceAreCompared() {
        mirror().request(100);
        assertThat(state(StateName.PAUSED, GENERATION).due()).hasSize(1);
        for (StateName state : List.of(StateName.PREPARING, StateName.FAILED, StateName.STOPPED)) {
            assertThat(state(state, GENERATION).due()).as(state.name()).isEmpty();
        }
    }

    @Test
    void aNewLeaderWaitsForItsOwnStateRecord() {
        assertThat(VerifyPlan.isRecorded(view, PARTITION.id(), 0)).isFalse();
        mirror();
        for (StateName state : List.of(StateName.MIRRORING, StateName.PAUSED)) {
            state(state, GENERATION);
            assertThat(VerifyPlan.isRecorded(view, PARTITION.id(), LEADER_EPOCH + 1))
                    .as(state.name())
                    .isFalse();
            assertThat(VerifyPlan.isRecorded(view, PARTITION.id(), LEADER_EPOCH))
                    .as(state.name())
                    .isTrue();
        }
    }

    @Test
    void passesStartAutomaticallyWhenTheLastOneIsOldEnough() {
        mirror("verify.interval", "7d", "verify.bytes.per.second", "5000");
        assertThat(due())
                .containsExactly(
                        new VerifyPlan.Due(PARTITION, VerifyPass.begin(GENERATION, NOW), LEADER_EPOCH, 5_000, null));
        record(VerifyPass.begin(GENERATION, NOW - 6 * DAY).within(0, 50).ended(NOW));
        assertThat(due()).isEmpty();
        record(VerifyPass.begin(GENERATION, NOW - 7 * DAY).within(0, 50).ended(NOW));
        assertThat(only()).isEqualTo(VerifyPass.begin(GENERATION, NOW));
        record(VerifyPass.begin(GENERATION, NOW - DAY)
                .hindered("node 3 is down")
                .ended(NOW));
        assertThat(only()).as("the skipped part is retried soon").isEqualTo(VerifyPass.begin(GENERATION, NOW));
    }

    @Test
    void aDifferenceIsMarkedAsEarlierOnlyOnce() {
        mirror();
        record(compared(VerifyPass.begin(GENERATION, 100), new CopyDifference(3, 7, 7, "missing"))
                .ended(NOW));
        record(request(200).due().get(0).ended(compared(only()), List.of(3), NOW));
        assertThat(request(300)
                        .due()
                        .get(0)
                        .ended(compared(only()), List.of(3), NOW)
                        .differences())
                .extracting(CopyDifference::text)
                .containsExactly("found earlier and not compared again: missing");
    }
}
