// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.model.assessment;

/**
 * Offsets of a partition on the source, and how they are known. Immutable.
 *
 * @param logStart log start offset, -1 if unknown
 * @param offset high watermark, -1 if unknown
 * @param asOfMs wall clock of the host that obtained it
 */
public record SourceEnd(long logStart, long offset, long asOfMs, Basis basis) {

    public static final SourceEnd UNKNOWN = new SourceEnd(-1, -1, 0, Basis.UNCONFIRMED);

    /** The origin of an end offset. */
    public enum Basis {
        /** Read from the source after the assessment was requested, so it is current whatever the clocks say. */
        LIVE,
        /** Reported by a running daemon to which the source keeps confirming it. */
        CONFIRMED,
        /** Last known: the source has not confirmed it recently, or the daemon has stopped reporting. */
        UNCONFIRMED
    }

    /** Returns offsets that were just read from the source. */
    public static SourceEnd live(long logStart, long highWatermark, long atMs) {
        return highWatermark < 0 ? UNKNOWN : new SourceEnd(logStart, highWatermark, atMs, Basis.LIVE);
    }

    /** Returns whether the source has recently stated this offset. */
    public boolean isCurrent() {
        return offset >= 0 && basis != Basis.UNCONFIRMED;
    }
}
