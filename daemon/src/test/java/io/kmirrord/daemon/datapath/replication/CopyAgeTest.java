// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.datapath.replication;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

final class CopyAgeTest {
    private static final long QUIET_MS = 3_500;

    private final CopyAge age = new CopyAge(-1);

    @Test
    void aCaughtUpPartitionAgesFromTheSourcesLastResponse() {
        assertThat(age.lagMs(1_000, QUIET_MS)).isEqualTo(-1);
        age.answered(50, 50, 1_000);
        assertThat(age.lagMs(1_500, QUIET_MS)).as("the source responds").isZero();
        assertThat(age.lagMs(96_000, QUIET_MS))
                .as("95 s after the source's last response")
                .isEqualTo(95_000);
        age.answered(50, 50, 100_000);
        assertThat(age.lagMs(100_000, QUIET_MS)).isZero();
    }

    @Test
    void aBusyPartitionIsAsOldAsTheNewestEndOffsetThatItReached() {
        age.answered(0, 0, 0);
        for (int second = 1; second <= 300; second++) {
            // The partition is never fully caught up: each response reports as many new records as were appended.
            age.answered(1_000L * second, 1_000L * (second - 1), 1_000L * second);
            assertThat(age.lagMs(1_000L * second, QUIET_MS)).isEqualTo(1_000);
        }
    }

    @Test
    void aLongLagIsMeasuredWithinAFewPercent() {
        age.answered(0, 0, 0);
        for (int second = 1; second <= 100_000; second++) {
            age.answered(second, 0, 1_000L * second);
        }
        assertThat(age.lagMs(100_000_000, QUIET_MS)).isEqualTo(100_000_000);
        age.reached(50_000);
        assertThat(age.lagMs(100_000_000, QUIET_MS)).isBetween(50_000_000L, 55_000_000L);
        age.reached(100_000);
        assertThat(age.lagMs(100_000_000, QUIET_MS)).isBetween(0L, 5_000_000L);
    }

    @Test
    void aPartitionInterruptedDuringItsFirstCatchUpWasNeverCaughtUp() {
        age.answered(1_000, 10, 1_000);
        age.reached(900);
        assertThat(age.lagMs(60_000, QUIET_MS)).isEqualTo(-1);
    }
}
