// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.statemachine;

/**
 * The command that truncated the records of a salvage, and the stop that preceded it. A later stop replaces that position in both state
 * topics, so the manifest keeps it. Immutable.
 *
 * @param command empty if a daemon truncated automatically, or was older than 0.7.0
 * @param lmo the first offset that the other cluster did not have at that stop; of a whole log, the first that it may lack now; -1 if unknown
 * @param lme of that stop; -1 if it has none
 * @param stopEpoch E of that stop; -1 if unknown
 */
public record SalvageOrigin(String command, long lmo, int lme, int stopEpoch) {
    public static final SalvageOrigin NONE = new SalvageOrigin("", -1, -1, -1);

    /** Also a {@code start} that reverses a mirror. */
    public static final String FAILBACK = "failback";

    public static final String END_DRILL = "end-drill";
    public static final String START = "start";
    public static final String FAILOVER = "failover";
    public static final String DRILL = "failover --drill";

    /** Returns whether the records are those that a failover lost. */
    public boolean isFailback() {
        return command.equals(FAILBACK);
    }

    /** Returns the same stop with another command. */
    public SalvageOrigin of(String other) {
        return new SalvageOrigin(other, lmo, lme, stopEpoch);
    }
}
