// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.consistent.plan;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The offsets of a {@link Tail} that may hold records outside of transactions, at which an {@link Ordering} can end the log. Immutable.
 *
 * @param runs in order
 * @param laterMs the range of their timestamps beyond what the history describes
 * @param compactedLater whether offsets are missing beyond what the history describes
 */
public record PlainRecords(List<Run> runs, long laterMs, boolean compactedLater) {
    public static final PlainRecords NONE = new PlainRecords(List.of(), 0, false);

    /**
     * Consecutive offsets; {@code to} is exclusive.
     *
     * @param epoch their leader epoch, or -1 if they were not read; {@code epochBefore} likewise for the batch before them
     */
    public record Run(long from, long to, int epoch, int epochBefore) {}

    /** An end of the log, with the leader epoch of the batch before it. */
    record End(long offset, int epoch) {}

    /** Returns the highest end that keeps none of these offsets from a batch boundary on; empty if there are none. */
    Optional<End> endFor(long bound) {
        return runs.stream()
                .filter(run -> run.to() > bound)
                .findFirst()
                .map(run -> run.from() < bound ? new End(bound, run.epoch()) : new End(run.from(), run.epochBefore()));
    }

    /** Collects the offsets in log order. Not thread-safe. */
    public static final class Builder {
        private final List<Run> runs = new ArrayList<>();
        private long oldestMs = Long.MAX_VALUE;
        private long newestMs;
        private boolean compactedLater;

        public void add(Run run) {
            int last = runs.size() - 1;
            if (last >= 0 && runs.get(last).to() == run.from() && runs.get(last).epoch() == run.epoch()) {
                Run before = runs.get(last);
                runs.set(last, new Run(before.from(), run.to(), run.epoch(), before.epochBefore()));
            } else {
                runs.add(run);
            }
        }

        /**
         * Records a batch beyond the history.
         *
         * @param atMs its timestamp; negative if it has none
         * @param compacted whether offsets are missing in it or just before it
         */
        public void addLater(long atMs, boolean compacted) {
            compactedLater |= compacted;
            if (atMs >= 0) {
                oldestMs = Math.min(oldestMs, atMs);
                newestMs = Math.max(newestMs, atMs);
            }
        }

        public PlainRecords build() {
            return new PlainRecords(List.copyOf(runs), Math.max(0, newestMs - oldestMs), compactedLater);
        }
    }
}
