// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.salvage.replay;

import io.kmirrord.model.view.RecordValue;
import io.kmirrord.statemachine.Position;
import io.kmirrord.statemachine.SalvageOrigin;
import io.kmirrord.statemachine.SalvageReason;
import io.kmirrord.statemachine.decision.EpochBlocks;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Finds the salvages of each topic's last failback, and the rewinds of failovers. A manifest before 0.7.0 does not distinguish a failback from a drill, so its evidence is the peer's last
 * stop, which a later one replaces, and the history, which lacks a failback that was interrupted or made with a start. Pure.
 *
 * @param clusterId of the cluster that has the salvages
 */
record SalvageSelection(String clusterId, ReplayHistory history, ClusterRoles peer) {
    List<SelectedSalvage> byDefault(Map<String, RecordValue.Salvage> salvages) {
        List<SelectedSalvage> selected = new ArrayList<>();
        Map<String, List<SelectedSalvage>> byCommand = new HashMap<>();
        salvages.entrySet().stream()
                .filter(one ->
                        isOfLastFailback(one.getValue()) || history.isRewindOfFailover(one.getKey(), one.getValue()))
                .sorted(Map.Entry.comparingByValue(Comparator.comparing(RecordValue.Salvage::topic)
                        .thenComparingInt(RecordValue.Salvage::partition)
                        .thenComparingLong(RecordValue.Salvage::generation)
                        .thenComparingInt(RecordValue.Salvage::leaderEpoch)
                        .thenComparingLong(RecordValue.Salvage::atMs)))
                .forEachOrdered(one -> {
                    RecordValue.Salvage salvage = one.getValue();
                    List<SelectedSalvage> earlier = byCommand.computeIfAbsent(
                            salvage.topicId() + "/" + salvage.partition() + "/" + salvage.generation() + "/"
                                    + ReplayHistory.isOfStart(salvage),
                            _ -> new ArrayList<>());
                    earlier.add(after(earlier, one.getKey(), salvage));
                    selected.add(earlier.getLast());
                });
        return selected;
    }

    private SelectedSalvage after(List<SelectedSalvage> earlier, String id, RecordValue.Salvage salvage) {
        // The partition has been fenced since its first salvage, so the later records of a whole log came from the
        // peer.
        boolean fenced = !earlier.isEmpty()
                && salvage.reason() == SalvageReason.FULL_COPY
                && salvage.origin().lmo() < 0;
        return new SelectedSalvage(
                id,
                salvage,
                fenced ? Optional.of(LostRange.startingAt(salvage.endOffset())) : range(salvage),
                earlier.stream()
                        .filter(other -> other.salvage().fromOffset() < salvage.endOffset()
                                && salvage.fromOffset() < other.salvage().endOffset())
                        .map(SelectedSalvage::id)
                        .toList(),
                ReplayHistory.isOfStart(salvage) && !salvage.origin().isFailback() && !history.isOfFailback(salvage),
                history.testEpoch(salvage));
    }

    SelectedSalvage named(String id, RecordValue.Salvage salvage) {
        return new SelectedSalvage(
                id,
                salvage,
                history.drillRewinds().contains(id) ? Optional.empty() : range(salvage),
                List.of(),
                false,
                history.testEpoch(salvage));
    }

    private boolean isOfLastFailback(RecordValue.Salvage salvage) {
        return failover(salvage).isPresent()
                || history.isOfLastFailback(salvage)
                || (salvage.origin().isFailback() && !history.hasLaterFailback(salvage));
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
            Optional<LostRange> ofManifest =
                    Optional.of(origin.lmo()).filter(lmo -> lmo >= 0).map(LostRange::startingAt);
            if (origin.command().isEmpty() && ofManifest.isPresent()) {
                return ofManifest;
            }
            // A start without an earlier stop replaces a log of which no record is known to be the source's.
            return failover.map(stop -> LostRange.of(stop.lmo(), stop))
                    .or(() -> ofManifest)
                    .or(() -> history.command(salvage).equals(SalvageOrigin.START)
                            ? Optional.of(LostRange.startingAt(salvage.fromOffset()))
                            : Optional.empty());
        }
        return Optional.of(failover.map(stop -> LostRange.of(salvage.fromOffset(), stop))
                .orElse(LostRange.startingAt(salvage.fromOffset())));
    }
}
