// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.node.monitoring.report;

import io.kmirrord.model.assessment.Quantity;
import io.kmirrord.statemachine.StateName;
import java.time.Duration;
import java.util.Locale;
import java.util.Map;

/** Formats the periodic status line of the daemon's log. Pure. */
final class SummaryLine {
    private static final double BYTES_PER_MB = 1_000_000;

    private SummaryLine() {}

    /**
     * For example {@code 12 partitions led here: 11 MIRRORING, 1 FAILED; 104.2 MB/s; at least 51023 offsets behind}.
     *
     * @param states the number of partitions in each state
     * @param appendedBytes since the previous line
     * @param elapsed since the previous line, above 0
     */
    static String of(Map<StateName, Integer> states, Quantity lag, long appendedBytes, Duration elapsed) {
        int partitions = 0;
        StringBuilder text = new StringBuilder();
        for (StateName state : StateName.values()) {
            int count = states.getOrDefault(state, 0);
            if (count > 0) {
                partitions += count;
                text.append(text.isEmpty() ? ": " : ", ")
                        .append(count)
                        .append(' ')
                        .append(state);
            }
        }
        double rate = appendedBytes / BYTES_PER_MB / (elapsed.toNanos() / 1e9);
        return String.format(
                Locale.ROOT, "%d partitions led here%s; %.1f MB/s; %s", partitions, text, rate, behind(lag));
    }

    private static String behind(Quantity lag) {
        if (lag instanceof Quantity.AtLeast && lag.lowerBound() == 0) {
            return "no known replication lag";
        }
        return lag instanceof Quantity.Unknown
                ? "replication lag unknown"
                : (lag instanceof Quantity.AtLeast ? "at least " : "") + lag.lowerBound()
                        + " offsets behind the source";
    }
}
