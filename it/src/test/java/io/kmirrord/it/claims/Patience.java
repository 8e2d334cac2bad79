// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.claims;

import io.kmirrord.testkit.process.Poll;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;

/** Waits for conditions that are expensive to evaluate, because they run a command or read whole topics. */
final class Patience {
    /**
     * A mirror is healthy with a replication lag of up to 60 s; the rest is for a loaded machine. A lower
     * {@code -Dclaims.patience.seconds} shortens the replay of a known failure.
     */
    static final Duration CLAIM = Duration.ofSeconds(Long.getLong("claims.patience.seconds", 90));

    /** For the daemons to recover from the faults of a round. */
    static final Duration RECOVERY = Duration.ofMinutes(3);

    private static final Duration INTERVAL = Duration.ofSeconds(1);

    private Patience() {}

    /** As {@link Poll#until}, but leaves the CPUs to the clusters between two evaluations. */
    static boolean until(Duration timeout, BooleanSupplier condition) {
        AtomicLong dueNanos = new AtomicLong(System.nanoTime());
        return Poll.until(timeout, () -> {
            if (System.nanoTime() - dueNanos.get() < 0) {
                return false;
            }
            boolean holds = condition.getAsBoolean();
            dueNanos.set(System.nanoTime() + INTERVAL.toNanos());
            return holds;
        });
    }
}
