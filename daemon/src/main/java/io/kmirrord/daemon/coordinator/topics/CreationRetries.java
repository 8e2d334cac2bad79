// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.topics;

import io.kmirrord.bridge.timers.LongTimers;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;

/** Topics that could not be created, with the time of the next attempt. Confined to one thread; time is an argument. */
final class CreationRetries {
    private static final long FIRST_MS = 15_000;
    private static final long MOST_MS = LongTimers.of(Duration.ofMinutes(10)).toMillis();
    private static final int MOST_DOUBLINGS = 10;

    private record Attempt(int number, String problem, long againMs) {}

    private final Map<String, Attempt> failed = new HashMap<>();

    /** Returns why topics could not be created, by name, until their creation succeeds. */
    Map<String, String> problems() {
        Map<String, String> problems = new HashMap<>();
        failed.forEach((topic, attempt) -> problems.put(topic, attempt.problem()));
        return problems;
    }

    boolean mayAsk(String topic, long nowMs) {
        Attempt last = failed.get(topic);
        return last == null || nowMs >= last.againMs();
    }

    /** Ends the retries of a topic that exists, or is no longer wanted. */
    void forget(String topic) {
        failed.remove(topic);
    }

    /** Postpones the next attempt, with an increasing backoff. */
    void failed(String topic, String problem, long nowMs) {
        Attempt last = failed.get(topic);
        int number = last == null ? 1 : last.number() + 1;
        long wait = Math.min(MOST_MS, FIRST_MS << Math.min(number - 1, MOST_DOUBLINGS));
        failed.put(topic, new Attempt(number, problem, nowMs + wait));
    }
}
