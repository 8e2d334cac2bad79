// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.replay;

import io.kmirrord.statemachine.Position;
import io.kmirrord.statemachine.SalvageOrigin;
import io.kmirrord.statemachine.SalvageReason;
import io.kmirrord.statemachine.decision.EpochBlocks;
import io.kmirrord.statemachine.view.RecordValue;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Finds the salvages of each topic's last failback. A manifest before 0.7.0 does not distinguish them from a drill's, so the evidence is the peer's last
 * stop, which a later one replaces, and the history, which lacks a failback that was interrupted or made with a start. Pure.
 *
 * @param clusterId of the cluster that has the salvages
 */
record SalvageSelection(String clusterId, ReplayHistory history, ClusterRoles peer) {
    List<SelectedSalvage> ofLastFailback(Map<String, RecordValue.Salvage> salvages) {
        List<SelectedSalvage> selected = new ArrayList<>();
        Map<String, List<RecordValue.Salvage>> byPartition = new HashMap<>();
        salvages.entrySet().stream()
                .filter(one -> isOfLastFailback(one.getValue()))
                .sorted(Map.Entry.comparingByValue(Comparator.comparing(RecordValue.Salvage::topic)
                        .thenComparingInt(RecordValue.Salvage::partition)
                        .thenComparingLong(RecordValue.Salvage::generation)
                        .thenComparingInt(RecordValue.Salvage::leaderEpoch)
                        .thenComparingLong(RecordValue.Salvage::atMs)))
                .forEachOrdered(one -> {
                    RecordValue.Salvage salvage = one.getValue();
                    List<RecordValue.Salvage> earlier = byPartition.computeIfAbsent(
                            salvage.topicId() + "/" + salvage.partition() + "/" + salvage.generation(),
                            key -> new ArrayList<>());
                    // The partition has been fenced since its first salvage, so later records came from the peer.
                    Optional<LostRange> range = range(salvage)
                            .or(() ->
                                    earlier.stream().findAny().map(first -> LostRange.startingAt(salvage.endOffset())));
                    selected.add(new SelectedSalvage(
                            one.getKey(), salvage, range, List.copyOf(earlier), !history.isOfFailback(salvage)));
                    earlier.add(salvage);
                });
        return selected;
    }

    SelectedSalvage named(String id, RecordValue.Salvage salvage, Optional<Long> fromOffset) {
        return new SelectedSalvage(
                id, salvage, fromOffset.map(LostRange::startingAt).or(() -> range(salvage)), List.of(), false);
    }

    private boolean isOfLastFailback(RecordValue.Salvage salvage) {
        return failover(salvage).isPresent() || history.isOfLastFailback(salvage);
    }

    /** Returns the peer's stop if it preceded the salvage, and no stop of this cluster, which starts a new epoch block, is between them. */
    private Optional<Position> failover(RecordValue.Salvage salvage) {
        if (!ReplayHistory.isOfStart(salvage) || history.command(salvage).equals(SalvageOrigin.END_DRILL)) {
            return Optional.empty();
        }
        return peer.stop(salvage)
                .filter(stop -> stop.sourceClusterId().equals(clusterId) && precedes(stop, salvage))
                .filter(stop -> history.isOfFailback(salvage)
                        || salvage.leaderEpoch() / EpochBlocks.BLOCK <= stop.stopEpoch() / EpochBlocks.BLOCK);
    }

    /** An empty log has no epoch, and a quiet state log keeps an old one, so the time has to agree too. */
    private static boolean precedes(Position stop, RecordValue.Salvage salvage) {
        return stop.lme() <= salvage.leaderEpoch()
                && stop.contactMs() <= salvage.atMs()
                && (stop.lme() >= 0 || stop.contactMs() > 0 || stop.lmo() <= salvage.fromOffset());
    }

    private Optional<LostRange> range(RecordValue.Salvage salvage) {
        SalvageOrigin origin = salvage.origin();
        Optional<Position> failover = origin.isFailback()
                ? Optional.of(new Position(clusterId, origin.lme(), origin.lmo(), origin.stopEpoch(), 0))
                : failover(salvage);
        if (salvage.reason() == SalvageReason.FULL_COPY) {
            return failover.map(stop -> LostRange.of(stop.lmo(), stop))
                    .or(() -> Optional.of(origin.lmo()).filter(lmo -> lmo >= 0).map(LostRange::startingAt));
        }
        return Optional.of(failover.map(stop -> LostRange.of(salvage.fromOffset(), stop))
                .orElse(LostRange.startingAt(salvage.fromOffset())));
    }
}
