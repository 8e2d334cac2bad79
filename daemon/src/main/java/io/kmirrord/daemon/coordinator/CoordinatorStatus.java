// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator;

import io.kmirrord.daemon.coordinator.sync.groups.GroupSync;
import io.kmirrord.daemon.coordinator.watch.Unowned;
import io.kmirrord.model.assessment.Finding;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The last findings about the mirrors of this coordinator, for metrics and operators. Immutable.
 *
 * @param mirrors that this daemon coordinates
 * @param expected their partitions on the destination, excluding stopped topics, by mirror
 * @param unowned their partitions that should have an actor and have none, each with the reason
 * @param groups the status of the group offset sync, by mirror
 * @param inSync findings about the ISR, by mirror
 * @param withoutStandby failed-over topics without a standby, by mirror; -1 if that is not known yet
 */
public record CoordinatorStatus(
        Set<String> mirrors,
        Map<String, Integer> expected,
        List<Unowned> unowned,
        Map<String, GroupSync.Status> groups,
        Map<String, List<Finding>> inSync,
        Map<String, Integer> withoutStandby) {
    public static final CoordinatorStatus NONE =
            new CoordinatorStatus(Set.of(), Map.of(), List.of(), Map.of(), Map.of(), Map.of());

    public CoordinatorStatus {
        mirrors = Set.copyOf(mirrors);
        expected = Map.copyOf(expected);
        unowned = List.copyOf(unowned);
        groups = Map.copyOf(groups);
        inSync = Map.copyOf(inSync);
        withoutStandby = Map.copyOf(withoutStandby);
    }
}
