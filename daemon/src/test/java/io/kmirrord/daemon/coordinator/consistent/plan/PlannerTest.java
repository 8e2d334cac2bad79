// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.consistent.plan;

import static io.kmirrord.daemon.coordinator.consistent.plan.Example.A;
import static io.kmirrord.daemon.coordinator.consistent.plan.Example.B;
import static io.kmirrord.daemon.coordinator.consistent.plan.Example.REPARTITION;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class PlannerTest {
    private final Example example = new Example();

    @Test
    void aPlainCommitIsLimitedToTheEndOfTheLog() throws NoRecoveryPoint {
        example.append(A);
        example.commitPlain(A, 5);
        example.rounds(2);

        assertThat(example.plannedOffsets()).containsExactly(1L);
    }

    @Test
    void aDeletedOffsetIsLeftOut() throws NoRecoveryPoint {
        example.commitPlain(A, 0);
        example.commitPlain(A, Round.Offset.DELETED);
        example.rounds(2);

        assertThat(example.plannedOffsets()).isEmpty();
        assertThat(example.plan().groups()).containsExactly("g");
    }

    @Test
    void aPlainCommitThatMayFollowAnUndoneTransactionIsIgnored() throws NoRecoveryPoint {
        example.commitPlain(A, 0);
        example.round();
        Example.Pending undone = example.version2(1, 100).write(A);
        example.commitPlain(A, 1);
        example.round();
        undone.commit();
        example.round();

        assertThat(example.plannedOffsets()).containsExactly(0L);
    }

    @Test
    void aPlainCommitThatMayFollowAnUnknownTransactionIsIgnored() throws NoRecoveryPoint {
        example.version2(1, 100).write(A).markers();
        example.commitPlain(A, 2);
        example.round();

        assertThat(example.plannedOffsets()).isEmpty();
    }

    @Test
    void aJournalOfOneRoundIsRejected() {
        assertThatThrownBy(() -> example.history(1).replicated(Map.of(A, 0L)))
                .hasMessage("the journal has only just started");
    }

    @Test
    void aPartitionThatEndsBeforeTheJournalIsRejected() {
        List<Long> five = List.of(5L, 5L, 5L);
        Round round = new Round(
                0,
                five,
                List.of(),
                List.of(),
                List.of(),
                five,
                example.history(1).base(0));

        assertThatThrownBy(() -> new History(List.of(round, round)).replicated(Map.of(B, 4L)))
                .hasMessage(
                        "partition b-0 ends at offset 4 on the destination, and the oldest recovery point in the journal needs offset 5");
    }

    @Test
    void tailsThatReachNoAnchorAreRejected() {
        example.append(A);
        example.round();
        example.readFrom.put(A, 1L);

        example.assertRefused("too little of the logs was read", true);
    }

    @Test
    void aTransactionThatMayHaveMarkersBelowTheTailsCannotBeUndone() {
        example.append(A);
        example.round();
        example.round();
        example.version2(1, 100).write(A).commit();
        example.round();
        example.readFrom.put(A, 1L);

        example.assertRefused("a transaction of 'p1' cannot be kept, and is too old to be undone", true);
    }

    @Test
    void aGapIsRejectedUntilAnAnchorFollowsIt() throws NoRecoveryPoint {
        example.append(REPARTITION);
        example.rounds(2);
        example.gaps.put(REPARTITION, 1L);

        example.assertRefused(
                "app-repartition-0 has no records just below offset 1: a failover left an offset gap, or the source compacted",
                false);
        example.logStarts.put(REPARTITION, 1L);
        example.assertRefused("raise repartition.purge.interval.ms", false);
        example.logStarts.clear();
        example.round();
        assertThat(example.plannedEnds()).containsExactly(0L, 0L, 1L);
    }

    @Test
    void aLossBeyondTheWindowIsMeasured() throws NoRecoveryPoint {
        example.version2(1, 100).write(A).markers();
        example.version2(1, 101 + Example.WINDOW_MS).write(A).markers();

        assertThat(example.plan().discardedMs()).isEqualTo(Example.WINDOW_MS + 1);
    }

    @Test
    void anOffsetThatMovesBackToDeletedRecordsIsRejected() {
        example.version2(1, 100).consume(A, 0).commit();
        undoTheConsumerOfADeletedRecord();

        example.assertRefused(
                "group 'g' would continue at offset 0, but the source deleted, before they were replicated, the records of partition a-0",
                false);
    }

    @Test
    void aGroupThatLosesItsFirstOffsetNeedsTheStartOfTheLog() {
        undoTheConsumerOfADeletedRecord();

        example.assertRefused("group 'g' would continue at offset 0", false);
    }

    @Test
    void inputThatTheDestinationsRetentionDeletedIsSkippedAndReported() throws NoRecoveryPoint {
        example.version2(1, 100).consume(A, 0).commit();
        undoTheConsumerOfADeletedRecord();
        example.deletion = Deletion.RETENTION;
        assertThat(example.plannedOffsets()).containsExactly(1L);
        assertThat(example.plan().expired()).singleElement().asString().contains("the destination's retention", "a-0");
    }

    @Test
    void aGroupWithoutTransactionsBelowTheChosenStartMovesToIt() throws NoRecoveryPoint {
        example.append(A);
        example.commitPlain(A, 0);
        example.rounds(4);
        example.logStarts.put(A, 1L);
        example.transactional = false;
        example.deletion = Deletion.NOT_STARTED;
        assertThat(example.plannedOffsets()).containsExactly(1L);
        assertThat(example.plan().expired()).isEmpty();
        assertThat(example.plan().point().notCovered())
                .singleElement()
                .asString()
                .contains("group 'g'", "--from");
    }

    @Test
    void aPlainCommitAfterTheSlowestPartitionIsIgnored() throws NoRecoveryPoint {
        example.append(A);
        example.append(B);
        example.commitPlain(A, 1);
        example.rounds(3);
        example.lagging.put(B, 0L);

        assertThat(example.plannedOffsets()).isEmpty();
    }

    @Test
    void anOffsetBelowTheLogStartIsAcceptedOnlyIfTheSourceHadDeletedItToo() throws NoRecoveryPoint {
        example.version2(1, 100).consume(A, 0).commit();
        example.append(A);
        example.rounds(4);
        example.logStarts.put(A, 1L);
        example.assertRefused("group 'g' would continue at offset 0", false);

        example.round(List.of(1L, 0L, 0L));
        example.rounds(2);
        assertThat(example.plannedOffsets()).containsExactly(1L);

        example.version2(1, 200).consume(A, 1).commit();
        example.round();
        example.assertRefused("group 'g' would continue at offset 0", false);
    }

    private void undoTheConsumerOfADeletedRecord() {
        example.append(A);
        example.rounds(4);
        example.version2(1, 200).consume(A, 1).write(B).commit();
        example.round();
        example.logStarts.put(A, 1L);
    }

    @Test
    void aPurgeByAnApplicationThatIsNewerThanTheJournalIsRejected() {
        example.append(Example.REPARTITION);
        example.rounds(4);
        example.logStarts.put(Example.REPARTITION, 1L);
        example.assertRefused("by an application whose offsets the journal does not have", false);
    }

    @Test
    void anIdleGroupKeepsTheOffsetThatItHadBeforeTheJournal() throws NoRecoveryPoint {
        List<Round.Offset> idle = List.of(new Round.Offset("g", A, 1, "metadata"));
        example.rounds.set(
                0,
                example.rounds
                        .get(0)
                        .with(new Round.Base(Example.TOPICS, List.of(0L, 0L, 0L), List.of(), idle, List.of())));
        example.append(A);
        example.rounds(2);

        assertThat(example.plan().offsets()).isEqualTo(idle);
    }

    @Test
    void aCompletedTransactionWithoutItsMarkerInTheOffsetsLogIsRejected() {
        example.version2(1, 100).consume(A, 0).write(B).prepare().marker(B).complete();
        example.round();

        example.assertRefused("in partition 0 of the offsets log do not fit", false);
    }

    @Test
    void aPartitionThatWasAddedLaterWasEmptyBefore() {
        example.append(A);
        example.round();
        List<Round.Topic> widened = new ArrayList<>(Example.TOPICS);
        widened.add(Example.TOPICS.get(A));

        History history = History.of(example.rounds, widened, List.of(A, 3)).orElseThrow();
        Span span =
                ModelSearch.outline(example.rounds, Example.TOPICS, new Links()).last();

        assertThat(history.partitions().get(3)).hasToString("a-1");
        assertThat(history.round(2).ends()).containsExactly(1L, 0L, 0L, 0L);
        assertThat(List.of(span.end(3), span.floor(3), span.start(3))).containsOnly(0L);
    }

    @Test
    void aLogThatEndsBeforeTheFirstRoundHasNoReplicatedRound() {
        example.append(A);
        example.round(List.of(0L, 0L, 0L));

        assertThat(new History(example.rounds.subList(2, 3)).replicated(A, 0)).isEqualTo(-1);
    }
}
