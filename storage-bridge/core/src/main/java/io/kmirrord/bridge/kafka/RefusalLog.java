// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.bridge.kafka;

import io.kmirrord.bridge.server.LogText;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Rate-limits the logging of rejections to one line per topic and minute, with the count since the last line (hazards.md#log-flood: a
 * forgotten producer retries 50,000 times a second). Thread-safe.
 */
final class RefusalLog {
    static final long WINDOW_MS = 60_000;

    private final Map<String, Window> windows = new ConcurrentHashMap<>();

    /** Forgets the topics that no longer exist. */
    void retain(Predicate<String> exists) {
        windows.keySet().removeIf(exists.negate());
    }

    private static final class Window {
        private long endsMs = Long.MIN_VALUE;
        private long count;
    }

    /**
     * Counts a rejection.
     *
     * @param what the rejected operation, such as {@code produce}
     * @param clientId of the last client, null if not known
     * @param nowMs time on any monotonic clock
     * @return the line to log, or null
     */
    @Nullable
    String refused(String topic, String what, @Nullable String clientId, String reason, long nowMs) {
        Window window = windows.computeIfAbsent(topic, name -> new Window());
        long count;
        synchronized (window) {
            window.count++;
            if (nowMs < window.endsMs) {
                return null;
            }
            count = window.count;
            window.count = 0;
            window.endsMs = nowMs + WINDOW_MS;
        }
        return LogText.clean("rejected " + count + (count == 1 ? " write" : " writes") + " to topic '" + topic
                + "' since the last such line; most recent: " + what
                + (clientId == null ? "" : " of client '" + clientId + "'") + ": " + reason);
    }
}
