// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.sync.groups;

import io.kmirrord.daemon.coordinator.sync.groups.GroupPlan.Pair;
import io.kmirrord.daemon.coordinator.sync.groups.OffsetSnapshots.Released;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Limits how far a round advances groups. Pure.
 *
 * @param isLocal see {@link LocalGroups}
 */
record Advance(Released released, Predicate<Pair> isLocal) {

    /**
     * Returns the offset that a group may have now; null for none.
     *
     * @param wanted the source's offset, within the log
     * @param floor the group's offset on the destination, within the log and after its truncations; null if it has none
     */
    @Nullable
    CommittedOffset limit(Pair pair, CommittedOffset wanted, @Nullable CommittedOffset floor, LogRange range) {
        boolean local = isLocal.test(pair);
        if (floor == null ? !local : wanted.offset() < floor.offset()) {
            // Metadata can mark later records as processed, whose offsets a failover would assign again.
            return released.complete().contains(pair.partition()) ? wanted : wanted.withoutMetadata();
        }
        CommittedOffset covered = released.offsets().get(pair);
        if (local || floor == null || covered == null) {
            return floor;
        }
        CommittedOffset within = covered.at(range.within(covered.offset()));
        return within.offset() < floor.offset() ? floor : within;
    }
}
