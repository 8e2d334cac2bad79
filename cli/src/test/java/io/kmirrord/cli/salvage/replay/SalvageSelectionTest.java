// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.salvage.replay;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kmirrord.cli.base.plan.Patterns;
import io.kmirrord.model.view.RecordValue;
import io.kmirrord.statemachine.Position;
import io.kmirrord.statemachine.SalvageOrigin;
import io.kmirrord.statemachine.SalvageReason;
import io.kmirrord.statemachine.decision.EpochBlocks;
import io.kmirrord.statetopic.TopicPatterns;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class SalvageSelectionTest {
    private static final int BLOCK = EpochBlocks.BLOCK;
    private static final UUID TOPIC = new UUID(1, 1);
    private static final Position FAILOVER = new Position("west", 2 * BLOCK, 50, 3 * BLOCK, 150);
    private static final Position LATER_DRILL = new Position("west", 5 * BLOCK, 90, 6 * BLOCK, 400);
    private static final Map<String, RecordValue.Salvage> SALVAGES = Map.of(
            "earlier drill", salvage(100, BLOCK, SalvageReason.PREPARING, 10),
            "tail", salvage(200, 3 * BLOCK + 10, SalvageReason.PREPARING, 50),
            "whole", salvage(200, 3 * BLOCK + 11, SalvageReason.FULL_COPY, 0),
            "rewind", salvage(200, 3 * BLOCK + 12, SalvageReason.REWIND, 55),
            "later drill", salvage(300, 4 * BLOCK, SalvageReason.PREPARING, 50));

    private static RecordValue.Salvage salvage(long generation, int epoch, SalvageReason reason, long from) {
        return salvage(generation, epoch, reason, from, SalvageOrigin.NONE);
    }

    private static RecordValue.Salvage salvage(
            long generation, int epoch, SalvageReason reason, long from, SalvageOrigin origin) {
        return new RecordValue.Salvage(
                "orders",
                TOPIC,
                0,
                generation,
                epoch,
                reason,
                "east",
                from,
                60,
                1,
                1,
                1,
                1,
                1,
                "host",
                "/file",
                generation,
                origin);
    }

    private static SalvageSelection selection(Position ofPeer, Long... failbacks) {
        Map<Long, TopicPatterns> recorded =
                Stream.of(failbacks).collect(Collectors.toMap(at -> at, at -> Patterns.parse(List.of("orders"))));
        return new SalvageSelection(
                "west",
                new ReplayHistory(recorded, Set.of(), Set.of("rewind"), Map.of(), Set.of()),
                new ClusterRoles(Map.of(), Set.of(), Map.of(TOPIC, Map.of(0, ofPeer)), Map.of(), Set.of()));
    }

    @Test
    void theRecordedTruncationsGiveAGenerationThatIsNotTheTimeOfItsCommand() {
        RecordValue.Operation start = new RecordValue.Operation("start", List.of("orders"), "ada", "host", "1", 250);
        RecordValue.Outcome outcome =
                new RecordValue.Outcome(true, "", -1, 251, Map.of("cut.orders", "0:FULL_COPY 0..60 1/1"));

        assertThat(ReplayHistory.generations(start, outcome, SALVAGES.values())).containsExactly(200L);
        assertThat(ReplayHistory.generations(start, outcome, List.of())).containsExactly(250L);
    }

    @Test
    void withoutAHistoryThePeersStopDistinguishesAFailbackFromDrills() {
        List<SelectedSalvage> selected = selection(FAILOVER).byDefault(SALVAGES);

        assertThat(selected).map(SelectedSalvage::id).containsExactly("tail", "whole");
        assertThat(selected).map(one -> one.range().orElseThrow().from()).containsExactly(50L, 60L);
        assertThat(selected).map(SelectedSalvage::earlier).containsExactly(List.of(), List.of("tail"));
    }

    @Test
    void afterALaterStopOfThePeerOnlyTheHistoryIdentifiesAFailback() {
        assertThat(selection(LATER_DRILL).byDefault(SALVAGES)).isEmpty();
        assertThat(selection(LATER_DRILL, 200L).byDefault(SALVAGES))
                .map(one -> one.range().orElseThrow().from())
                .containsExactly(50L, 60L);
        assertThat(selection(LATER_DRILL, 200L, 500L).byDefault(SALVAGES)).isEmpty();
    }

    @Test
    void aWholeLogNeverGetsTheLmoOfAnotherStop() {
        RecordValue.Salvage whole = salvage(200, 3 * BLOCK, SalvageReason.FULL_COPY, 0);

        assertThat(selection(LATER_DRILL, 200L).named("id", whole).range()).isEmpty();
    }

    @Test
    void theHistoryIdentifiesAFailbackThatTheDaemonRecordedAsAStart() {
        ReplayHistory history = new ReplayHistory(
                Map.of(200L, Patterns.parse(List.of("orders"))), Set.of(), Set.of(), Map.of(), Set.of());
        SalvageOrigin start = new SalvageOrigin(SalvageOrigin.START, -1, -1, -1);
        assertThat(history.command(salvage(200, BLOCK, SalvageReason.PREPARING, 50, start)))
                .isEqualTo(SalvageOrigin.FAILBACK);
        assertThat(history.command(salvage(300, BLOCK, SalvageReason.PREPARING, 50, start)))
                .isEqualTo(SalvageOrigin.START);
    }

    @ParameterizedTest
    @ValueSource(ints = {3 * BLOCK, 4 * BLOCK})
    void aFailbackAfterACancelledOneIsSelectedWhateverEpochTheCancellationChose(int epoch) {
        SalvageOrigin origin = new SalvageOrigin(SalvageOrigin.FAILBACK, 50, 2 * BLOCK, 3 * BLOCK);

        assertThat(selection(FAILOVER)
                        .byDefault(Map.of("id", salvage(200, epoch, SalvageReason.PREPARING, 50, origin))))
                .singleElement()
                .matches(one -> !one.inferred() && one.range().orElseThrow().contains(59, epoch));
    }

    @Test
    void theRewindOfAFailoverIsSelectedAndThatOfADrillHasNoRange() {
        RecordValue.Salvage rewind = salvage(200, BLOCK, SalvageReason.REWIND, 55);

        assertThat(selection(LATER_DRILL).byDefault(Map.of("rewind", rewind, "real", rewind)))
                .map(SelectedSalvage::id)
                .containsExactly("real");
        assertThat(selection(LATER_DRILL).named("rewind", rewind).range()).isEmpty();
    }

    @Test
    void theSalvageOfAnUncleanElectionIsReplayedByItsIdAndInFull() {
        RecordValue.Salvage unclean = salvage(200, 3 * BLOCK, SalvageReason.ULE_RECOVERY, 40);

        for (SalvageSelection selection : List.of(selection(FAILOVER), selection(FAILOVER, 200L))) {
            assertThat(selection.named("id", unclean).range()).contains(LostRange.startingAt(40));
        }
        assertThat(selection(FAILOVER).byDefault(Map.of("id", unclean))).isEmpty();
    }

    private static ClusterRoles stopped(int replicatedBelow, int opened) {
        return new ClusterRoles(
                Map.of(),
                Set.of(),
                Map.of(TOPIC, Map.of(0, new Position("", 0, 50, replicatedBelow, 0))),
                Map.of(TOPIC, opened),
                Set.of());
    }

    @Test
    void theStopOfACancelledFailbackDoesNotDecideWhichClusterIsActive() {
        RecordValue.Salvage salvage = salvage(200, BLOCK, SalvageReason.PREPARING, 50);
        ClusterRoles east = stopped(3 * BLOCK, 3 * BLOCK);

        assertThat(stopped(4 * BLOCK, 4 * BLOCK).isActive(salvage, east)).isTrue();
        assertThat(stopped(2 * BLOCK, 2 * BLOCK).isActive(salvage, east)).isFalse();
        assertThat(east.isActive(salvage, ClusterRoles.NONE)).isTrue();
        for (int cancelled : List.of(3 * BLOCK, 4 * BLOCK)) {
            assertThatThrownBy(() -> stopped(2 * BLOCK, cancelled).isActive(salvage, east))
                    .hasMessageContaining("do not show which cluster is active");
        }
    }

    @Test
    void aFailbacksSalvageBelongsToAConsistentFailoverOnlyIfThePeerRewoundToItsLmo() {
        ClusterRoles peer =
                new ClusterRoles(Map.of(), Set.of(), Map.of(), Map.of(), Set.of(new ClusterRoles.End(TOPIC, 0, 50)));
        for (long lmo : List.of(50L, 51L)) {
            SalvageOrigin origin = new SalvageOrigin(SalvageOrigin.FAILBACK, lmo, 2 * BLOCK, 3 * BLOCK);
            assertThat(peer.hasRewound(salvage(200, BLOCK, SalvageReason.PREPARING, lmo, origin)))
                    .isEqualTo(lmo == 50);
        }
        assertThat(ClusterRoles.NONE.hasRewound(salvage(200, BLOCK, SalvageReason.REWIND, 55)))
                .isTrue();
    }

    @Test
    void aManifestKeepsItsLmoAfterThePeersNextStop() {
        SalvageOrigin origin = new SalvageOrigin(SalvageOrigin.FAILBACK, 50, 2 * BLOCK, 3 * BLOCK);
        RecordValue.Salvage whole = salvage(200, 3 * BLOCK, SalvageReason.FULL_COPY, 0, origin);
        assertThat(selection(LATER_DRILL).named("id", whole).range())
                .contains(new LostRange(50, 2 * BLOCK, Integer.MAX_VALUE));
    }

    @Test
    void onlyADrillsSalvageThatAlsoHasMirroredRecordsEndsAtTheTestRecords() {
        SalvageSelection selection = new SalvageSelection(
                "west", new ReplayHistory(Map.of(), Set.of(200L), Set.of(), Map.of(), Set.of()), ClusterRoles.NONE);
        SalvageOrigin drill = new SalvageOrigin(SalvageOrigin.END_DRILL, 50, 3, BLOCK);
        SalvageOrigin start = drill.of(SalvageOrigin.START);

        assertThat(List.of(
                        salvage(200, BLOCK, SalvageReason.PREPARING, 40, drill),
                        salvage(200, BLOCK, SalvageReason.FULL_COPY, 0, start)))
                .allMatch(one -> selection.named("id", one).testEpoch() == BLOCK);
        assertThat(List.of(
                        salvage(200, BLOCK, SalvageReason.PREPARING, 50, drill),
                        salvage(300, BLOCK, SalvageReason.PREPARING, 40, start),
                        salvage(300, BLOCK, SalvageReason.FULL_COPY, 0, start)))
                .allMatch(one -> selection.named("id", one).testEpoch() == LostRecords.ALL_EPOCHS);
    }
}
