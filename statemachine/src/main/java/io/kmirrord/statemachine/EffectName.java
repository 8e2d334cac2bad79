// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.statemachine;

/**
 * Names an effect for operators and tests, with the state and the job that request it. Immutable.
 *
 * @param job or step of the state, empty in a state that has none
 * @param effect simple name of its class
 */
public record EffectName(StateName state, String job, String effect) {

    /**
     * Names an effect of a step. A persist effect names its own state, since a step may pass through one: STOPPED, if the next generation
     * was already started.
     *
     * @param next the partition's state after the step
     */
    public static EffectName of(PartitionState next, Effect effect) {
        String name = effect.getClass().getSimpleName();
        if (effect instanceof Effect.PersistState persist) {
            return new EffectName(persist.recorded().state(), persist.recorded().job(), name);
        }
        return new EffectName(next.name(), next instanceof PartitionState.Led led ? led.jobName() : "", name);
    }

    /** Such as {@code STOPPING/MARKING PutMark}. */
    @Override
    public String toString() {
        return state + (job.isEmpty() ? "" : "/" + job) + " " + effect;
    }
}
