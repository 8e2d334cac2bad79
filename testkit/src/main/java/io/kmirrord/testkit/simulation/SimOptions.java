// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.testkit.simulation;

import io.kmirrord.statemachine.Machine;

/**
 * Real and broken parts of a simulation.
 *
 * @param stepper the machine, or a mutant of it
 * @param trustingBridge the bridge rejects nothing, so that a broken machine can do harm; for mutants alone
 * @param repeatingFetcher the fetcher repeats an append, as if no response had arrived; for mutants alone
 * @param passiveBridge the bridge reads the high watermark and never moves it; for mutants alone
 * @param groups the sync of consumer groups, or a mutant of it
 * @param unmarked stops omit the mark where they can
 * @param offsetGap that every stop requests; 0 for none
 */
public record SimOptions(
        Stepper stepper,
        boolean trustingBridge,
        boolean repeatingFetcher,
        boolean passiveBridge,
        GroupRules groups,
        boolean unmarked,
        long offsetGap) {
    public static final SimOptions REAL = new SimOptions(Machine::step, false);

    /** With stops that always write the mark. */
    public SimOptions(
            Stepper stepper,
            boolean trustingBridge,
            boolean repeatingFetcher,
            boolean passiveBridge,
            GroupRules groups) {
        this(stepper, trustingBridge, repeatingFetcher, passiveBridge, groups, false, 0);
    }

    /** With the real fetcher and the real sync of groups. */
    public SimOptions(Stepper stepper, boolean trustingBridge) {
        this(stepper, trustingBridge, false, false, GroupRules.REAL);
    }

    /** The real machine and the real bridge, with a mutant of the sync of groups. */
    public static SimOptions syncing(GroupRules groups) {
        return new SimOptions(Machine::step, false, false, false, groups);
    }

    /** Returns the same options for a state log. */
    public SimOptions withoutMarks() {
        return new SimOptions(stepper, trustingBridge, repeatingFetcher, passiveBridge, groups, true, offsetGap);
    }

    public SimOptions withOffsetGap(long size) {
        return new SimOptions(stepper, trustingBridge, repeatingFetcher, passiveBridge, groups, unmarked, size);
    }
}
