// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.base.report;

import io.kmirrord.model.assessment.SourceEnd;
import io.kmirrord.statetopic.Activity;
import io.kmirrord.statetopic.PartitionProgress;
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
public record Rates(double written, double copied, boolean grew) {
    private static final double UNKNOWN = -1;

    static Rates of(@Nullable PartitionProgress report, SourceEnd source) {
        if (report == null) {
            return new Rates(UNKNOWN, UNKNOWN, false);
        }
        Activity activity = report.activity();
        boolean ahead = source.offset() > report.sourceEnd();
        double written = activity.written();
        if (!source.isCurrent()
                || (ahead && (written <= 0 || !report.confirmation().current()))) {
            // The reported end offset does not advance because the daemon does not fetch, not because producers are
            // idle.
            written = UNKNOWN;
        }
        return new Rates(written, activity.copied(), activity.grew() || (report.sourceEnd() >= 0 && ahead));
    }

    public static Rates sum(List<Rates> all) {
        return new Rates(
                sum(all, Rates::written), sum(all, Rates::copied), all.stream().anyMatch(Rates::grew));
    }

    /** Adds the known rates. The sum is 0 only if every rate is known. */
    private static double sum(List<Rates> all, ToDoubleFunction<Rates> rate) {
        double sum = all.stream().mapToDouble(rate).filter(one -> one > 0).sum();
        return sum == 0 && (all.isEmpty() || all.stream().mapToDouble(rate).anyMatch(one -> one < 0)) ? UNKNOWN : sum;
    }
}
