// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.datapath.partition;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

final class DelayedLogStartTest {
    private static final long WINDOW = 60_000;
    private static final long TICK = 5_000;
    private static final long HOUR = 3_600_000;

    private final DelayedLogStart delayed = new DelayedLogStart();

    /** The source's log start offset equals the time of its response. */
    @Test
    void aMovingLogStartIsFollowedOneWindowLater() {
        for (long now = 0; now < 3 * HOUR; now += TICK) {
            long due = delayed.next(now, now, HOUR);
            if (now < HOUR) {
                assertThat(due).isEqualTo(-1);
            } else {
                assertThat(now - due).isBetween(HOUR, HOUR + HOUR / 16);
            }
        }
    }

    @Test
    void timeOnlyAdvancesWithResponsesAndAnOutageDoesNotUseUpTheWindow() {
        for (int call = 0; call < 1_000; call++) {
            assertThat(delayed.next(100, 0, WINDOW)).isEqualTo(-1);
        }
        for (long now = HOUR; now < HOUR + WINDOW - 10_000; now += TICK) {
            assertThat(delayed.next(100, now, WINDOW)).isEqualTo(-1);
        }
        assertThat(delayed.next(100, HOUR + WINDOW - 10_000, WINDOW)).isEqualTo(100);
    }

    @Test
    void anOffsetThatTheSourceWithdrewWaitsAgain() {
        delayed.next(100, 0, TICK);
        assertThat(delayed.next(200, TICK, TICK)).isEqualTo(100);
        assertThat(delayed.next(50, 2 * TICK, TICK)).isEqualTo(50);
        assertThat(delayed.next(200, 3 * TICK, TICK)).isEqualTo(50);
        assertThat(delayed.next(200, 4 * TICK, TICK)).isEqualTo(200);
    }

    @Test
    void nothingIsDueBeforeTheFirstResponseOrWhenTheClockGoesBack() {
        assertThat(delayed.next(-1, -1, TICK)).isEqualTo(-1);
        assertThat(delayed.next(100, HOUR, TICK)).isEqualTo(-1);
        assertThat(delayed.next(100, 0, TICK)).isEqualTo(-1);
        assertThat(delayed.next(100, TICK, TICK)).isEqualTo(100);
    }
}
