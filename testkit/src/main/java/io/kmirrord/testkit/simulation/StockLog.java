// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.testkit.simulation;

import java.util.List;

/**
 * The log of a stock broker as the bridge uses it. The broker executes every request, even one that fails the calling thread or permanently
 * fails its followers. If the bridge lets such a request through, it violates I10. A simulated batch has one record, so a truncation inside
 * a batch cannot be modelled.
 */
final class StockLog {

    private StockLog() {}

    /**
     * Appends as a follower does. Below the log end it throws UnexpectedAppendOffsetException; above it is a legal gap. A batch above the
     * partition's leader epoch is skipped by every follower, in a loop without a pause. One below the newest epoch of the log takes entries
     * out of the leader-epoch cache, so that diverging replicas can no longer find the point of divergence (hazards.md#two-writers).
     */
    static void append(SimLog log, Batch batch, int leaderEpoch) {
        Violation.unless(
                batch.offset >= log.end(), "I10", () -> "append of " + batch + " below the end of the log " + log);
        Violation.unless(
                batch.epoch <= leaderEpoch,
                "I10",
                () -> "append of " + batch + " above leader epoch " + leaderEpoch + ": " + log);
        Violation.unless(
                batch.epoch >= log.lastEpoch(), "I10", () -> "append of " + batch + " in a falling epoch: " + log);
        log.append(batch);
    }

    /**
     * Truncates the log. At or below the log start, or where no epoch is left, the broker silently empties the log and its cache: the
     * fetches of followers then fail before the leader notes them, and the barrier never passes (hazards.md#cut-without-an-epoch). Returns
     * the removed batches.
     */
    static List<Batch> truncate(SimLog log, long offset) {
        Violation.unless(keepsAnEpoch(log, offset), "I10", () -> "cut at " + offset + " empties the cache of " + log);
        return log.truncate(offset);
    }

    /** Returns whether a truncation removes nothing, or leaves an epoch that identifies the log. */
    static boolean keepsAnEpoch(SimLog log, long offset) {
        return offset >= log.end()
                || (offset > log.start() && log.epochs().stream().anyMatch(entry -> entry.startOffset() < offset));
    }

    /** Moves the log start offset. Above the high watermark it throws OffsetOutOfRangeException. */
    static void setLogStart(SimLog log, long highWatermark, long offset) {
        Violation.unless(
                offset <= highWatermark,
                "I10",
                () -> "log start " + offset + " above the high watermark " + highWatermark + ": " + log);
        log.deleteBefore(offset);
    }
}
