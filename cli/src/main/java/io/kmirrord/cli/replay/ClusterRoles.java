// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.replay;

import io.kmirrord.statemachine.Desired;
import io.kmirrord.statemachine.PartitionId;
import io.kmirrord.statemachine.Position;
import io.kmirrord.statemachine.view.RecordValue;
import io.kmirrord.statemachine.view.StateView;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;

/**
 * One cluster's mirror topics and their last stops, by topic id, which is the same on both clusters whatever the prefix. Immutable.
 *
 * @param standby topics that it replicates or has in a drill
 */
record ClusterRoles(Map<UUID, String> names, Set<UUID> standby, Map<UUID, Map<Integer, Position>> stops) {
    static final ClusterRoles NONE = new ClusterRoles(Map.of(), Set.of(), Map.of());

    static ClusterRoles of(StateView view) {
        ClusterRoles roles = new ClusterRoles(new HashMap<>(), new HashSet<>(), new HashMap<>());
        for (String mirror : view.mirrors()) {
            Set<String> drilled = view.drilled(mirror);
            view.topics(mirror).forEach((name, topic) -> {
                UUID id = topic.topicId();
                if (id != null) {
                    roles.names.put(id, name);
                    if (topic.state() != Desired.STOPPED || drilled.contains(name)) {
                        roles.standby.add(id);
                    }
                }
            });
        }
        for (PartitionId id : view.partitions()) {
            view.partition(id)
                    .map(state -> state.position() != null
                            ? state.position()
                            : state.memory().lastStop())
                    .filter(Position::isKnown)
                    .ifPresent(stop -> roles.stops
                            .computeIfAbsent(id.topicId(), topic -> new HashMap<>())
                            .merge(
                                    id.partition(),
                                    stop,
                                    (one, other) -> one.stopEpoch() > other.stopEpoch() ? one : other));
        }
        return roles;
    }

    Optional<Position> stop(RecordValue.Salvage salvage) {
        return Optional.ofNullable(
                stops.getOrDefault(salvage.topicId(), Map.of()).get(salvage.partition()));
    }

    /** Returns whether this cluster, and not the peer, is the active one for a salvage's topic. */
    boolean isActive(RecordValue.Salvage salvage, ClusterRoles peer) {
        boolean mirrors = standby.contains(salvage.topicId());
        if (mirrors != peer.standby.contains(salvage.topicId())) {
            return !mirrors;
        }
        if (mirrors || stop(salvage).isEmpty()) {
            throw new ReplayException("the mirrors do not show which cluster is active for " + salvage.topic()
                    + "; if it is this one, pass the salvage's ID without --peer");
        }
        return stop(salvage).orElseThrow().stopEpoch()
                > peer.stop(salvage).map(Position::stopEpoch).orElse(-1);
    }
}
