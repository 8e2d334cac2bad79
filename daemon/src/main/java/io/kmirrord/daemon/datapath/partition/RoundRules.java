// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.datapath.partition;

import io.kmirrord.model.settings.MirrorSettings;
import io.kmirrord.model.settings.StreamsTopics;
import io.kmirrord.model.view.DaemonRequest;
import io.kmirrord.model.view.Editions;
import io.kmirrord.model.view.RecordValue;
import java.time.Duration;
import java.util.List;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/** Decides when a mirror's rounds are suspended or shortened for applications that cannot wait for them. Pure. */
final class RoundRules {
    /** Covers the time from one check of a planned move to the next, in which a switchover closes the source. */
    static final Duration PLANNED_MOVE = Duration.ofMinutes(1);

    private static final int ROUNDS_PER_RPO_LIMIT = 10;

    private RoundRules() {}

    /** Returns the mirror's interval, in milliseconds. All its topics share their requests, so the lowest RPO limit bounds it. */
    static long intervalMs(
            RecordValue.Mirror definition,
            MirrorSettings settings,
            List<String> runningTopics,
            LongStream rpoLimitsMs) {
        // Kafka Streams can purge a record milliseconds after it was written, so a wait would leave a gap.
        if (runningTopics.stream().anyMatch(StreamsTopics::isPurged)) {
            return 0;
        }
        return rpoLimitsMs
                .map(ms -> Math.max(0, ms) / ROUNDS_PER_RPO_LIMIT)
                .reduce(Editions.fetchIntervalMs(definition, settings), Math::min);
    }

    /** Returns whether a record shows that a planned move waits for the source's last records, or soon will. */
    static boolean announcesMove(@Nullable RecordValue value) {
        return value instanceof DaemonRequest.SwitchoverCheck || value instanceof DaemonRequest.PromotionCheck;
    }
}
