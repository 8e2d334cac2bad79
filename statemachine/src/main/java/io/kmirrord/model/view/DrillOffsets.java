// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.model.view;

import java.util.List;
import java.util.Optional;

/**
 * The offsets that the synced groups had in a partition when it opened for a drill. Removed once they are restored. Immutable.
 *
 * @param stopEpoch of the drill
 * @param complete whether every group could be read
 */
public record DrillOffsets(int stopEpoch, List<Saved> groups, boolean complete, long atMs)
        implements RecordValue.Dated {
    /**
     * One group's commit. The texts are URL-encoded, because the state topic stores only printable characters.
     *
     * @param offset -1 for a group that had offsets only in the topic's other partitions
     */
    public record Saved(String id, long offset, int leaderEpoch, String metadata) {}

    public DrillOffsets {
        groups = List.copyOf(groups);
    }

    /** Returns the offsets of one drill. Call it on the view's thread. */
    public static Optional<DrillOffsets> of(StateView view, RecordKey.DrillOffsets key, int stopEpoch) {
        return view.get(key).map(DrillOffsets.class::cast).filter(saved -> saved.stopEpoch == stopEpoch);
    }
}
