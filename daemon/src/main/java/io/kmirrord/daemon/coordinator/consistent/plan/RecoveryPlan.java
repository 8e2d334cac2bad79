// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.consistent.plan;

import io.kmirrord.model.view.RecoveryPoint;
import io.kmirrord.statemachine.Rewind;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The result of a consistent failover. Partitions are identified by their numbers in the {@link History}. Immutable.
 *
 * @param offsets all offsets that the mirror's groups have in these partitions afterwards
 * @param groups that use these partitions on the source, including those whose only offsets are undone
 * @param point without changed offsets, which the planner cannot know
 * @param roundMs wall clock time of the newest round whose transactions are all kept
 * @param discardedMs from the point to the newest commit marker or ordered record that is truncated; {@link Long#MAX_VALUE} if a tail was
 *     not examined up to its high watermark
 * @param expired the input that a transactional application cannot process any more, one line each
 */
public record RecoveryPlan(
        Map<Integer, Rewind.Target> targets,
        List<Round.Offset> offsets,
        Set<String> groups,
        RecoveryPoint point,
        long roundMs,
        long discardedMs,
        List<String> expired) {
    public RecoveryPlan {
        targets = Map.copyOf(targets);
        offsets = List.copyOf(offsets);
        groups = Set.copyOf(groups);
        expired = List.copyOf(expired);
    }
}
