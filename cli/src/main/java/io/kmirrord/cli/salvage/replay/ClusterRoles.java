// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.salvage.replay;

import io.kmirrord.cli.base.facts.Salvages;
import io.kmirrord.model.view.RecordValue;
import io.kmirrord.model.view.StateView;
import io.kmirrord.statemachine.Desired;
import io.kmirrord.statemachine.PartitionId;
import io.kmirrord.statemachine.Position;
import io.kmirrord.statemachine.Recorded;
import io.kmirrord.statemachine.Rewind;
import io.kmirrord.statemachine.SalvageReason;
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
 * @param stops each with the stop epoch of the last generation that replicated
 * @param openedEpochs the highest epoch of any stop, including that of a start that was cancelled
 * @param rewound the ends of the partitions that a consistent failover has stopped
 */
record ClusterRoles(
        Map<UUID, String> names,
        Set<UUID> standby,
        Map<UUID, Map<Integer, Position>> stops,
        Map<UUID, Integer> openedEpochs,
        Set<End> rewound) {
    static final ClusterRoles NONE = new ClusterRoles(Map.of(), Set.of(), Map.of(), Map.of(), Set.of());

    record End(UUID topicId, int partition, long lmo) {}

    static ClusterRoles of(StateView view) {
        ClusterRoles roles =
                new ClusterRoles(new HashMap<>(), new HashSet<>(), new HashMap<>(), new HashMap<>(), new HashSet<>());
        for (String mirror : view.mirrors()) {
            // The next start replaces the desired state, and a rewind's salvage outlives that.
            Map<String, RecordValue.Salvage> salvages = Salvages.of(view, mirror);
            Set<String> ofDrills = DrillRewinds.of(view, mirror, salvages);
            salvages.forEach((id, one) -> {
                if (one.reason() == SalvageReason.REWIND && !ofDrills.contains(id)) {
                    roles.rewound.add(new End(one.topicId(), one.partition(), one.fromOffset()));
                }
            });
            Set<String> drilled = view.drilled(mirror);
            view.topics(mirror).forEach((name, topic) -> {
                UUID id = topic.topicId();
                if (id != null) {
                    roles.names.put(id, name);
                    Rewind rewind = topic.desired().rewind();
                    if (rewind != null && topic.state() == Desired.STOPPED) {
                        rewind.partitions()
                                .forEach(
                                        (partition, target) -> roles.rewound.add(new End(id, partition, target.end())));
                    }
                    if (topic.state() != Desired.STOPPED || drilled.contains(name)) {
                        roles.standby.add(id);
                    }
                }
            });
        }
        for (PartitionId id : view.partitions()) {
            view.partition(id).ifPresent(state -> roles.add(id, state));
        }
        return roles;
    }

    private void add(PartitionId id, Recorded state) {
        Position own = state.position();
        Position stop = own == null
                ? state.memory().lastStop()
                : new Position(
                        own.sourceClusterId(), own.lme(), own.lmo(), state.mirroredBelowEpoch(), own.contactMs());
        openedEpochs.merge(id.topicId(), Math.max(state.stopEpoch(), stop == null ? -1 : stop.stopEpoch()), Math::max);
        if (stop != null && stop.isKnown()) {
            stops.computeIfAbsent(id.topicId(), _ -> new HashMap<>())
                    .merge(id.partition(), stop, (one, other) -> one.stopEpoch() > other.stopEpoch() ? one : other);
        }
    }

    Optional<Position> stop(RecordValue.Salvage salvage) {
        return Optional.ofNullable(
                stops.getOrDefault(salvage.topicId(), Map.of()).get(salvage.partition()));
    }

    /** Returns whether a salvage, of either cluster, has the records that a consistent failover of this one has lost. */
    boolean hasRewound(RecordValue.Salvage salvage) {
        return salvage.reason() == SalvageReason.REWIND
                || rewound.contains(new End(
                        salvage.topicId(), salvage.partition(), salvage.origin().lmo()));
    }

    /** Returns whether this cluster, and not the peer, is the active one for a salvage's topic. */
    boolean isActive(RecordValue.Salvage salvage, ClusterRoles peer) {
        boolean mirrors = standby.contains(salvage.topicId());
        if (mirrors != peer.standby.contains(salvage.topicId())) {
            return !mirrors;
        }
        if (!mirrors && stop(salvage).isPresent() && stoppedAfter(salvage, peer) != peer.stoppedAfter(salvage, this)) {
            return stoppedAfter(salvage, peer);
        }
        throw new ReplayException(
                "the mirrors do not show which cluster is active for " + salvage.topic()
                        + "; if it is this one, pass the salvage's ID without --peer, and otherwise complete the failback first");
    }

    /** Only a stop that ended replication is above the other cluster's epochs. That of a cancelled start can have any epoch. */
    private boolean stoppedAfter(RecordValue.Salvage salvage, ClusterRoles other) {
        return stop(salvage)
                .filter(stop -> stop.stopEpoch() > other.openedEpochs.getOrDefault(salvage.topicId(), -1))
                .isPresent();
    }
}
