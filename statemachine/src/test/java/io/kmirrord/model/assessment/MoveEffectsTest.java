// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.model.assessment;

import static io.kmirrord.model.assessment.Samples.caughtUp;
import static io.kmirrord.model.assessment.Samples.discovered;
import static io.kmirrord.model.assessment.Samples.skippedTopic;
import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.model.view.Coordinated;
import io.kmirrord.model.view.RecordValue;
import io.kmirrord.model.view.Skipped;
import io.kmirrord.statemachine.Desired;
import io.kmirrord.statemachine.RefusalCode;
import io.kmirrord.statemachine.StateName;
import io.kmirrord.statemachine.decision.FailureCode;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class MoveEffectsTest {
    private static List<String> names(Move move, Evidence evidence) {
        return MoveTable.entries(move, evidence).stream()
                .map(MoveTable.Entry::name)
                .toList();
    }

    private static MoveTable.Entry only(Evidence evidence) {
        List<MoveTable.Entry> entries = MoveTable.entries(Move.PROMOTE, evidence);
        assertThat(entries).hasSize(1);
        return entries.get(0);
    }

    @Test
    void everyFailureBlocksPlannedMovesAndNoFindingBlocksAFailover() {
        for (FailureCode code : FailureCode.values()) {
            MoveTable.Entry failure = only(Samples.evidence(Samples.failed(code), Samples.named("other", caughtUp())));

            assertThat(failure.name()).isEqualTo(code.name());
            assertThat(failure.finding().scope()).containsExactly("orders-0");
            assertThat(failure.meaning()).isEqualTo(code.meaning());
            assertThat(failure.rule().on(Move.PROMOTE)).as("%s", code).isEqualTo(MoveEffect.BLOCKS);
            assertThat(failure.rule().on(Move.SWITCHOVER)).as("%s", code).isEqualTo(MoveEffect.BLOCKS);
        }
        assertThat(MoveRule.values()).noneMatch(rule -> rule.on(Move.FAILOVER) == MoveEffect.BLOCKS);
    }

    @Test
    void eachFailureCodeMustBeAcceptedSeparately() {
        Evidence evidence = Samples.evidence(
                Samples.failed(FailureCode.GAP), Samples.named("other", Samples.failed(FailureCode.TAIL_DIFFERS)));

        assertThat(names(Move.PROMOTE, evidence)).containsExactlyInAnyOrder("GAP", "TAIL_DIFFERS");
    }

    @Test
    void aProblemOfAReplicatedTopicDoesNotMakeAFailoverIncomplete() {
        MoveTable.Entry wider =
                only(discovered(caughtUp(), skippedTopic("orders", RefusalCode.MORE_PARTITIONS_AT_DESTINATION)));
        assertThat(wider.rule()).isEqualTo(MoveRule.WIDER);
        assertThat(wider.name()).isEqualTo("SOURCE_PARTITION_MISSING");

        Skipped unreadable = skippedTopic("orders", RefusalCode.DESTINATION_UNREADABLE);
        assertThat(only(discovered(caughtUp(), unreadable)).rule()).isEqualTo(MoveRule.NOT_COMPARED);
        assertThat(only(discovered(Samples.stopped(), unreadable)).rule()).isEqualTo(MoveRule.NOT_COMPARED);
    }

    @Test
    void aTopicThatIsNotReplicatedMakesAFailoverIncomplete() {
        Skipped unreadable = skippedTopic("orders", RefusalCode.DESTINATION_UNREADABLE);
        PartitionEvidence other = Samples.named("other", caughtUp());
        for (Evidence evidence : List.of(
                discovered(other, unreadable),
                discovered(other, unreadable).with(List.of(other, Samples.stopped()), Samples.NOT_LISTED),
                discovered(caughtUp(), skippedTopic("orders", RefusalCode.EXISTS_AT_DESTINATION)),
                discovered(caughtUp(), new Skipped("topic", "orders", "OF_A_LATER_RELEASE", "text")))) {
            assertThat(only(evidence).rule().on(Move.FAILOVER)).isEqualTo(MoveEffect.INCOMPLETE);
        }
    }

    @Test
    void anUnfinishedStopAffectsOnlyAFailback() {
        PartitionEvidence stopping =
                Samples.partition(Desired.STOPPED, Samples.recorded(StateName.STOPPING), SourceEnd.UNKNOWN, 100);
        Evidence evidence = Samples.evidence(stopping, Samples.named("other", caughtUp()));

        assertThat(names(Move.FAILBACK, evidence)).containsExactly("NOT_IN_DESIRED_STATE");
        assertThat(names(Move.PROMOTE, evidence)).isEmpty();
    }

    @Test
    void aFailoverOmitsOnlyTheFindingsThatRepeatTheOutage() {
        Map<String, RecordValue.SyncReport> reports = Map.of(
                Coordinated.DISCOVERY,
                Samples.report(new Skipped("mirror", "west", "SOURCE_UNREACHABLE", "text")),
                "configs",
                Samples.report(new Skipped("topic", "orders", "REFUSED", "text")));
        Coordinated stale = new Coordinated(600_000, Map.of("groups", new Coordinated.Round(500_000, 10_000)));
        Evidence lost = new Evidence(
                List.of(Samples.mirroring(SourceEnd.UNKNOWN, 100)), reports, stale, List.of(), Samples.NOT_LISTED);

        assertThat(names(Move.FAILOVER, lost)).containsExactlyInAnyOrder("REFUSED", "LAG_UNKNOWN");
        assertThat(names(Move.PROMOTE, lost)).hasSize(4).contains("SYNC_STALE");
    }

    @Test
    void aPlannedMoveWaitsOnlyForWhatRoutineEventsCause() {
        assertThat(MoveRule.values())
                .filteredOn(MoveRule::isTransient)
                .containsExactlyInAnyOrder(
                        MoveRule.NOT_READY,
                        MoveRule.NO_FAILOVER,
                        MoveRule.NO_SOURCE,
                        MoveRule.SYNC_FAILED,
                        MoveRule.UNVERIFIED);
    }
}
