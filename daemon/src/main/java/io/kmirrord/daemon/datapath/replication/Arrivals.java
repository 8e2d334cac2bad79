// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.datapath.replication;

import io.kmirrord.daemon.datapath.limits.FetchInterval;
import java.util.ArrayDeque;
import java.util.Deque;

/**
 * Tracks how often a lane receives records. A request that the source holds costs it about as much as two that it completes immediately,
 * and each request costs the daemon too. Empty responses therefore pay only if well over half of the rounds have records. Not thread-safe.
 */
final class Arrivals {
    private static final int RESPONSES = 7;
    private static final int ROUNDS = 10;

    private final Deque<Long> timesMs = new ArrayDeque<>();

    void add(FetchInterval interval) {
        if (timesMs.size() == RESPONSES) {
            timesMs.removeFirst();
        }
        timesMs.addLast(interval.nowMs());
    }

    /** Returns false if rounds are disabled. */
    boolean areFrequent(FetchInterval interval) {
        return timesMs.size() == RESPONSES
                && Math.abs(interval.nowMs() - timesMs.getFirst()) < ROUNDS * interval.millis();
    }
}
