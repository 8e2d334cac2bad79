// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.statemachine.decision;

/**
 * Kafka's OffsetsForLeaderEpoch exchange (hazards.md#diverged-log-end): from a candidate offset downwards until the epoch before it and the
 * end of that epoch agree on both sides. Every request is for a smaller epoch than the previous one, so the exchange terminates.
 */
public final class EpochExchange {

    /** State of the exchange after a response. */
    public sealed interface Progress {}

    /** Query the source for the end offset of an epoch. */
    public record Ask(int epoch, long candidate) implements Progress {}

    /** The logs agree up to an offset; nothing below it is known to differ. */
    public record Agreed(long offset) implements Progress {}

    private EpochExchange() {}

    /** Starts with a candidate: an offset above which nothing is known to be the source's. */
    public static Progress begin(LocalLog log, long candidate) {
        long bounded = Math.max(log.logStart(), Math.min(candidate, log.leo()));
        int epoch = log.epochBefore(bounded);
        return epoch < 0 ? new Agreed(bounded) : new Ask(epoch, bounded);
    }

    /**
     * Handles a response of the source.
     *
     * @param epoch largest epoch of the source not above the requested one; -1 if all of the source's are lower, or it has none: then no
     *     record of the requested epoch is common
     * @param endOffset end offset of that epoch on the source
     */
    public static Progress answer(LocalLog log, Ask requested, int epoch, long endOffset) {
        if (epoch < 0) {
            return begin(log, log.startOfEpoch(requested.epoch()));
        }
        if (epoch == requested.epoch()) {
            long common = Math.min(requested.candidate(), endOffset);
            if (log.epochBefore(common) == epoch || common == requested.candidate()) {
                return new Agreed(Math.max(common, log.logStart()));
            }
            return begin(log, common);
        }
        return begin(log, Math.min(Math.min(requested.candidate(), endOffset), log.endOfEpoch(epoch)));
    }
}
