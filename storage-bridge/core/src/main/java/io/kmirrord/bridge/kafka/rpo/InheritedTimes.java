// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.bridge.kafka.rpo;

import io.kmirrord.bridge.rpo.ConfirmedTimes;
import io.kmirrord.bridge.rpo.ConfirmedTimes.Stamp;
import java.util.HashMap;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.LongSupplier;
import org.apache.kafka.common.Uuid;

/**
 * Converts the stored confirmed times to this broker's monotonic clock. Thread-safe; one thread loads.
 *
 * <p>A stamp has the earlier of two wall clocks, the writer's and the controller's. It ages by the later of the reader's and the controller's,
 * and at least by the monotonic clock since it was loaded. Only a broker that loads it late, as after a restart, relies on a wall clock.
 */
final class InheritedTimes {
    /** The limit divided by this is deducted for the error of the clocks. */
    private static final int MARGIN_DIVISOR = 10;

    /** @param loadedMs the monotonic time of each stamp when it was first seen; empty if it was in the future */
    private record Loaded(ConfirmedTimes times, Map<Stamp, OptionalLong> loadedMs) {}

    private final LongSupplier clockMs;
    private final LongSupplier wallMs;
    private volatile Map<Uuid, Loaded> topics = Map.of();
    private volatile long controllerMs;

    InheritedTimes(LongSupplier clockMs, LongSupplier wallMs) {
        this.clockMs = clockMs;
        this.wallMs = wallMs;
    }

    void controllerAt(long timestampMs) {
        controllerMs = timestampMs;
    }

    long earliestWallMs() {
        return Math.max(0, Math.min(wallMs.getAsLong(), controllerMs));
    }

    void load(Map<String, String> configs, Set<Uuid> limited) {
        Map<Uuid, Loaded> next = new HashMap<>();
        for (Uuid topicId : limited) {
            ConfirmedTimes times = ConfirmedTimes.stored(configs.get(ConfirmedTimes.CONFIG_PREFIX + topicId));
            Loaded before = topics.get(topicId);
            Map<Stamp, OptionalLong> known = before == null ? Map.of() : before.loadedMs();
            Map<Stamp, OptionalLong> loadedMs = new HashMap<>();
            times.entries()
                    .forEach(entry ->
                            loadedMs.put(entry.stamp(), known.getOrDefault(entry.stamp(), monotonic(entry.stamp()))));
            next.put(topicId, new Loaded(times, loadedMs));
        }
        topics = next;
    }

    boolean has(Uuid topicId, int partition) {
        Loaded topic = topics.get(topicId);
        return topic != null && topic.times().of(partition).isPresent();
    }

    /** Returns a monotonic time before which the destination has every record of a partition; empty if none can be trusted. */
    OptionalLong of(Uuid topicId, int partition, long maxMs) {
        Loaded topic = topics.get(topicId);
        Stamp stamp = topic == null ? null : topic.times().of(partition).orElse(null);
        if (topic == null || stamp == null) {
            return OptionalLong.empty();
        }
        OptionalLong then = topic.loadedMs().getOrDefault(stamp, OptionalLong.empty());
        OptionalLong now = monotonic(stamp);
        return then.isEmpty() || now.isEmpty()
                ? OptionalLong.empty()
                : OptionalLong.of(Math.min(then.getAsLong(), now.getAsLong()) - maxMs / MARGIN_DIVISOR);
    }

    private OptionalLong monotonic(Stamp stamp) {
        long nowMs = clockMs.getAsLong();
        long elapsedMs = Math.max(wallMs.getAsLong(), controllerMs) - stamp.wallMs();
        return elapsedMs < 0 ? OptionalLong.empty() : OptionalLong.of(nowMs - elapsedMs - stamp.ageMs());
    }
}
