// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.statemachine.decision;

/**
 * The largest truncation that needs no confirmation. Immutable.
 *
 * @param maxRecords {@code max.cut.records}
 * @param maxBytes {@code max.cut.bytes}
 */
public record CutLimits(long maxRecords, long maxBytes, SalvageScope salvage) {
    /** The records that are salvaged before a compacted log is replicated from scratch. */
    public enum SalvageScope {
        ALL,
        /** Only those after the last batch that is equal on the source. */
        UNREPLICATED
    }

    public boolean allow(long records, long bytes) {
        return records <= maxRecords && bytes <= maxBytes;
    }
}
