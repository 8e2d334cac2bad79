// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.consistent.plan;

import static io.kmirrord.daemon.coordinator.consistent.plan.Example.A;
import static io.kmirrord.daemon.coordinator.consistent.plan.Example.B;
import static io.kmirrord.daemon.coordinator.consistent.plan.Example.REPARTITION;
import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.statemachine.Rewind;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class OrderingTest {
    private static final Map<Integer, Integer> A_BEFORE_B = Map.of(A, 0, B, 1);

    private final Example example = new Example();

    private void order(Map<Integer, Integer> stages) {
        example.ordering = new Ordering(List.of(stages), Map.of(), 0);
    }

    private void writeRounds(int count, int... partitions) {
        for (int round = 0; round < count; round++) {
            for (int partition : partitions) {
                example.append(partition);
            }
            example.round();
        }
    }

    @Test
    void eachStageKeepsOneRoundLessThanTheOneBefore() throws NoRecoveryPoint {
        order(Map.of(A, 0, B, 1, REPARTITION, 2));
        writeRounds(8, A, B, REPARTITION);
        example.lagging.put(A, 5L);

        assertThat(example.plannedEnds()).containsExactly(5L, 4L, 3L);
    }

    @Test
    void anIdleSourceLosesNothing() throws NoRecoveryPoint {
        order(Map.of(A, 0, B, 1, REPARTITION, 2));
        writeRounds(3, A, B, REPARTITION);
        example.round();

        assertThat(example.plannedEnds()).containsExactly(3L, 3L, 3L);
    }

    @Test
    void aLaggingStageTruncatesNoEarlierOne() throws NoRecoveryPoint {
        order(Map.of(A, 0, B, 1, REPARTITION, 2));
        writeRounds(8, A, B, REPARTITION);
        example.round();
        example.lagging.put(REPARTITION, 2L);

        assertThat(example.plannedEnds()).containsExactly(8L, 8L, 2L);
    }

    @Test
    void aTransactionThatConsumedATruncatedRecordIsUndone() throws NoRecoveryPoint {
        order(A_BEFORE_B);
        example.rounds(2);
        example.version2(1, 200).write(A).prepare();
        example.append(B);
        example.version2(2, 100).consume(B, 1).write(REPARTITION).commit();
        example.rounds(3);

        assertThat(example.plannedEnds()).containsExactly(1L, 0L, 1L);
        assertThat(example.plannedOffsets()).isEmpty();
    }

    @Test
    void transactionsAcrossStagesDoNotUndoEachOther() throws NoRecoveryPoint {
        for (int number = 0; number < 10; number++) {
            example.version2(1, 100L * number).write(A, B).commit();
            example.round();
        }
        List<Long> unordered = example.plannedEnds();
        order(A_BEFORE_B);

        assertThat(example.plannedEnds()).isEqualTo(unordered).containsExactly(19L, 19L, 0L);
    }

    @Test
    void aGroupReturnsToBeforeItsTruncatedOutput() throws NoRecoveryPoint {
        order(A_BEFORE_B);
        for (int offset = 1; offset <= 6; offset++) {
            example.commitPlain(A, offset);
            writeRounds(1, A, B);
        }

        assertThat(example.plannedEnds()).containsExactly(6L, 5L, 0L);
        assertThat(example.plannedOffsets()).containsExactly(4L);
    }

    @Test
    void contradictoryOrdersHaveNoPoint() {
        example.ordering = new Ordering(List.of(A_BEFORE_B, Map.of(B, 0, A, 1)), Map.of(), 0);
        writeRounds(8, A, B);
        example.readFrom.put(A, 2L);

        example.assertRefused("check that the orders agree", true);
    }

    @Test
    void aTransactionOfALaterStageFollowsTheOrderToo() throws NoRecoveryPoint {
        order(Map.of(A, 0, B, 1, REPARTITION, 2));
        for (int round = 0; round < 8; round++) {
            example.version2(1, 100L * round).write(REPARTITION).commit();
            writeRounds(1, A, B);
        }
        example.lagging.put(A, 5L);

        assertThat(example.plannedEnds()).containsExactly(5L, 4L, 7L);
        assertThat(example.plan().targets()).containsEntry(B, new Rewind.Target(4, 3, List.of()));
    }

    @Test
    void keptTransactionsOfAnEarlierStageTruncateNoLaterOne() throws NoRecoveryPoint {
        order(A_BEFORE_B);
        Example.Pending slow = example.version2(1, 100).write(A).prepare();
        writeRounds(3, B);
        slow.markers().complete();
        example.round();

        assertThat(example.plannedEnds()).containsExactly(2L, 3L, 0L);
    }

    @Test
    void anOrderNeverKeepsMoreThanTheTransactionsAllow() throws NoRecoveryPoint {
        order(A_BEFORE_B);
        example.version2(1, 100).write(B, REPARTITION).prepare().marker(B);
        writeRounds(5, A, B);

        assertThat(example.plannedEnds()).containsExactly(5L, 1L, 1L);
    }

    @Test
    void anOrderNeedsEveryOffsetFromTheRoundOfItsLastStage() throws NoRecoveryPoint {
        order(Map.of(A, 0, B, 1, REPARTITION, 2));
        writeRounds(8, A, B, REPARTITION);
        example.lagging.put(A, 5L);

        example.readFrom.put(A, 2L);
        assertThat(example.plannedEnds()).containsExactly(5L, 4L, 3L);
        example.readFrom.put(A, 3L);
        example.assertRefused("needs an older point than the journal has", true);
    }

    @Test
    void anOrderEndsALogAtItsFirstRecordOutsideOfTransactionsFromTheBoundOn() {
        PlainRecords.Builder builder = new PlainRecords.Builder();
        builder.add(new PlainRecords.Run(0, 5, 1, -1));
        builder.add(new PlainRecords.Run(5, 8, 1, 1));
        builder.add(new PlainRecords.Run(8, 10, 2, 1));
        builder.add(new PlainRecords.Run(15, 20, 2, 2));
        PlainRecords records = builder.build();

        assertThat(records.runs()).hasSize(3);
        assertThat(LongStream.of(6, 8, 9, 10).mapToObj(records::endFor).map(Optional::orElseThrow))
                .containsExactly(
                        new PlainRecords.End(6, 1),
                        new PlainRecords.End(8, 1),
                        new PlainRecords.End(9, 2),
                        new PlainRecords.End(15, 2));
        assertThat(records.endFor(20)).isEmpty();
    }
}
