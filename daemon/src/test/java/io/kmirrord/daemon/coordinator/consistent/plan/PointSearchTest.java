// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.consistent.plan;

import static io.kmirrord.daemon.coordinator.consistent.plan.Example.A;
import static io.kmirrord.daemon.coordinator.consistent.plan.Example.B;
import static io.kmirrord.daemon.coordinator.consistent.plan.Example.REPARTITION;
import static io.kmirrord.daemon.coordinator.consistent.plan.Example.TOPICS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.kmirrord.model.view.RecoveryCause;
import io.kmirrord.statemachine.Rewind;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Every round takes a second and has a base. The window is 10 s. */
class PointSearchTest {
    private final Example example = new Example();
    private final ExampleSearch search = new ExampleSearch(example);

    /** Appends one record per round to each partition. */
    private void records(int rounds, int... partitions) {
        for (int round = 0; round < rounds; round++) {
            IntStream.of(partitions).forEach(example::append);
            example.round(List.of(0L, 0L, 0L));
        }
    }

    /** Commits one transaction per round, which takes two offsets in each partition. */
    private void transactions(int rounds, int... partitions) {
        for (int round = 0; round < rounds; round++) {
            example.version2(1, example.nowMs()).write(partitions).commit();
            records(1);
        }
    }

    /** As {@link #transactions} to B, each of which consumes a new record of A. */
    private void processes(int rounds) {
        for (int round = 0; round < rounds; round++) {
            example.version2(1, example.nowMs())
                    .consume(A, example.append(A) + 1)
                    .write(B)
                    .commit();
            records(1);
        }
    }

    private Verdict only(String... topics) {
        List<Verdict> verdicts = search.find(topics);
        assertThat(verdicts).hasSize(1);
        return verdicts.get(0);
    }

    private Verdict.Point point(String... topics) {
        assertThat(only(topics)).isInstanceOf(Verdict.Point.class);
        return (Verdict.Point) only(topics);
    }

    private static List<Long> ends(Verdict.Point point) {
        return new TreeMap<>(point.plan().targets())
                .values().stream().map(Rewind.Target::end).toList();
    }

    private void assertRecent(Verdict.Point point, Long... ends) {
        assertThat(ends(point)).containsExactly(ends);
        assertThat(point.caveat()).isEmpty();
    }

    private void assertBlocked(Verdict verdict, RecoveryCause cause, String reason) {
        assertThat(verdict).isInstanceOfSatisfying(Verdict.Blocked.class, blocked -> {
            assertThat(blocked.reason()).contains(reason);
            assertThat(blocked.problem().cause()).isEqualTo(cause);
        });
    }

    @Test
    void topicsShareAPointUntilOneLagsByMoreThanTheWindow() {
        records(30, A, B);
        example.lagging.put(B, 20L);
        assertRecent(point("a", "b"), 30L, 20L);

        example.lagging.put(B, 19L);
        assertThat(search.find("a", "b"))
                .extracting(
                        Verdict::topics,
                        verdict -> ((Verdict.Point) verdict).caveat().orElse(""))
                .containsExactly(
                        tuple(List.of("a"), ""),
                        tuple(
                                List.of("b"),
                                "partition b-0 ends at offset 19 on the destination, and the source had reached offset 20 at 1970-01-01T00:00:21Z"));
    }

    @Test
    void aLaggingPartitionTruncatesTheTopicsOfItsTransactions() {
        transactions(30, A, B);
        example.lagging.put(B, 50L);
        assertRecent(point("a", "b"), 49L, 49L);

        example.lagging.put(B, 10L);
        assertThat(ends(point("a", "b"))).containsExactly(9L, 9L);
        assertThat(point("a", "b").caveat().orElseThrow()).startsWith("partition b-0 ends at offset 10");
    }

    @Test
    void aSetWithoutAPointDoesNotBlockTheOthers() {
        records(30, A, B, REPARTITION);
        example.logStarts.put(REPARTITION, 30L);

        assertThat(search.find("a", "app-repartition", "b"))
                .extracting(Verdict::topics, verdict -> verdict instanceof Verdict.Point)
                .containsExactly(
                        tuple(List.of("a"), true), tuple(List.of("app-repartition"), false), tuple(List.of("b"), true));
    }

    @Test
    void aPartitionThatEndsBeforeTheJournalHasNoPoint() {
        records(30, A, B);
        search.firstRound = 10;
        example.lagging.put(B, 3L);
        assertBlocked(
                only("b"),
                RecoveryCause.LAG,
                "ends at offset 3 on the destination, and the source had reached offset 9");

        search.topics =
                List.of(TOPICS.get(A), new Round.Topic("b", Round.Topic.NOT_STARTED, 0, 1), TOPICS.get(REPARTITION));
        assertBlocked(only("b"), RecoveryCause.NOT_REPLICATED, "topic 'b' matches the mirror but is not replicated");
    }

    @ParameterizedTest
    @CsvSource({
        "RECREATED, NOT_REPLICATED, was recreated on the source",
        "OPEN_TRANSACTION, OPEN_TRANSACTION, has been open since the recording started",
        "UNAVAILABLE, NOT_RECORDED, does not report the end offset of partition b-0"
    })
    void aTopicWithoutEndOffsetsHasOnlyThePointsFromBefore(Round.Absence absence, RecoveryCause cause, String reason) {
        transactions(5, A, B);
        example.absent.put(B, absence);
        transactions(20, A, B);
        assertThat(ends(point("a", "b"))).containsExactly(9L, 9L);
        assertThat(point("a", "b").caveat().orElseThrow()).contains(reason);

        search.firstRound = 10;
        assertBlocked(only("a", "b"), cause, reason);
    }

    @Test
    void aTopicThatTheSourceDeletedDoesNotHoldTheOthersBack() {
        transactions(5, A, B);
        example.absent.put(B, Round.Absence.DELETED);
        transactions(20, A);
        records(2);

        assertRecent(point("a", "b"), 50L);
        assertThat(point("a", "b").deleted()).containsExactly("b");
    }

    @Test
    void aSearchThatRunsOutOfTimeIsUndecided() {
        records(5, A, B);
        search.late = true;

        assertThat(search.find("a", "b")).hasSize(2).allSatisfy(verdict -> {
            assertBlocked(verdict, RecoveryCause.TIMED_OUT, "");
            assertThat(((Verdict.Blocked) verdict).undecided()).isTrue();
        });
    }

    @Test
    void aRecordThatWasCompactedBeforeItWasReplicatedMovesThePointBeforeIt() {
        transactions(30, A, B);
        example.batches.get(A).remove(58L);

        assertThat(ends(point("a", "b"))).containsExactly(57L, 57L);
    }

    @Test
    void missingRecordsDoNotMatterInATopicThatNoTransactionUses() {
        records(30, A, B);
        example.batches.get(A).remove(28L);
        example.logStarts.put(B, 30L);

        assertRecent(point("a", "b"), 30L, 30L);
    }

    @Test
    void inputThatWasCompactedBeforeItWasReplicatedMovesThePointBeforeIt() {
        processes(30);
        example.batches.get(A).remove(28L);

        assertThat(point("a", "b").plan().offsets())
                .extracting(Round.Offset::offset)
                .containsExactly(27L);
        assertThat(ends(point("a", "b"))).containsExactly(30L, 55L);
    }

    @Test
    void anEmptyOutputTopicIsAcceptedOnlyIfItsRecordsWereReplicated() {
        transactions(30, A, B);
        example.logStarts.put(B, 60L);
        assertBlocked(
                only("a", "b"), RecoveryCause.RECORDS_MISSING, "the source deleted, before they were replicated,");

        example.deletion = Deletion.RETENTION;
        assertRecent(point("a", "b"), 59L, 60L);
    }

    @Test
    void aPointWhoseInputHasExpiredNeedsAConfirmation() {
        processes(30);
        example.logStarts.put(A, 30L);
        example.deletion = Deletion.RETENTION;

        assertThat(point("a", "b").caveat().orElseThrow())
                .startsWith("group 'g' would continue at offset 29, but the destination's retention");
    }

    @Test
    void noPointIsBelowWhatTheCleanerMayHaveCompacted() {
        transactions(30, A, B);
        example.lagging.put(B, 10L);
        search.limits.put(A, 4L);
        assertThat(ends(point("a", "b"))).containsExactly(9L, 9L);

        search.limits.put(A, 20L);
        assertBlocked(only("a", "b"), RecoveryCause.LAG, "a connected topic is no longer kept for a point that old");
        assertThat(((Verdict.Blocked) only("a", "b")).undecided()).isFalse();
    }

    @Test
    void aTransactionThatHangsForManyRoundsIsUndoneWithAllLaterOnes() {
        transactions(3, A, B);
        example.version2(2, example.nowMs()).write(A, B).prepare().marker(A);
        example.round();
        for (int round = 0; round < 40; round++) {
            example.version2(1, example.nowMs()).write(A, B).commit();
            example.round();
        }

        assertThat(ends(point("a", "b"))).containsExactly(7L, 8L);
        assertThat(point("a", "b").caveat()).isPresent();
    }

    @Test
    void transactionsThatOutlastTheJournalByMoreThanTheWindowNeedAConfirmation() {
        transactions(5, A);
        records(2);
        example.version2(2, 100_000).write(A).markers();
        example.version2(3, 100_000 + Example.WINDOW_MS).write(A).markers();
        assertRecent(point("a"), 11L);

        example.version2(4, 100_001 + Example.WINDOW_MS).write(A).markers();
        assertThat(ends(point("a"))).containsExactly(11L);
        assertThat(point("a").caveat().orElseThrow()).startsWith("the recording ends at");
    }

    @Test
    void aLaggingStageOfAnOrderTruncatesOnlyLaterStages() {
        search.order = "a>b>app-repartition";
        records(40, A, B, REPARTITION);
        records(2);
        example.lagging.put(B, 5L);

        assertThat(ends(point("a", "b", "app-repartition"))).containsExactly(40L, 5L, 4L);
    }

    @Test
    void aLaggingLastStageLeavesEarlierStagesTheirRecentRecords() {
        search.order = "a>b>app-repartition";
        records(40, A, B, REPARTITION);
        example.lagging.put(REPARTITION, 5L);
        assertThat(ends(point("a", "b", "app-repartition"))).containsExactly(40L, 39L, 5L);

        // Only the rounds around the point can bound the second stage now.
        example.lagging.put(A, 39L);
        assertThat(ends(point("a", "b", "app-repartition"))).containsExactly(39L, 15L, 5L);
    }

    @Test
    void aCompactedRecordInAnOrderMovesThePointBeforeIt() {
        search.order = "a>b";
        records(30, A, B);
        example.batches.get(A).remove(28L);

        assertThat(ends(point("a", "b"))).containsExactly(30L, 27L);
    }

    @Test
    void topicsShareAPointThatNeedsAConfirmationOnlyIfEachNeedsItsOwn() {
        records(30, A, B);
        example.lagging.putAll(Map.of(A, 5L, B, 5L));
        assertThat(point("a", "b").caveat()).isPresent();

        example.lagging.clear();
        processes(5);
        example.logStarts.put(A, 35L);
        example.deletion = Deletion.RETENTION;
        assertThat(search.find("a", "app-repartition", "b"))
                .extracting(
                        Verdict::topics,
                        verdict -> ((Verdict.Point) verdict).caveat().isPresent())
                .containsExactly(tuple(List.of("a", "b"), true), tuple(List.of("app-repartition"), false));
    }

    @Test
    void markersThatTheJournalCannotExplainMoveThePointBeforeThem() {
        transactions(10, A);
        for (int producer = 2; producer < 42; producer++) {
            example.version2(producer, example.nowMs()).write(A).markers();
            transactions(1, A);
        }
        // The cleaner limit shows where the last search found its point.
        search.limits.put(A, 10L);
        assertThat(ends(point("a"))).containsExactly(21L);
        assertThat(point("a").caveat().orElseThrow()).contains("do not fit the source's transaction log");

        search.limits.put(A, 40L);
        assertBlocked(only("a"), RecoveryCause.MARKERS_UNMATCHED, "do not fit the source's transaction log");
    }

    @Test
    void aLogThatWasNotExaminedToItsEndHasAnUnknownLoss() {
        example.version2(1, 100).write(A).markers();
        example.version2(2, 101 + Example.WINDOW_MS).write(A).markers();
        example.version2(3, 102 + Example.WINDOW_MS).write(A).markers();

        assertThat(point("a").plan().discardedMs()).isEqualTo(Long.MAX_VALUE);
    }

    @Test
    void orderedRecordsThatOutlastTheJournalByMoreThanTheWindowNeedAConfirmation() {
        search.order = "a>b";
        records(20, A, B);
        example.rounds.subList(7, example.rounds.size()).clear();

        search.silentMs = Example.WINDOW_MS;
        assertRecent(point("a", "b"), 20L, 4L);
        search.silentMs = 60_000;
        assertThat(point("a", "b").plan().discardedMs()).isEqualTo(14_000);
        assertThat(point("a", "b").caveat()).isPresent();
    }

    @Test
    void aStageThatTransactionsWriteToBoundsTheNextOnlyAroundThePoint() {
        search.order = "a>b>app-repartition";
        transactions(1, A);
        records(39, A, B, REPARTITION);
        example.lagging.put(REPARTITION, 5L);

        assertThat(ends(point("a", "b", "app-repartition"))).containsExactly(41L, 15L, 5L);
    }

    @Test
    void aStageThatWasCompactedAfterThePointBoundsTheNextOnlyAroundThePoint() {
        search.order = "a>b>app-repartition";
        records(40, A, B, REPARTITION);
        example.lagging.put(REPARTITION, 5L);
        example.batches.get(A).remove(38L);

        assertThat(ends(point("a", "b", "app-repartition"))).containsExactly(40L, 15L, 5L);
    }

    @Test
    void anOrderCannotTruncateBelowTheLogStartOffset() {
        search.order = "a>b";
        records(30, A, B);
        example.lagging.put(A, 25L);
        example.logStarts.put(B, 24L);
        assertRecent(point("a", "b"), 25L, 24L);

        example.logStarts.put(B, 25L);
        assertBlocked(only("a", "b"), RecoveryCause.ORDER, "needs a truncation to offset 24");
    }

    @Test
    void thePointOfADeletedTopicEndsWhereItsNameIsReused() {
        transactions(5, A, B);
        example.absent.put(B, Round.Absence.DELETED);
        transactions(5, A);
        example.absent.put(B, Round.Absence.RECREATED);
        transactions(5, A);

        assertThat(ends(point("a", "b"))).containsExactly(19L);
    }
}
