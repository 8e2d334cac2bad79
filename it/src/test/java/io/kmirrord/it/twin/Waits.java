// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.twin;

import java.time.Duration;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;

/** The one time limit of a history. It only ends a failed test, so it is generous. */
final class Waits {
    static final Duration LIMIT = Duration.ofMinutes(3);
    static final int LIMIT_MS = (int) LIMIT.toMillis();

    private Waits() {}

    /** Polls on the calling thread, which owns the clients. */
    static ConditionFactory await(String event) {
        return Awaitility.await(event)
                .atMost(LIMIT)
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofMillis(200))
                .pollInSameThread();
    }
}
