// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.statemachine;

/** A row of the transition matrix: how one state of a partition that this broker leads handles events. */
interface LedCells {
    PartitionState.Led state();

    Now now();

    /** Enters the state again, see {@link Resume}. */
    Step resume(String reason);

    /**
     * The cells that most rows share. A state finishes its job before it acts on any desired state except a stop, and rejects the result
     * of an effect that it did not request.
     */
    default Step on(Event event) {
        return switch (event) {
            case Event.LeadershipGained it -> Leadership.gained(state(), it, now());
            case Event.LeadershipLost _ -> Leadership.lost(state());
            case Event.DesiredStateChanged it ->
                DesiredStates.take(state(), it, taken -> DesiredStates.stopOrGoOn(taken, now()));
            case Event.EffectFailed it -> Entry.failed(state(), it.failure(), now());
            case Event.Result _ -> Step.reject(state(), event);
        };
    }

    static LedCells of(PartitionState.Led state, Now now) {
        return switch (state) {
            case PartitionState.Preparing it -> new PreparingCells(it, now);
            case PartitionState.EpochFencing it -> new EpochFencingCells(it, now);
            case PartitionState.UleRecovery it -> new UleRecoveryCells(it, now);
            case PartitionState.Mirroring it -> new MirroringCells(it, now);
            case PartitionState.Pausing it -> new PausingCells(it, now);
            case PartitionState.Paused it -> new PausedCells(it, now);
            case PartitionState.Stopping it -> new StoppingCells(it, now);
            case PartitionState.Stopped it -> new StoppedCells(it, now);
            case PartitionState.Failed it -> new FailedCells(it, now);
        };
    }
}
