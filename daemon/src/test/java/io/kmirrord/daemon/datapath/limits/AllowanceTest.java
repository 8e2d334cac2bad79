// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.datapath.limits;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

final class AllowanceTest {
    private static final long SECOND = 1_000_000_000;
    /** The monotonic clock may be negative. */
    private static final long START = -100 * SECOND;

    private final Allowance allowance = new Allowance();

    private void sourceAt(int second, long offset, boolean farBehind) {
        allowance.sourceAt(offset, 10, farBehind, START + second * SECOND);
    }

    @Test
    void theRateIsAveragedFromTheLastTimeThatThePartitionWasCaughtUp() {
        for (int second = 0; second <= 1_000; second++) {
            sourceAt(second, 5_000, false);
        }
        sourceAt(1_099, 15_000, true);
        assertThat(allowance.bytesPerSecond()).isEqualTo(2 * 10 * 10_000 / 100);
    }

    @Test
    void aTruncatedSourceIsMeasuredFromItsNewEnd() {
        sourceAt(0, 5_000, true);
        sourceAt(10, 1_000, true);
        assertThat(allowance.bytesPerSecond()).isZero();
        sourceAt(20, 2_000, true);
        assertThat(allowance.bytesPerSecond()).isEqualTo(2_000);
    }

    @Test
    void anOffsetGapCountsOnlyUntilThePartitionHasCaughtUp() {
        long gap = 2_000_000_000;
        sourceAt(0, 1_000, true);
        sourceAt(10, gap, true);
        assertThat(allowance.pay(1 << 20, START + 10 * SECOND)).isTrue();

        sourceAt(11, gap + 100, false);
        sourceAt(12, gap + 200, false);
        assertThat(allowance.bytesPerSecond()).isEqualTo(2 * 10 * 100);
    }

    @Test
    void aFetchIsPaidOnlyFromSavingsAndUnusedBytesAreRefunded() {
        sourceAt(0, 0, true);
        sourceAt(1, 50, true);
        assertThat(allowance.pay(10_000, START + 9 * SECOND)).isFalse();
        assertThat(allowance.correct(-10_000)).isFalse();
        assertThat(allowance.pay(10_000, START + 10 * SECOND)).isTrue();
        assertThat(allowance.correct(-10_000)).isTrue();
        assertThat(allowance.pay(10_000, START + 10 * SECOND)).isTrue();
        assertThat(allowance.pay(1, START + 10 * SECOND)).isFalse();
    }

    @Test
    void anRpoLimitPaysForEveryFetchUntilItIsReleased() {
        sourceAt(0, 0, true);
        allowance.unlimited(true);
        assertThat(allowance.pay(1 << 20, START)).isTrue();
        allowance.unlimited(false);
        assertThat(allowance.pay(1 << 20, START)).isFalse();
    }
}
