// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.statemachine.decision;

/**
 * Searches two logs for their last common batch (hazards.md#restored-source). The caller compares the first batches at or above
 * {@link #offset} and passes the outcome on, until the search {@link #isDone}. Logs that agree need one comparison. Otherwise the
 * search moves down in growing steps, so that it stays in recent segments, and then bisects. It relies on logs that have
 * diverged never agreeing again. Immutable.
 *
 * @param low first offset of the range that is still searched
 * @param high end of that range, exclusive
 * @param probe offset at which the current probe began; nothing from there to {@code offset} could be compared
 * @param offset to compare next
 * @param stride distance of the next probe from {@code high}, unless the middle of the range is closer
 * @param skips of the current probe
 * @param commonEnd offset after the highest batch that was equal; -1 if none was
 * @param differs whether any batch was different
 */
public record BatchSearch(
        long low, long high, long probe, long offset, long stride, int skips, long commonEnd, boolean differs) {
    /** Compaction can leave long ranges without a comparable batch. A probe abandons such a range, which can only lower the result. */
    private static final int MOST_SKIPS = 8;

    private static final int GROWTH = 4;

    /** Returns a search of the offsets from {@code start} to {@code end}, exclusive. */
    public static BatchSearch of(long start, long end) {
        return next(start, end, 1, -1, false);
    }

    private static BatchSearch next(long low, long high, long stride, long commonEnd, boolean differs) {
        long probe = Math.max(high - stride, low + (high - low) / 2);
        long grown = Math.min(stride, Long.MAX_VALUE / GROWTH) * GROWTH;
        return new BatchSearch(low, high, probe, probe, grown, 0, commonEnd, differs);
    }

    public boolean isDone() {
        return low >= high;
    }

    /** Both logs have the same batch, which ends before {@code nextOffset}. */
    public BatchSearch equal(long nextOffset) {
        return next(nextOffset, high, stride, nextOffset, differs);
    }

    /** The local batch that starts at {@code baseOffset} is not the source's. */
    public BatchSearch different(long baseOffset) {
        return next(low, Math.min(probe, baseOffset), stride, commonEnd, true);
    }

    /** Nothing can be compared from {@link #offset} up to {@code nextOffset}, which is higher. */
    public BatchSearch skipTo(long nextOffset) {
        return nextOffset >= high || skips == MOST_SKIPS
                ? nothingAbove()
                : new BatchSearch(low, high, probe, nextOffset, stride, skips + 1, commonEnd, differs);
    }

    /** One log has no batch at or above {@link #offset}. */
    public BatchSearch nothingAbove() {
        return next(low, probe, stride, commonEnd, differs);
    }

    /** One log cannot be read below {@code start}, which is above {@link #offset}. */
    public BatchSearch nothingBelow(long start) {
        return next(start, high, stride, commonEnd, differs);
    }
}
