// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.threads;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests how pauses grow with the work between them. */
final class CpuShareTest {
    private static final Duration EVERY = Duration.ofSeconds(2);

    @ParameterizedTest
    @CsvSource({"0, 2000", "4, 2000", "5, 2000", "20, 8000", "99, 39600", "101, 40000", "60000, 40000"})
    void theWorkTakesAtMostOneFourHundredthUnlessThatDelaysItTooMuch(long usedMs, long pauseMs) {
        CpuShare share = new CpuShare();
        share.took(Duration.ofMillis(usedMs).toNanos());
        assertThat(share.pause(EVERY)).isEqualTo(EVERY);
        share.took(Duration.ofMillis(usedMs).toNanos());
        assertThat(share.pause(EVERY)).isEqualTo(Duration.ofMillis(pauseMs));
    }

    @Test
    void oneLongRunChangesNothing() {
        CpuShare share = new CpuShare();
        for (long usedMs : new long[] {1, 500, 1}) {
            share.took(Duration.ofMillis(usedMs).toNanos());
            assertThat(share.pause(EVERY)).isEqualTo(EVERY);
        }
    }
}
