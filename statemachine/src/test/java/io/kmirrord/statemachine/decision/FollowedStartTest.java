// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.statemachine.decision;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.function.LongUnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class FollowedStartTest {
    private static final long HOUR = 3_600_000;
    private static final long DAY = 24 * HOUR;
    private static final long NOW = 100 * DAY;

    private FollowedStart followed = FollowedStart.LEVEL;
    private long copyStart;
    private long copyEnd = 1000;
    private long settingSinceMs;
    private long delayMs = DAY;

    /** The source now starts at this offset, and ends where the mirror partition does. */
    private void check(long sourceStart, long nowMs) {
        followed = followed.next(
                new FollowedStart.Logs(copyStart, copyEnd, sourceStart, copyEnd, LongUnaryOperator.identity()),
                settingSinceMs,
                delayMs,
                nowMs);
        copyStart = Math.max(copyStart, followed.mayStartAt());
    }

    private void heldSince(long sinceMs) {
        assertThat(followed.heldSinceMs()).isEqualTo(sinceMs);
        assertThat(followed.mayStartAt()).isNegative();
    }

    @ParameterizedTest
    @CsvSource({
        "0, 1000, 1000, 1000, true", // everything
        "0, 1000, 999, 1010, true", // nearly everything, of a topic that is written to
        "0, 1000, 501, 1000, true",
        "0, 1000, 500, 1000, false",
        "0, 1000, 10, 1000, false", // a few records
        "0, 1000, 900, 5000, false", // a lagging partition: it will hold more than it does now
        "0, 1000, 3000, 5000, false", // an outage longer than retention: the source holds as much as ever
        "0, 1000, 3000, 3010, true", // a gap, and nothing left
        "400, 1000, 300, 1000, false", // the mirror partition starts later
        "5, 5, 9, 9, false" // an empty mirror partition
    })
    void logsShrinkIfTheSourceRetainsLessThanHalf(
            long ownStart, long ownEnd, long sourceStart, long sourceEnd, boolean shrink) {
        assertThat(new FollowedStart.Logs(ownStart, ownEnd, sourceStart, sourceEnd, LongUnaryOperator.identity())
                        .shrink())
                .isEqualTo(shrink);
    }

    @Test
    void smallDeletionsAreFollowedImmediately() {
        check(10, NOW);
        assertThat(followed.mayStartAt()).isEqualTo(10);
        assertThat(followed.heldSinceMs()).isZero();
    }

    @Test
    void aLargeDeletionWaitsForTheDelay() {
        check(900, NOW);
        heldSince(NOW);
        check(900, NOW + DAY - 1);
        heldSince(NOW);
        check(900, NOW + DAY);
        assertThat(followed.mayStartAt()).isEqualTo(900);
    }

    @Test
    void aSecondLargeDeletionIsDelayedAgainEvenIfTheTopicHasGrown() {
        check(600, NOW);
        copyEnd = 1400;
        check(1400, NOW + 23 * HOUR);
        copyEnd = 2300;
        check(1400, NOW + DAY);
        assertThat(followed.mayStartAt()).isEqualTo(600);
        check(1400, NOW + DAY + 1);
        heldSince(NOW + DAY + 1);
        check(1400, NOW + 2 * DAY + 1);
        assertThat(followed.mayStartAt()).isEqualTo(1400);
    }

    /** Records written on the source since then do not make the deletion count as small. */
    @Test
    void aSecondLargeDeletionDuringAnOutageIsDelayedAgain() {
        check(1000, NOW);
        copyEnd = 2000;
        check(1000, NOW + 10 * HOUR);
        followed = followed.next(
                new FollowedStart.Logs(0, copyEnd, 2000, 4000, LongUnaryOperator.identity()), 0, DAY, NOW + 30 * HOUR);
        assertThat(followed.mayStartAt()).isEqualTo(1000);
    }

    @Test
    void smallDeletionsDuringTheDelayAreDueAtItsEnd() {
        check(900, NOW);
        for (int hour = 1; hour < 24; hour++) {
            copyEnd += 10;
            check(900 + 10 * hour, NOW + hour * HOUR);
            heldSince(NOW);
        }
        check(1130, NOW + DAY);
        assertThat(followed.mayStartAt()).isEqualTo(1130);
    }

    /** The next leader does not know in which steps the source deleted the records. */
    @Test
    void theNextLeaderFollowsOnlyTheDeletionsThatWereRecordedAsDelayed() {
        followed = FollowedStart.recorded(NOW, 900);
        check(910, NOW + DAY);
        assertThat(followed.mayStartAt()).isEqualTo(900);
        check(910, NOW + DAY);
        heldSince(NOW + DAY);
        followed = FollowedStart.recorded(NOW, 0);
        check(950, NOW + DAY);
        assertThat(followed.mayStartAt()).as("by an earlier release").isEqualTo(950);
    }

    /** Retention of 4 days in place of 7 deletes less than half, but is equally a mistake. */
    @Test
    void aPendingRetentionConfigDelaysItsDeletions() {
        settingSinceMs = NOW - 1;
        check(10, NOW);
        heldSince(NOW);
        settingSinceMs = 0;
        check(10, NOW + 5);
        heldSince(NOW); // The config was reverted, but the records that it deleted are still missing on the source.

        followed = FollowedStart.LEVEL;
        settingSinceMs = NOW - DAY;
        check(10, NOW);
        assertThat(followed.mayStartAt()).as("it is due").isEqualTo(10);
    }

    @Test
    void theMirrorsSettingsDecide() {
        check(900, NOW);
        delayMs = Long.MAX_VALUE; // on.source.shrink=keep
        copyStart = 950; // by retention on the destination
        check(990, NOW + 9 * DAY);
        heldSince(NOW);
        delayMs = 0; // apply
        check(990, NOW + 9 * DAY);
        assertThat(followed.mayStartAt()).isEqualTo(990);
        assertThat(followed.heldSinceMs()).isZero();
    }
}
