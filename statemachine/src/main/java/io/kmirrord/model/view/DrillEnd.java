// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.model.view;

import io.kmirrord.statemachine.Position;
import io.kmirrord.statemachine.Recorded;
import io.kmirrord.statemachine.Rewind;
import io.kmirrord.statemachine.StateName;
import io.kmirrord.statemachine.Touch;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Declares that a generation starts with the end of a drill. Its partitions restore the {@link DrillOffsets}, and need no source to
 * remove the test records. Immutable.
 *
 * @param stopEpoch of the drill
 * @param withoutSource whether the source is known not to respond, so that the partitions do not wait for it first
 * @param rewind of a consistent drill, whose commit markers a failover at the same offsets writes again; otherwise null
 */
public record DrillEnd(
        long generation,
        int stopEpoch,
        boolean withoutSource,
        @Nullable Rewind rewind,
        long atMs) implements RecordValue.Dated {
    /** Returns the record that applies to a generation. Call it on the view's thread. */
    public static Optional<DrillEnd> of(StateView view, String mirror, String topic, long generation) {
        return view.get(new RecordKey.DrillEnd(mirror, topic))
                .map(DrillEnd.class::cast)
                .filter(end -> end.generation == generation);
    }

    /** Returns whether a partition replicated until the drill, and has not resumed yet. */
    public boolean isPending(Recorded state) {
        Position stop = state.memory().lastStop();
        return state.id().generation() == generation
                && state.state() == StateName.PREPARING
                && state.memory().touch() != Touch.MIRRORED
                && stop != null
                && stop.stopEpoch() == stopEpoch;
    }
}
