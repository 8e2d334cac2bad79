// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.statemachine;

/**
 * Records that a copy misses because the source removed them before they were copied. Immutable.
 *
 * @param count of gaps, 0 or more
 * @param offsets in all of them
 * @param from where the last one begins, the end of the copy then; -1 if there is none
 * @param to first offset behind it, -1 if there is none
 */
public record Gaps(int count, long offsets, long from, long to) {
    public static final Gaps NONE = new Gaps(0, 0, -1, -1);

    /** Returns whether a gap that was found is the last one, found again: the copy has not moved since, nor has the source. */
    boolean holds(long begin, long end) {
        return isLast(begin) && end <= to;
    }

    /** A copy that began anew behind the last gap ends where that did, until something was copied. */
    private boolean isLast(long begin) {
        return count > 0 && (begin == from || begin == to);
    }

    /** Adds a gap, or lets the last one grow. */
    Gaps with(long begin, long end, OffsetGaps unused) {
        return isLast(begin)
                ? new Gaps(count, offsets + unused.without(end) - unused.without(to), from, end)
                : new Gaps(count + 1, offsets + unused.without(end) - unused.without(begin), begin, end);
    }

    /** Returns the position of a copy that ends at an offset. If a gap begins there, it is the end of the gap. */
    public long reached(long end) {
        return isLast(end) ? to : end;
    }
}
