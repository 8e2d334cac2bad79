// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.datapath.limits;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class RetentionTest {
    private static final long HOUR = 3_600_000;
    private static final long NOW = 1_800_000_000_000L;
    private static final long GB = 1_000_000_000;

    private final Retention week = new Retention(168 * HOUR, -1);

    /** All records have the same timestamp, so that they expire together, and nothing but the allowance replicates them. */
    @ParameterizedTest
    @ValueSource(longs = {1, 24, 167})
    void theAllowanceAloneFinishesBeforeTheRecordsExpire(long hoursLeft) {
        long timestampMs = NOW - week.ms() + hoursLeft * HOUR;
        long lag = 1_000 * GB;
        long nowMs = NOW;

        for (; lag > 0 && nowMs < NOW + hoursLeft * HOUR; nowMs += 1_000) {
            lag -= Math.min(GB, week.neededBytesPerSecond(lag, timestampMs, nowMs));
        }

        assertThat(lag).isNotPositive();
    }

    @Test
    void recentRecordsNeedLittle() {
        assertThat(week.neededBytesPerSecond(100 * GB, NOW - HOUR, NOW)).isBetween(300_000L, 400_000L);
        assertThat(Retention.FOREVER.neededBytesPerSecond(100 * GB, 0, NOW)).isZero();
        assertThat(new Retention(Long.MAX_VALUE, -1).neededBytesPerSecond(100 * GB, NOW, NOW))
                .isZero();
    }

    @ParameterizedTest
    @ValueSource(longs = {NOW - 168 * HOUR + 60_000, NOW - 200 * HOUR, -1, Long.MIN_VALUE})
    void recordsThatCanExpireAtAnyMomentDoNotYield(long timestampMs) {
        assertThat(week.neededBytesPerSecond(GB, timestampMs, NOW)).isEqualTo(Long.MAX_VALUE);
    }

    @Test
    void aTimestampInTheFutureDoesNotProtectTheNextRecords() {
        assertThat(week.neededBytesPerSecond(GB, Long.MAX_VALUE, NOW))
                .isEqualTo(week.neededBytesPerSecond(GB, NOW, NOW));
    }

    @Test
    void aLagNearTheSizeLimitDoesNotYield() {
        Retention sized = new Retention(-1, 10 * GB);

        assertThat(sized.neededBytesPerSecond(6 * GB, NOW, NOW)).isEqualTo(Long.MAX_VALUE);
        assertThat(sized.neededBytesPerSecond(4 * GB, NOW, NOW)).isZero();
        assertThat(Retention.UNKNOWN.neededBytesPerSecond(1, NOW, NOW)).isEqualTo(Long.MAX_VALUE);
    }
}
