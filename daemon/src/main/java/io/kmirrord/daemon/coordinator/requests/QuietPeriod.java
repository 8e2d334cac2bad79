// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.requests;

import io.kmirrord.model.survey.SourceSurvey;
import java.time.Duration;
import java.util.Collections;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/** Measures how long the source's end offsets have been unchanged. Confined to one thread; time is an argument. */
final class QuietPeriod {
    private final long periodNs;
    private @Nullable Map<TopicPartition, Long> ends;
    private long sinceNs;
    private boolean elapsed;

    QuietPeriod(Duration period) {
        this.periodNs = period.toNanos();
    }

    /**
     * Records a reading. Only the time between two readings counts, because a write can fall anywhere within a reading.
     *
     * @param now end offsets
     * @param beganNs before the offsets were requested, on a monotonic clock
     * @param endedNs after they arrived
     * @return the partitions that were written to since the last reading
     */
    Set<TopicPartition> take(Map<TopicPartition, Long> now, long beganNs, long endedNs) {
        Map<TopicPartition, Long> before = ends;
        ends = now;
        if (now.equals(before)) {
            elapsed = beganNs - sinceNs >= periodNs;
            return Set.of();
        }
        sinceNs = endedNs;
        elapsed = false;
        Set<TopicPartition> written = new HashSet<>();
        if (before != null) {
            before.forEach((partition, end) -> {
                if (end != SourceSurvey.UNKNOWN && now.getOrDefault(partition, end) > end) {
                    written.add(partition);
                }
            });
        }
        return Collections.unmodifiableSet(written);
    }

    /** Returns whether the last reading completed the period. */
    boolean elapsed() {
        return elapsed;
    }
}
