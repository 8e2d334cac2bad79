// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.statemachine.decision;

/**
 * Arithmetic of leader epochs (hazards.md#epoch-blocks). The DLE is always strictly above every mirrored epoch; a stop
 * raises it to the start of a new block, above the epochs that the other cluster continues to use. The stop of a cancelled
 * failback can choose the same block as the failover, so (epoch, offset) does not name one batch across both clusters (I17).
 */
public final class EpochBlocks {
    /** Epochs in a block: 2^20. */
    public static final int BLOCK = 1 << 20;
    /** Largest single raise that the bridge accepts: 2^21 (hazards.md#corrupt-leader-epoch). */
    public static final int MAX_STEP = 1 << 21;
    /** Largest leader epoch that is ever requested: 2^30 (hazards.md#corrupt-leader-epoch). */
    public static final int MAX_EPOCH = 1 << 30;
    /** Blocks below {@link #MAX_EPOCH} that only stops use: whatever epoch a source has, its mirror can be stopped. */
    private static final int RESERVED_BLOCKS = 64;
    /** Largest leader epoch that a topic has while it is mirrored. */
    public static final int MAX_MIRRORED = MAX_EPOCH - RESERVED_BLOCKS * BLOCK;
    /** Raised in the background when fewer epochs than this are left above the source's. */
    public static final int HEADROOM = 3;
    /** The distance above the source's leader epoch that a raise aims for. */
    public static final int RAISE_BY = 10;

    private EpochBlocks() {}

    /** Returns whether a stop, which can have left an offset gap, lies between two leader epochs. */
    public static boolean hasStopBetween(int earlier, int later) {
        return later / BLOCK > earlier / BLOCK;
    }

    /** Returns whether a DLE is too low to append batches of a source leader epoch. */
    public static boolean mustRaise(int dle, int sourceLeaderEpoch) {
        return dle <= sourceLeaderEpoch;
    }

    /** Returns whether a DLE should be raised before it becomes too low. */
    public static boolean shouldRaise(int dle, int sourceLeaderEpoch) {
        return (long) dle - sourceLeaderEpoch <= HEADROOM;
    }

    /**
     * Returns the next leader epoch to request on the way above a source leader epoch: at most {@link #MAX_STEP} above the present one, so
     * that a distant epoch takes several raises.
     *
     * @param sourceLeaderEpoch confirmed by source metadata, never taken from a batch
     * @throws EpochLimitException if the target is above {@link #MAX_MIRRORED}
     */
    public static int nextRaise(int dle, int sourceLeaderEpoch) throws EpochLimitException {
        if (sourceLeaderEpoch > MAX_MIRRORED - RAISE_BY) {
            throw new EpochLimitException("the source is at leader epoch " + sourceLeaderEpoch + "; accepted: up to "
                    + (MAX_MIRRORED - RAISE_BY));
        }
        return towards(dle, sourceLeaderEpoch + RAISE_BY);
    }

    /** Returns the next leader epoch to request on the way to the epoch of a stop. */
    public static int towards(int dle, int target) {
        return (int) Math.max(dle, Math.min(target, (long) dle + MAX_STEP));
    }

    /**
     * Returns E of a stop: the first multiple of {@link #BLOCK} strictly above everything seen.
     *
     * @param highestSeen the largest of LME, SLE and DLE over all partitions of the topic; -1 if there is none
     * @throws EpochLimitException if no block is left
     */
    public static int stopEpoch(int highestSeen) throws EpochLimitException {
        long epoch = ((long) highestSeen / BLOCK + 1) * BLOCK;
        if (epoch > MAX_EPOCH) {
            throw new EpochLimitException("no block of leader epochs is left above " + highestSeen);
        }
        return (int) epoch;
    }
}
