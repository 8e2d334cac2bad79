// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.consistent.plan;

import static io.kmirrord.daemon.coordinator.consistent.plan.Example.A;
import static io.kmirrord.daemon.coordinator.consistent.plan.Example.B;
import static io.kmirrord.daemon.coordinator.consistent.plan.Example.REPARTITION;
import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.statemachine.Rewind.Target;
import java.util.List;
import org.junit.jupiter.api.Test;

class SurvivorsTest {
    private final Example example = new Example();

    /** Ends the journal with a transaction at 300 ms that is too new to keep, so that all with later timestamps are undone. */
    private void endAt300() {
        example.round();
        example.version2(9, 300).write(REPARTITION).prepare();
        example.round();
    }

    @Test
    void aReplicatedTransactionIsKeptWithItsOffsets() throws NoRecoveryPoint {
        example.append(A);
        example.version2(1, 100).consume(A, 1).write(B).commit();
        example.rounds(2);

        assertThat(example.plannedEnds()).containsExactly(1L, 2L, 0L);
        assertThat(example.plannedOffsets()).containsExactly(1L);
        assertThat(example.plan().point().undoneTransactions()).isZero();
    }

    @Test
    void aTransactionThatLacksAMarkerIsUndone() throws NoRecoveryPoint {
        Example.Pending torn = example.version2(1, 100).write(A, B).prepare().marker(A);
        example.rounds(2);
        torn.markers().complete();
        example.rounds(2);
        example.lagging.put(B, 0L);

        assertThat(example.plannedEnds()).containsExactly(1L, 0L, 0L);
        assertThat(example.plan().point().torn()).containsExactly("p1");
    }

    @Test
    void aTransactionThatIsNotCompletedIsUndone() throws NoRecoveryPoint {
        example.version2(1, 100).write(A, B).prepare().marker(A);
        example.rounds(3);

        assertThat(example.plannedEnds()).containsExactly(1L, 1L, 0L);
    }

    @Test
    void aTransactionOfTheLastRoundIsUndoneBecauseItsInputMayBeUnknown() throws NoRecoveryPoint {
        example.version2(1, 100).write(A).commit();
        example.round();

        assertThat(example.plannedEnds()).containsExactly(1L, 0L, 0L);
    }

    @Test
    void aTransactionAfterAnUndoneOneIsUndone() throws NoRecoveryPoint {
        example.version2(1, 400).write(A).commit();
        endAt300();

        assertThat(example.plannedEnds()).containsExactly(1L, 0L, 1L);
    }

    @Test
    void aKeptTransactionThatLosesItsMarkerIsCommittedAgain() throws NoRecoveryPoint {
        Example.Pending kept = example.version2(1, 200).write(A);
        example.version2(2, 400).write(A).commit();
        kept.commit();
        endAt300();

        assertThat(example.plan().targets()).containsEntry(A, new Target(2, 1, List.of(1L)));
    }

    @Test
    void aTransactionThatLosesARecordIsUndoneEverywhere() throws NoRecoveryPoint {
        example.version2(1, 400).write(A).commit();
        example.version2(2, 200).write(A, B).commit();
        endAt300();

        assertThat(example.plannedEnds()).containsExactly(1L, 1L, 1L);
    }

    @Test
    void theSuccessorOfAnUndoneTransactionIsUndone() throws NoRecoveryPoint {
        example.version2(1, 400).write(A).commit();
        example.version2(1, 200).write(B).commit();
        endAt300();

        assertThat(example.plannedEnds()).containsExactly(1L, 1L, 1L);
    }

    @Test
    void theReaderOfAnUndoneRecordIsUndone() throws NoRecoveryPoint {
        example.version2(1, 400).write(A).commit();
        example.version2(2, 200).consume(A, 1).write(B).commit();
        endAt300();

        assertThat(example.plannedEnds()).containsExactly(1L, 1L, 1L);
        assertThat(example.plannedOffsets()).isEmpty();
    }

    @Test
    void theNextOwnerOfAnUndoneOffsetIsUndone() throws NoRecoveryPoint {
        example.append(A);
        example.append(A);
        example.version2(1, 400).consume(A, 1).commit();
        example.version2(2, 200).consume(A, 2).write(B).commit();
        endAt300();

        assertThat(example.plannedEnds()).containsExactly(2L, 1L, 1L);
        assertThat(example.plannedOffsets()).isEmpty();
    }

    @Test
    void aProducerOfOtherPartitionsDoesNotHoldThePlanBack() throws NoRecoveryPoint {
        example.version2(1, 400).write(A).commit();
        endAt300();
        example.included.remove(REPARTITION);

        assertThat(example.plannedEnds()).containsExactly(2L, 0L);
    }

    @Test
    void aMarkerAtTheFirstOffsetAfterTheAnchorIsTruncated() throws NoRecoveryPoint {
        Example.Pending undone = example.version2(1, 100).write(A, B);
        example.rounds(3);
        undone.prepare().marker(A);
        example.round();

        assertThat(example.plannedEnds()).containsExactly(1L, 1L, 0L);
    }

    @Test
    void aTransactionOfTheSameMillisecondAsAnUndoneOneIsUndone() throws NoRecoveryPoint {
        example.version2(1, 299).write(A).commit();
        example.version2(2, 300).write(B).commit();
        endAt300();

        assertThat(example.plannedEnds()).containsExactly(2L, 1L, 1L);
    }

    @Test
    void aTransactionThatIsCompletedInTheLastRoundAndHasReadAllItsInputIsKept() throws NoRecoveryPoint {
        example.append(A);
        Example.Pending last = example.version2(1, 100).consume(A, 1).write(B).prepare();
        example.round();
        last.markers().complete();
        example.round();

        assertThat(example.plannedEnds()).containsExactly(1L, 2L, 0L);
        assertThat(example.plannedOffsets()).containsExactly(1L);
    }

    @Test
    void aConsumerOfOtherPartitionsDoesNotHoldThePlanBack() throws NoRecoveryPoint {
        example.version2(1, 400).write(A).commit();
        example.version2(2, 300).consume(B, 0).prepare().markers();
        example.rounds(2);
        example.version2(1, 500).write(A).commit();
        example.round();
        example.included.remove(B);

        assertThat(example.plannedEnds()).containsExactly(3L, 0L);
        assertThat(example.plan().point().notCovered()).isEmpty();
    }

    @Test
    void offsetsOfATransactionThatIsNewerThanTheJournalAreUndone() throws NoRecoveryPoint {
        example.append(A);
        example.version2(1, 100).consume(A, 1).markers();
        example.round();

        assertThat(example.plannedOffsets()).isEmpty();
    }
}
