// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.replication;

import io.kmirrord.daemon.limits.FetchInterval;
import java.util.ArrayDeque;
import java.util.Deque;

/**
 * Tracks how often a lane receives records. A request that the source holds costs it more than two that it completes immediately, so
 * holding pays only when most rounds would be empty. Not thread-safe.
 */
final class Arrivals {
    private static final int RESPONSES = 4;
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
