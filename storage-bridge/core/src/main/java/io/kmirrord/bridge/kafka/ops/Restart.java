// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.bridge.kafka.ops;

import io.kmirrord.bridge.wire.Request;

/**
 * The progress of a RESTART_AT whose first half, at least, is done. Immutable.
 *
 * @param highestEpochCut highest epoch that the first half removed, -1 if the log was empty
 * @param started true once the second half is done as well, apart from the barriers
 */
record Restart(Request.RestartAt request, int highestEpochCut, boolean started) {

    /** Returns true for a retry of this request, which may differ only in its timeout. */
    boolean isOf(Request.RestartAt other) {
        return request.ref().equals(other.ref())
                && request.partition().equals(other.partition())
                && request.leaderEpoch() == other.leaderEpoch()
                && request.offset() == other.offset()
                && request.expectedEndOffset() == other.expectedEndOffset();
    }

    /** Returns true if the log is empty, and ends where this restart left it. */
    boolean left(long logStart, long logEnd) {
        return logStart == logEnd && logEnd == (started ? request.offset() : 0);
    }
}
