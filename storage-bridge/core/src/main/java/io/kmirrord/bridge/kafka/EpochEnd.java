// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.bridge.kafka;

import java.util.Optional;
import org.apache.kafka.server.common.OffsetAndEpoch;
import org.apache.kafka.storage.internals.log.UnifiedLog;

/**
 * Finds the end offset of an epoch that is above every epoch in a mirrored log. An ordinary leader never gets such a request, because its
 * own epoch, which is above all others, is in its log. A fenced leader has no such entry (hazards.md#empty-leader-epoch), and may have less
 * data than a returning replica, such as a former leader that was truncated and then appended higher epochs that no follower fetched
 * (hazards.md#replica-that-missed-a-cut). Without a result, that replica would truncate to the leader's log end offset, whatever it is, and
 * repeat its request without backoff. Stateless.
 */
final class EpochEnd {
    private EpochEnd() {}

    /**
     * Returns the result that the missing entry would have produced: the current leader epoch ends at the log end offset, and any other
     * diverges after the highest epoch. In a log without epochs, every epoch ends there. Empty for an invalid epoch.
     *
     * <p>Some consumers send the current leader epoch as their last fetched epoch (hazards.md#current-epoch-in-a-fetch). A follower sends it
     * only if this leader has truncated batches of its own epoch. The log end offset is then the truncation offset, because the barrier
     * blocks appends until that follower has truncated or the leader epoch has changed.
     *
     * @param epoch an epoch that the log has just failed to find
     */
    static Optional<OffsetAndEpoch> of(UnifiedLog log, int epoch, int leaderEpoch) {
        // Read the end offset first. After a concurrent append it is then too low, which only makes the replica fetch
        // again.
        long end = log.logEndOffset();
        Optional<Integer> highest = log.leaderEpochCache().latestEpoch();
        if (epoch < 0) {
            return Optional.empty();
        }
        if (highest.isEmpty()) {
            return Optional.of(new OffsetAndEpoch(end, epoch));
        }
        if (highest.get() >= epoch) {
            return log.endOffsetForEpoch(epoch); // after a concurrent append, the log can find the epoch
        }
        return Optional.of(new OffsetAndEpoch(end, epoch == leaderEpoch ? epoch : highest.get()));
    }
}
