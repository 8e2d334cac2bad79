// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.statetopic;

import io.kmirrord.statemachine.OffsetGaps;
import java.util.ArrayDeque;
import java.util.Deque;
import org.jspecify.annotations.Nullable;

/** Measures the {@link Activity} of one partition from its successive reports, in constant memory. Not thread-safe. */
public final class ActivityMeter {
    private static final long SAMPLE_EVERY_MS = 60_000;
    private static final long SHORTEST_MS = 1_000;
    private static final int SAMPLES = (int) (Activity.WINDOW_MS / SAMPLE_EVERY_MS) + 1;

    private record Sample(long atMs, int leaderEpoch, long sourceEnd, long localEnd, long bytes) {
        /** Counters and clocks are comparable only within one leadership and one run of the replication. */
        boolean continues(Sample previous) {
            return leaderEpoch == previous.leaderEpoch
                    && atMs >= previous.atMs
                    && sourceEnd >= previous.sourceEnd
                    && localEnd >= previous.localEnd
                    && bytes >= previous.bytes;
        }
    }

    private final Deque<Sample> window = new ArrayDeque<>(SAMPLES);
    private @Nullable Sample last;
    private long grewMs = Long.MIN_VALUE;
    private double recordBytes = -1;
    private double peak = -1;

    /** Returns the activity up to this report. */
    public Activity add(PartitionProgress report) {
        return add(report, OffsetGaps.NONE);
    }

    /** The same for a log with unused offsets, which do not count as records. */
    public Activity add(PartitionProgress report, OffsetGaps unused) {
        Sample now = new Sample(
                report.atMs(),
                report.leaderEpoch(),
                unused.without(report.sourceEnd()),
                unused.without(report.localEnd()),
                report.bytesAppended());
        long sinceMs = now.atMs() - Activity.WINDOW_MS;
        if (now.sourceEnd() < 0 || now.localEnd() < 0) {
            window.clear();
            return new Activity(-1, -1, -1, grewMs >= sinceMs, peak);
        }
        if (last != null && now.sourceEnd() > last.sourceEnd()) {
            grewMs = now.atMs();
        }
        if (last == null || !now.continues(last)) {
            window.clear();
            recordBytes = -1;
        }
        last = now;
        if (window.isEmpty() || now.atMs() - window.getLast().atMs() >= SAMPLE_EVERY_MS) {
            window.addLast(now);
        }
        measureSize(window.getFirst(), now);
        while (window.getFirst().atMs() < sinceMs) {
            window.removeFirst();
        }
        Sample first = window.getFirst();
        long millis = now.atMs() - first.atMs();
        double written = perSecond(now.sourceEnd() - first.sourceEnd(), millis);
        // An end offset that the source does not confirm stands still, whatever producers write.
        if (millis >= SAMPLE_EVERY_MS && report.confirmation().current()) {
            peak = Math.max(peak, written);
        }
        return new Activity(
                written, perSecond(now.localEnd() - first.localEnd(), millis), recordBytes, grewMs >= sinceMs, peak);
    }

    /** Keeps the last size while nothing is replicated, which is when the lag in bytes matters. */
    private void measureSize(Sample first, Sample now) {
        long records = now.localEnd() - first.localEnd();
        long bytes = now.bytes() - first.bytes();
        if (records > 0 && bytes > 0) {
            recordBytes = rounded((double) bytes / records);
        }
    }

    private static double perSecond(long records, long millis) {
        return millis < SHORTEST_MS ? -1 : rounded(records * 1_000.0 / millis);
    }

    /** More digits would only lengthen the reports. One record in the window still counts. */
    private static double rounded(double value) {
        return Math.round(value * 1_000) / 1_000.0;
    }
}
