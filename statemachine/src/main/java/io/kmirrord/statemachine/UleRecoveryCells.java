// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.statemachine;

import java.util.function.Function;

/** Handles events in ULE_RECOVERY: aligns the log with a source that diverged, as after an unclean leader election. */
record UleRecoveryCells(PartitionState.UleRecovery state, Now now) implements AligningCells {
    @Override
    public Step resume(String reason) {
        return Entry.uleRecovery(state.core(), now, reason);
    }

    @Override
    public Step align(Event event, Function<Aligner, Step> job) {
        return job.apply(new Aligner(this, state, state.alignment(), now));
    }

    @Override
    public PartitionState.Led in(Core core, Alignment alignment) {
        return new PartitionState.UleRecovery(core, alignment);
    }

    @Override
    public Step aligned(Core core, Alignment.Base base) {
        return Entry.mirroring(core, now, "the log is the source's again");
    }
}
