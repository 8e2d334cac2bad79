// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.report;

import io.kmirrord.statemachine.assessment.SourceEnd;
import io.kmirrord.statetopic.ProgressHistory;
import java.util.List;
import java.util.function.ToDoubleFunction;
import org.jspecify.annotations.Nullable;

/**
 * Throughput of partitions in the last few minutes, in records per second. Immutable.
 *
 * @param written on the source; negative if unknown
 * @param copied to the destination; negative if unknown
 * @param grew whether any write to the source was seen, however low the rate
 */
record Rates(double written, double copied, boolean grew) {

    static Rates of(@Nullable ProgressHistory history, SourceEnd source) {
        if (history == null) {
            return new Rates(ProgressHistory.UNKNOWN, ProgressHistory.UNKNOWN, false);
        }
        long reportedEnd = history.newest().sourceEnd();
        boolean grew = history.recentlyWritten() || (reportedEnd >= 0 && source.offset() > reportedEnd);
        double written = history.writtenPerSecond();
        if (!source.isCurrent()
                || (source.offset() > reportedEnd
                        && (written <= 0 || !history.newest().confirmation().current()))) {
            // The reported end offset stands still because the daemon does not fetch, not because producers are idle.
            written = ProgressHistory.UNKNOWN;
        } else if (written < 0 && !grew) {
            written = 0;
        }
        return new Rates(written, history.copiedPerSecond(), grew);
    }

    static Rates sum(List<Rates> all) {
        return new Rates(
                sum(all, Rates::written), sum(all, Rates::copied), all.stream().anyMatch(Rates::grew));
    }

    /** Adds the known rates. The sum is 0 only if every rate is known. */
    private static double sum(List<Rates> all, ToDoubleFunction<Rates> rate) {
        double sum = all.stream().mapToDouble(rate).filter(one -> one > 0).sum();
        return sum == 0 && (all.isEmpty() || all.stream().mapToDouble(rate).anyMatch(one -> one < 0))
                ? ProgressHistory.UNKNOWN
                : sum;
    }
}
