// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.statemachine.decision;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.function.LongFunction;
import java.util.function.LongUnaryOperator;

/**
 * Estimates how many records a log has below each offset, because offset gaps and compaction leave offsets unused. It reads in the middle
 * of the longest unread range until no such range can hide much of the log. A log without unused offsets takes about 30 reads, whatever
 * its size, and each offset gap about 20 more. Not thread-safe.
 */
final class RecordCounts {
    private static final int MAX_READS = 256;

    /** No unread range may have more offsets than this fraction of all records. */
    private static final int PARTS = 16;

    /** A range of offsets, and the records per offset that it has or is assumed to have. */
    private record Span(long from, long to, double density) {}

    private final FollowedStart.Logs logs;
    private final LongUnaryOperator used;
    private final List<Span> read = new ArrayList<>();
    private final PriorityQueue<Span> unread =
            new PriorityQueue<>(Comparator.comparingLong(this::offsets).reversed());

    /** See {@link FollowedStart.Logs#counted}. */
    RecordCounts(FollowedStart.Logs logs, LongFunction<List<FollowedStart.Batch>> reader) {
        this.logs = logs;
        this.used = logs.used();
        long split = Math.max(logs.copyStart(), Math.min(logs.sourceStart(), logs.copyEnd()));
        sample(logs.copyStart(), split, reader);
        sample(split, logs.copyEnd(), reader);
        for (int reads = 2; reads < MAX_READS && !isPrecise(); reads++) {
            Span longest = unread.remove();
            long middle = longest.from() + (longest.to() - longest.from()) / 2;
            if (middle > longest.from()) {
                unread.add(new Span(longest.from(), middle, longest.density()));
            }
            sample(middle, longest.to(), reader);
        }
    }

    private boolean isPrecise() {
        Span longest = unread.peek();
        return longest == null || offsets(longest) <= Math.max(1, below(logs.copyEnd()) / PARTS);
    }

    private long offsets(Span span) {
        return used.applyAsLong(span.to()) - used.applyAsLong(span.from());
    }

    private void sample(long from, long to, LongFunction<List<FollowedStart.Batch>> reader) {
        if (from >= to) {
            return;
        }
        long next = from;
        long records = 0;
        long longestHole = 0;
        for (FollowedStart.Batch batch : reader.apply(from)) {
            longestHole = Math.max(longestHole, batch.baseOffset() - next);
            double density = (double) batch.records() / (batch.nextOffset() - batch.baseOffset());
            long first = Math.max(from, batch.baseOffset());
            if (first < to) {
                read.add(new Span(first, Math.min(to, batch.nextOffset()), density));
            }
            records += Math.round(density * (batch.nextOffset() - first));
            next = batch.nextOffset();
        }
        if (next < to) {
            // The longest hole may be an offset gap, which says nothing about the records that follow it.
            unread.add(new Span(next, to, next == from ? 1 : (double) records / (next - from - longestHole)));
        }
    }

    /** Returns the records below an offset. Above the log end offset, each used offset counts as a record. */
    long below(long offset) {
        double records = Math.max(0, offsets(new Span(logs.copyEnd(), offset, 1)));
        for (Iterable<Span> spans : List.of(read, unread)) {
            for (Span span : spans) {
                if (span.from() < offset) {
                    records += span.density() * offsets(new Span(span.from(), Math.min(span.to(), offset), 1));
                }
            }
        }
        return Math.round(records);
    }
}
