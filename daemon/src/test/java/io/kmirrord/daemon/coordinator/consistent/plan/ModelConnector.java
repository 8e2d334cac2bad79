// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.consistent.plan;

import io.kmirrord.daemon.coordinator.consistent.plan.Scenario.Trait;
import io.kmirrord.daemon.coordinator.consistent.plan.SourceLog.Kind;
import java.util.List;

/** A source connector without transactions. It sends a schema, a record and its offset, each once the previous one is acknowledged. */
record ModelConnector(ModelSource source, List<Integer> offsets) {
    void poll() {
        Timeline time = source.time;
        double pause = time.between(1, source.scenario.has(Trait.SPARSE) ? 3_000 : 40);
        Runnable offset = () -> send(offsets, 0.5, () -> time.after(pause, this::poll));
        send(ModelSource.SCHEMAS, 0.3, () -> send(ModelSource.INPUTS, 1, offset));
    }

    private void send(List<Integer> partitions, double probability, Runnable next) {
        if (source.time.chance(probability)) {
            source.partitions
                    .get(partitions.get(source.time.below(partitions.size())))
                    .append(Kind.DATA, null, List.of(), next);
        } else {
            next.run();
        }
    }
}
