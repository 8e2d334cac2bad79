// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.consistent.plan;

import static io.kmirrord.daemon.coordinator.consistent.plan.Example.A;
import static io.kmirrord.daemon.coordinator.consistent.plan.Example.B;
import static io.kmirrord.daemon.coordinator.consistent.plan.Example.REPARTITION;
import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.model.view.RecoveryPoint;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class FiguresTest {
    private final Example example = new Example();

    @Test
    void aPlanThatUndoesNothingReportsNoLoss() throws NoRecoveryPoint {
        example.version2(1, 100).write(A, B).commit();
        example.rounds(2);

        assertThat(example.plan().point()).isEqualTo(new RecoveryPoint(3_000, 0, 0, 0, 0, 0, List.of(), 0, List.of()));
        assertThat(example.plan().discardedMs()).isZero();
    }

    @Test
    void thePointCountsWhatIsUndoneAndNamesOnlyTornTransactions() throws NoRecoveryPoint {
        example.version2(1, 100).write(A, B).commit();
        example.rounds(2);
        example.version2(2, 200).write(A, B).commit();
        example.version2(3, 500).write(A, B).commit();
        example.version2(4, 600).write(B).commit();
        example.round();
        example.version2(5, 900).write(A).commit();
        example.round();
        example.lagging.put(B, 4L);

        // B has the markers of producers 1 and 2, and ends before the round that saw 600 ms.
        assertThat(example.plan().point())
                .isEqualTo(new RecoveryPoint(200, 400, 3, 2, 6, 1, List.of("p3"), 0, List.of()));
        assertThat(example.plan().discardedMs()).isEqualTo(700);
    }

    @Test
    void aTransactionThatIsNewerThanTheJournalCountsInEachPartition() throws NoRecoveryPoint {
        example.version2(1, 100).write(A, B).markers();
        example.version2(2, 350).write(A).markers();

        assertThat(example.plan().point()).isEqualTo(new RecoveryPoint(100, 250, 3, 2, 4, 0, List.of(), 0, List.of()));
    }

    @Test
    void anOrderThatTruncatesMovesThePointBack() throws NoRecoveryPoint {
        example.ordering = new Ordering(List.of(Map.of(A, 0, B, 1)), Map.of(), 0);
        for (int round = 0; round < 5; round++) {
            example.append(A);
            example.append(B);
            example.round();
        }

        assertThat(example.plan().point())
                .isEqualTo(new RecoveryPoint(5_000, 1_000, 0, 1, 1, 0, List.of(), 0, List.of()));
    }

    @Test
    void topicsAndGroupsOfTheTransactionsThatTheFailoverLacksAreNamed() throws NoRecoveryPoint {
        example.version2(1, 100)
                .consume(A, 0)
                .consume(REPARTITION, 0)
                .write(A, B)
                .use("other")
                .commit();
        example.version2(2, 100).write(B).use("unrelated").commit();
        example.rounds(2);
        example.included.retainAll(List.of(A));
        List<String> topics =
                List.of("input topic app-repartition", "input topic other", "output topic b", "output topic other");
        assertThat(example.plan().point().notCovered()).isEqualTo(topics);

        example.groups = group -> false;
        assertThat(example.plan().point().notCovered())
                .hasSize(5)
                .containsAll(topics)
                .contains("group g");
        assertThat(example.plannedOffsets()).isEmpty();
    }

    @Test
    void theTimesOfAKeptTransactionDoNotCount() throws NoRecoveryPoint {
        Example.Pending kept = example.version2(1, 100).write(A).markersAt(50).prepare();
        Example.Pending late =
                example.version2(2, 110).write(B).markersAt(90_000).prepare();
        example.round();
        kept.markers().complete();
        late.markers().complete();
        example.version2(3, 200).write(A).commit();
        example.round();

        assertThat(example.plan().point().atMs()).isEqualTo(200);
        assertThat(example.plan().discardedMs()).isZero();
    }
}
