// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.statemachine;

import io.kmirrord.statemachine.PartitionState.Led;

/**
 * Re-enters a state after a leadership change, on a retry, or when an operator recovers the partition. Never resumes a job: a log position
 * is not valid under another leadership.
 */
final class Resume {
    private Resume() {}

    static Step of(Led state, Now now, String reason) {
        boolean ending = state.name() == StateName.STOPPING || state.name() == StateName.STOPPED;
        boolean endingFailed = state instanceof PartitionState.Failed failed
                && failed.previous().name() == StateName.STOPPING;
        return state.core().mustStop() && !ending && !endingFailed
                ? Entry.stopping(state.core(), now, reason + "; desired state STOPPED")
                : LedCells.of(state, now).resume(reason);
    }
}
