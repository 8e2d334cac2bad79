// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.statemachine;

import java.util.ArrayList;
import java.util.List;

/**
 * Offsets that failovers have left unused (decision 0016). Unlike {@link Gaps}, they never held records, so no figure counts them.
 * Immutable.
 *
 * @param source those in the source's log, in order, as far as its state topic reports them
 * @param own the distance between the first and the last mark of this generation's stop; 0 if it left no gap
 */
public record OffsetGaps(List<Range> source, long own) {
    public static final OffsetGaps NONE = new OffsetGaps(List.of(), 0);

    public static final String SETTING = "failover.offset.gap";

    /** Distinguishes a gap from the marks of repeated attempts. */
    public static final long MIN = 1_000;
    /** A gap must fit into one segment, whose index has 31 bits for an offset. */
    public static final long MAX = 2_000_000_000;

    /** The size that a failover uses if the topic's rate is unknown. */
    public static final long UNKNOWN_RATE = 1_000_000_000;

    /** The size in the desired state of a planned move. It loses no record, so it needs no gap, and omits the mark (decision 0015). */
    public static final long LOSSLESS = -1;

    /** A state must stay small. */
    private static final int KEPT = 4;

    /** From the first mark of a stop to its last, exclusive, so that the marks count as one. */
    public record Range(long from, long to) {}

    public OffsetGaps {
        source = List.copyOf(source);
    }

    /**
     * Parses the size of a gap.
     *
     * @throws IllegalArgumentException with the value and the accepted range
     */
    public static long parse(String text) {
        long size = text.matches("[0-9]{1,10}") ? Long.parseLong(text) : -1;
        if (size != 0 && (size < MIN || size > MAX)) {
            throw new IllegalArgumentException(
                    "'" + text + "'; accepted: 0 (no gap), or " + MIN + " to " + MAX + " offsets");
        }
        return size;
    }

    /** Returns an offset of the source as it would be without the gaps, so that differences count used offsets. -1 stays -1. */
    public long without(long offset) {
        long used = offset;
        for (Range gap : source) {
            used -= Math.max(0, Math.min(gap.to(), offset) - gap.from());
        }
        return used;
    }

    public static OffsetGaps of(PartitionState state) {
        return state instanceof PartitionState.Led led ? led.core().memory().offsetGaps() : NONE;
    }

    OffsetGaps withOwn(long size) {
        return new OffsetGaps(source, size);
    }

    /** Returns the gaps that a mirror finds in this partition after its stop. */
    public OffsetGaps afterStop(long lmo, long mark) {
        List<Range> all = new ArrayList<>(source);
        all.removeIf(gap -> gap.to() >= lmo);
        if (own > 0 && mark >= own) {
            all.add(new Range(mark - own, mark));
        }
        return new OffsetGaps(all.subList(Math.max(0, all.size() - KEPT), all.size()), 0);
    }
}
