// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.salvage.replay;

import io.kmirrord.model.view.DrillEnd;
import io.kmirrord.model.view.RecordKey;
import io.kmirrord.model.view.RecordValue;
import io.kmirrord.model.view.StateView;
import io.kmirrord.statemachine.Cuts;
import io.kmirrord.statemachine.Desired;
import io.kmirrord.statemachine.PartitionId;
import io.kmirrord.statemachine.Position;
import io.kmirrord.statemachine.Recorded;
import io.kmirrord.statemachine.SalvageOrigin;
import io.kmirrord.statemachine.SalvageReason;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Finds the rewinds of drills, whose records the source still has. Without evidence of a drill, a rewind is a failover's. Pure. */
record DrillRewinds(StateView view, String mirror, List<RecordValue.Salvage> ofDrillEnds) {
    /** Returns their ids. */
    static Set<String> of(StateView view, String mirror, Map<String, RecordValue.Salvage> salvages) {
        DrillRewinds drills = new DrillRewinds(
                view,
                mirror,
                salvages.values().stream()
                        .filter(one -> one.origin().command().equals(SalvageOrigin.END_DRILL))
                        .toList());
        return salvages.entrySet().stream()
                .filter(one -> one.getValue().reason() == SalvageReason.REWIND)
                .filter(one -> drills.wasDrill(one.getValue()) && !drills.failedOverWithout(one.getValue()))
                .map(Map.Entry::getKey)
                .collect(Collectors.toSet());
    }

    /** The drill must be running or have ended as a drill. The manifest's command is no evidence, because a failover can take a drill over. */
    private boolean wasDrill(RecordValue.Salvage rewind) {
        return desired(rewind)
                        .filter(topic -> topic.generation() == rewind.generation() && view.isDrilled(topic))
                        .isPresent()
                || view.get(new RecordKey.DrillEnd(mirror, rewind.topic()))
                        .map(DrillEnd.class::cast)
                        .filter(end -> end.generation() > rewind.generation())
                        .map(DrillEnd::rewind)
                        .map(targets -> targets.partitions().get(rewind.partition()))
                        .filter(target -> target.end() == rewind.fromOffset())
                        .isPresent()
                || ofDrillEnds.stream()
                        .anyMatch(later -> later.origin().lmo() == rewind.fromOffset()
                                && later.generation() > rewind.generation()
                                && later.partition() == rewind.partition()
                                && later.topicId().equals(rewind.topicId()));
    }

    /** A real failover can take a drill over, or follow its end before the records have been replicated again. */
    private boolean failedOverWithout(RecordValue.Salvage rewind) {
        StateView.DesiredTopic topic = desired(rewind).orElse(null);
        if (topic == null || topic.state() != Desired.STOPPED || view.isDrilled(topic)) {
            return false;
        }
        return topic.generation() == rewind.generation()
                || view.partition(new PartitionId(mirror, rewind.topicId(), rewind.partition()))
                        .filter(state -> state.id().generation() == topic.generation())
                        .filter(state -> replicatedEnd(state) < rewind.endOffset())
                        .isPresent();
    }

    private static long replicatedEnd(Recorded state) {
        Position stop = state.position();
        Cuts.Cut rewind = state.memory().cuts().rewind();
        return rewind != null ? rewind.end() : stop != null ? stop.lmo() : Long.MAX_VALUE;
    }

    private Optional<StateView.DesiredTopic> desired(RecordValue.Salvage rewind) {
        return view.desiredTopic(mirror, rewind.topic())
                .filter(topic -> rewind.topicId().equals(topic.topicId()));
    }
}
