// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.model.view;

import java.util.List;
import java.util.Set;

/**
 * A partition whose replicas a daemon has reordered, to move its leadership away from a node without a working daemon. Written before
 * each move. The lists contain the same node ids, with the preferred leader first. Immutable. Component names are those of the JSON.
 *
 * @param original the order to restore
 * @param previous the order before the last move, which remains if that move fails
 * @param temporary the order that the last move requested
 * @param atMs wall clock of the last move
 */
public record ReplicaOrder(
        String topic, List<Integer> original, List<Integer> previous, List<Integer> temporary, long atMs)
        implements RecordValue {
    /** Throws {@link IllegalArgumentException} if restoring the order would add or remove a replica. */
    public ReplicaOrder {
        original = List.copyOf(original);
        previous = List.copyOf(previous);
        temporary = List.copyOf(temporary);
        Set<Integer> nodes = Set.copyOf(original);
        if (nodes.isEmpty() || !nodes.equals(Set.copyOf(previous)) || !nodes.equals(Set.copyOf(temporary))) {
            throw new IllegalArgumentException("replica orders " + List.of(original, previous, temporary)
                    + "; accepted: three orders of the same nodes");
        }
    }

    /** Returns whether a partition's replicas are in one of these orders, and so not changed by another administrator. */
    public boolean explains(List<Integer> replicas) {
        return List.of(original, previous, temporary).contains(replicas);
    }

    /** Returns this without the last replicas of the original order if a partition lacks them, as after the reassignment that was removing them. */
    public ReplicaOrder within(List<Integer> replicas) {
        List<Integer> kept = original.stream().takeWhile(replicas::contains).toList();
        return kept.isEmpty() || kept.size() != replicas.size()
                ? this
                : new ReplicaOrder(
                        topic,
                        kept,
                        previous.stream().filter(kept::contains).toList(),
                        temporary.stream().filter(kept::contains).toList(),
                        atMs);
    }
}
