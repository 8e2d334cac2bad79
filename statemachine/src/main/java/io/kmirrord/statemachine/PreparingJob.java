// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.statemachine;

/** The job of PREPARING that is in progress. A new leadership restarts at the first job. */
public sealed interface PreparingJob {

    /** Job 1: checks the source for a mirroring loop, a reverse mirror and its position. */
    record CheckingSource() implements PreparingJob {}

    /** Job 2: the fence comes into force. */
    record Fencing(Alignment.Base base) implements PreparingJob {}

    /** Jobs 3 to 6. */
    record Aligning(Alignment alignment) implements PreparingJob {}

    /** Job 7: the DLE is raised above the SLE; or by one in job 3, to change the replica fetchers. Ends with the resulting leadership. */
    record RaisingEpoch(int sourceLeaderEpoch) implements PreparingJob {}
}
