// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.limits;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.it.fixture.Metrics;
import io.kmirrord.it.fixture.MirrorFixture;
import io.kmirrord.testkit.process.Poll;
import java.time.Duration;

/** The limit with which a destination's one daemon yields to producers. Stateless. */
final class CatchUpLimit {
    private static final String SERIES = "kmirrord_catch_up_limit_bytes_per_second";

    private CatchUpLimit() {}

    /** Waits until the daemon has such a limit, or has none. */
    static void await(MirrorFixture mirror, boolean inForce) {
        assertThat(Poll.until(Duration.ofMinutes(1), () -> isInForce(mirror) == inForce))
                .as("a catch-up limit is in force: %s", inForce)
                .isTrue();
    }

    private static boolean isInForce(MirrorFixture mirror) {
        return Metrics.sum(mirror.daemons().byNode().values(), SERIES) > 0;
    }
}
