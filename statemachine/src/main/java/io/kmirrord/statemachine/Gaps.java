// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.statemachine;

import org.jspecify.annotations.Nullable;

/**
 * Records that a mirror partition lacks because the source deleted them before they were replicated. Immutable.
 *
 * @param count of gaps, 0 or more
 * @param offsets in all of them
 * @param from start of the last gap, which was the log end offset at that time; -1 if there is none
 * @param to first offset after the last gap, -1 if there is none
 * @param trailing of the source's log, which is not counted as a loss; null if there is none, and then not stored
 */
public record Gaps(
        int count,
        long offsets,
        long from,
        long to,
        @Nullable TrailingGap trailing) {
    public static final Gaps NONE = new Gaps(0, 0, -1, -1);

    /** Creates the gaps of a source whose log ends with a batch. */
    public Gaps(int count, long offsets, long from, long to) {
        this(count, offsets, from, to, null);
    }

    /** Returns whether a detected gap is the last recorded one, because neither the mirror partition nor the source has advanced since. */
    boolean holds(long begin, long end) {
        return isLast(begin) && end <= to;
    }

    /** A log that restarted after the last gap ends at the end of that gap until records are replicated. */
    private boolean isLast(long begin) {
        return count > 0 && (begin == from || begin == to);
    }

    /** Adds a gap, or extends the last one. */
    Gaps with(long begin, long end, OffsetGaps unused) {
        return isLast(begin)
                ? new Gaps(count, offsets + unused.without(end) - unused.without(to), from, end)
                : new Gaps(count + 1, offsets + unused.without(end) - unused.without(begin), begin, end);
    }

    Gaps withTrailing(@Nullable TrailingGap gap) {
        return new Gaps(count, offsets, from, to, gap);
    }

    /** Returns the position of a mirror partition that ends at an offset. If a gap starts at that offset, returns the end of the gap. */
    public long reached(long end) {
        long position = afterDeleted(end);
        return trailing != null && trailing.from() == position ? trailing.to() : position;
    }

    /** As {@link #reached}, but only passes records that the source deleted. */
    long afterDeleted(long end) {
        return isLast(end) ? to : end;
    }

    /** Returns the end of the batches of a source log with this high watermark. */
    public long batchesEnd(long highWatermark) {
        return trailing != null && trailing.to() == highWatermark ? trailing.from() : highWatermark;
    }
}
