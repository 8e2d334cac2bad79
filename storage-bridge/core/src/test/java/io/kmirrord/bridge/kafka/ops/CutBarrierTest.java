// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.bridge.kafka.ops;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.bridge.kafka.KnownReplicas;
import io.kmirrord.bridge.kafka.ops.CutBarrier.Kind;
import io.kmirrord.bridge.kafka.ops.CutBarrier.Seen;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The barrier compares state objects of followers, never clocks (hazards.md#proof-of-a-cut). */
final class CutBarrierTest {
    private static final int FOLLOWER = 2;

    private static Seen at(Object state, long fetchOffset) {
        return new Seen(FOLLOWER, state, fetchOffset, true);
    }

    private static CutBarrier cut(Seen... seen) {
        return new CutBarrier(Kind.CUT, 100, 7, true, 9, 9, List.of(seen));
    }

    private static List<Integer> awaited(CutBarrier barrier, List<Seen> seen) {
        return barrier.lagging(null, seen).awaited();
    }

    @Test
    void aFollowerThatWasAheadPassesWithItsFirstFetchAtTheTruncationOffset() {
        Object before = new Object();
        CutBarrier barrier = cut(at(before, 150));
        assertThat(awaited(barrier, List.of(at(before, 150)))).containsExactly(FOLLOWER);
        assertThat(awaited(barrier, List.of(at(new Object(), 150))))
                .as("a fetch from before")
                .containsExactly(FOLLOWER);
        assertThat(awaited(barrier, List.of(at(new Object(), 100)))).isEmpty();
    }

    @Test
    void aFetchReadBeforeAndRecordedAfterTheTruncationDoesNotCount() {
        Object before = new Object();
        CutBarrier barrier = cut(at(before, 100));
        Seen recordedLate = at(new Object(), 100);
        assertThat(awaited(barrier, List.of(recordedLate))).containsExactly(FOLLOWER);
        assertThat(awaited(barrier, List.of(recordedLate))).containsExactly(FOLLOWER);
        assertThat(awaited(barrier, List.of(at(new Object(), 100)))).isEmpty();
    }

    @Test
    void anUnchangedStateObjectDoesNotPassEvenIfItsOffsetMatches() {
        Object before = new Object();
        CutBarrier barrier = cut(at(before, 100));
        for (int i = 0; i < 5; i++) {
            assertThat(awaited(barrier, List.of(at(before, 100)))).containsExactly(FOLLOWER);
        }
    }

    @Test
    void aBarrierEndsWithItsLeaderEpoch() {
        CutBarrier barrier = cut(at(new Object(), 100));
        assertThat(barrier.isOver(9)).isFalse();
        assertThat(barrier.isOver(10)).isTrue();
    }

    @Test
    void anAbsentReplicaPassesOnlyByARecordThatItMustApplyBeforeItFetches() {
        List<Seen> absent = List.of(new Seen(3, new Object(), 150, false));
        KnownReplicas all = KnownReplicas.allOf(List.of(1, 3));
        CutBarrier repeated = new CutBarrier(Kind.UNCHANGED, 100, -1, true, 10, 9, absent);
        assertThat(repeated.lagging(all.distrusting(3, 10, 100), absent).all()).isEmpty();
        for (KnownReplicas known :
                List.of(all, all.distrusting(3, 9, 100), all.distrusting(3, 11, 100), all.distrusting(3, 10, 101))) {
            assertThat(repeated.lagging(known, absent).awaited())
                    .as("%s", known)
                    .containsExactly(3);
        }
        assertThat(new CutBarrier(Kind.STARTED, 100, -1, true, 10, 9, absent)
                        .lagging(all.distrusting(3, 10, 100), absent)
                        .awaited())
                .as("a restart keeps nothing")
                .containsExactly(3);
    }

    @Test
    void aReplicaOutOfSyncCountsUnlessAStopFollows() {
        Seen absent = new Seen(3, new Object(), 20, false);
        CutBarrier sameEpoch = new CutBarrier(Kind.CUT, 100, 7, true, 9, 9, List.of(absent));
        assertThat(awaited(sameEpoch, List.of(absent))).containsExactly(3);
        CutBarrier higherEpoch = new CutBarrier(Kind.CUT, 100, 7, false, 9, 9, List.of(absent));
        assertThat(awaited(higherEpoch, List.of(absent))).isEmpty();
        assertThat(higherEpoch.lagging(null, List.of(absent)).all())
                .as("lower epochs stay blocked")
                .containsExactly(3);
    }

    @Test
    void batchesAboveTheHighestTruncatedEpochNeedNotWait() {
        CutBarrier barrier = cut(at(new Object(), 100));
        assertThat(barrier.lets(8)).isTrue();
        assertThat(barrier.lets(7)).isFalse();
        assertThat(new CutBarrier(Kind.EMPTIED, 0, 7, true, 9, 9, List.of()).lets(8))
                .isFalse();
        assertThat(new CutBarrier(Kind.STARTED, 50, 7, true, 9, 9, List.of()).lets(8))
                .isFalse();
    }

    @Test
    void aRestartWaitsUntilFollowersReachItsStartOffset() {
        Object before = new Object();
        CutBarrier barrier = new CutBarrier(Kind.STARTED, 50, -1, true, 9, 9, List.of(at(before, 0)));
        assertThat(awaited(barrier, List.of(at(new Object(), 0)))).containsExactly(FOLLOWER);
        assertThat(awaited(barrier, List.of(at(new Object(), 50)))).isEmpty();
    }

    @Test
    void replicasThatLeaveAreNotWaitedForAndNewOnesAre() {
        Object before = new Object();
        CutBarrier barrier = cut(at(before, 150));
        Object first = new Object();
        assertThat(awaited(barrier, List.of(new Seen(4, first, -1, false)))).containsExactly(4);
        assertThat(awaited(barrier, List.of(new Seen(4, new Object(), 30, false))))
                .isEmpty();
        assertThat(awaited(barrier, List.of())).isEmpty();
    }
}
