// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.consistent.plan;

import static io.kmirrord.daemon.coordinator.consistent.plan.History.NEVER;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kmirrord.daemon.coordinator.consistent.plan.History.Decided;
import io.kmirrord.daemon.coordinator.consistent.plan.Matching.Marker;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** One producer in a log whose positions are rounds. The history ends with round 9. */
class MatchingTest {
    private static final long NEWER = -1;
    private static final String NO_FIT = "the commit markers of transactional id 'p' in the log do not fit";

    private final List<Decided> transactions = new ArrayList<>();
    private final List<Marker> markers = new ArrayList<>();
    private boolean ownEpoch;

    /** Adds a transaction that takes 4 ms. */
    private void transaction(int prepared, int completed, long atMs) {
        Round.Transaction one = new Round.Transaction(
                transactions.size(), "p", 1, (short) 0, ownEpoch, atMs, List.of(0), List.of(), List.of());
        transactions.add(new Decided(one, prepared, completed, completed == NEVER ? Long.MAX_VALUE : atMs + 4));
    }

    private void marker(int round, long atMs) {
        markers.add(new Marker(1, (short) 0, atMs, round));
    }

    private List<Long> match(int anchor) throws NoRecoveryPoint {
        return new Matching("the log", anchor, round -> round + 1L, 9, 9)
                .match(transactions, markers).stream()
                        .map(one -> one == null ? NEWER : one.number())
                        .toList();
    }

    @Test
    void version2NeedsNoClock() throws NoRecoveryPoint {
        ownEpoch = true;
        transaction(9, 9, 100);
        marker(9, 5_000);

        assertThat(match(8)).containsExactly(0L);
    }

    @Test
    void aTransactionMayHaveItsMarkerBelowTheAnchor() throws NoRecoveryPoint {
        transaction(5, 5, 100);
        transaction(6, 6, 200);
        marker(6, 202);

        assertThat(match(4)).containsExactly(1L);
    }

    @Test
    void aCompletedTransactionAfterTheAnchorNeedsItsMarker() {
        transaction(6, 6, 100);

        assertThatThrownBy(() -> match(4)).hasMessageStartingWith(NO_FIT);
    }

    @Test
    void aMarkerCannotFollowTheCompletion() {
        transaction(6, 6, 100);
        marker(7, 102);

        assertThatThrownBy(() -> match(4)).hasMessageStartingWith(NO_FIT);
    }

    @Test
    void aMarkerCannotPrecedeThePreparationByTwoRounds() {
        transaction(7, 7, 100);
        marker(5, 102);

        assertThatThrownBy(() -> match(4)).hasMessageStartingWith(NO_FIT);
    }

    @Test
    void onlyAMarkerFromTheLastRoundOnCanBeNewerThanTheHistory() throws NoRecoveryPoint {
        marker(9, 100);
        assertThat(match(4)).containsExactly(NEWER);

        markers.clear();
        marker(8, 100);
        assertThatThrownBy(() -> match(4))
                .hasMessageStartingWith("the commit markers of producer 1 in the log do not fit");
    }

    @Test
    void aNewerMarkerCannotPrecedeTheLastKnownTransaction() {
        transaction(6, 9, 100);
        marker(9, 102);
        marker(9, 50);

        assertThatThrownBy(() -> match(4)).hasMessageStartingWith(NO_FIT);
    }

    @Test
    void backToBackCommitsAreAmbiguous() {
        transaction(5, 5, 100);
        transaction(5, NEVER, 105);
        marker(5, 104);

        assertThatThrownBy(() -> match(4)).hasMessageContaining("fit more than one of its transactions");
    }

    @Test
    void aClockThatIsOneCommitIntervalAheadDoesNotShiftTheMatch() {
        transaction(8, 8, 100);
        transaction(8, 9, 200);
        marker(8, 202);
        marker(9, 302);

        assertThatThrownBy(() -> match(7)).hasMessageStartingWith(NO_FIT);
    }

    @Test
    void onlyTheWholeHistoryCanEstablishAClockDifference() throws NoRecoveryPoint {
        transaction(6, 6, 100);
        transaction(7, 7, 250);
        marker(6, 202);
        marker(7, 352);

        assertThatThrownBy(() -> match(4)).hasMessageStartingWith(NO_FIT);
        assertThat(match(0)).containsExactly(0L, 1L);
    }

    @Test
    void aChangeOfLeaderIsAcceptedIfTheClocksAgree() throws NoRecoveryPoint {
        transaction(6, 6, 100);
        transaction(7, 7, 250);
        marker(6, 115);
        marker(7, 235);

        assertThat(match(4)).containsExactly(0L, 1L);
    }

    @Test
    void theClocksDecideBetweenPerfectlyRegularCommits() throws NoRecoveryPoint {
        transaction(1, 2, 100);
        transaction(2, 9, 200);
        transaction(9, NEVER, 300);
        marker(2, 102);
        marker(9, 202);

        assertThat(match(0)).containsExactly(0L, 1L);
    }

    @Test
    void theClocksDoNotDecideAgainstTheOnlySteadyChoice() {
        transaction(1, 2, 100);
        transaction(2, 9, 200);
        transaction(9, 9, 285);
        marker(2, 202);
        marker(9, 302);
        marker(9, 387);

        assertThatThrownBy(() -> match(0)).hasMessageStartingWith(NO_FIT);
    }

    @ParameterizedTest
    @CsvSource({"124, true", "125, false", "80, true", "79, false"})
    void theClocksMayDifferByTwentyMilliseconds(long markerMs, boolean fits) throws NoRecoveryPoint {
        transaction(6, 6, 100);
        marker(6, markerMs);

        if (fits) {
            assertThat(match(4)).containsExactly(0L);
        } else {
            assertThatThrownBy(() -> match(4)).hasMessageStartingWith(NO_FIT);
        }
    }

    @Test
    void theWholeHistoryAcceptsOnlyAConstantClockDifference() throws NoRecoveryPoint {
        transaction(6, 6, 100);
        transaction(7, 7, 250);
        marker(6, 200);
        marker(7, 356);
        assertThat(match(0)).containsExactly(0L, 1L);

        markers.remove(1);
        marker(7, 357);
        assertThatThrownBy(() -> match(0)).hasMessageStartingWith(NO_FIT);
    }

    @Test
    void theClocksMayChooseALaterTransactionForTheFirstMarker() throws NoRecoveryPoint {
        transaction(1, 9, 100);
        transaction(1, NEVER, 200);
        marker(8, 202);

        assertThat(match(0)).containsExactly(1L);
    }

    @Test
    void aNewerMarkerMayFollowThatOfAnUncompletedTransaction() throws NoRecoveryPoint {
        transaction(5, 5, 100);
        transaction(7, NEVER, 200);
        marker(6, 202);
        marker(9, 300);

        assertThat(match(4)).containsExactly(1L, NEWER);
    }

    @Test
    void aTransactionThatIsCompletedInTheLastReplicatedRoundNeedsItsMarker() {
        transaction(9, 9, 100);

        assertThatThrownBy(() -> match(4)).hasMessageStartingWith(NO_FIT);
    }
}
