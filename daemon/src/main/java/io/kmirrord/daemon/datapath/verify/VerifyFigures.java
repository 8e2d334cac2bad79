// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.datapath.verify;

import io.kmirrord.daemon.node.monitoring.metrics.PartitionRow;
import io.kmirrord.model.verify.VerifyPass;
import io.kmirrord.model.view.RecordKey;
import io.kmirrord.model.view.RecordValue;
import io.kmirrord.model.view.StateView;
import io.kmirrord.statemachine.PartitionId;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Computes the verification figures for the metrics. Pure. */
public final class VerifyFigures {
    private VerifyFigures() {}

    /** Returns the figures of the partitions that were verified in the current generation of their mirror topic. */
    public static Map<PartitionId, PartitionRow.Verified> of(
            StateView view, Collection<PartitionId> partitions, long nowMs) {
        Map<PartitionId, PartitionRow.Verified> figures = new HashMap<>();
        for (PartitionId id : partitions) {
            long generation =
                    view.partition(id).map(state -> state.id().generation()).orElse(-1L);
            recorded(view, id)
                    .map(found -> ofGeneration(found, generation))
                    .filter(found -> !found.passes().isEmpty())
                    .ifPresent(found -> figures.put(id, figures(found, nowMs)));
        }
        return figures;
    }

    /** Returns the verification record of a partition, from any generation. */
    static Optional<RecordValue.Verification> recorded(StateView view, PartitionId id) {
        return view.get(new RecordKey.Verification(id.mirror(), id.topicId(), id.partition()))
                .map(RecordValue.Verification.class::cast);
    }

    /** Returns the record without the passes of other generations. */
    static RecordValue.Verification ofGeneration(RecordValue.Verification all, long generation) {
        VerifyPass last = ofGeneration(all.last(), generation);
        return new RecordValue.Verification(
                all.topic(),
                last,
                ofGeneration(all.running(), generation),
                last == null ? 0 : all.fullMs(),
                all.atMs());
    }

    private static @Nullable VerifyPass ofGeneration(@Nullable VerifyPass pass, long generation) {
        return pass != null && pass.generation() == generation ? pass : null;
    }

    private static PartitionRow.Verified figures(RecordValue.Verification found, long nowMs) {
        return new PartitionRow.Verified(
                found.passes().stream().mapToLong(VerifyPass::to).max().orElse(-1),
                found.fullMs() == 0 ? -1 : Math.max(0, nowMs - found.fullMs()),
                found.passes().stream().mapToInt(VerifyPass::differing).max().orElse(0));
    }
}
