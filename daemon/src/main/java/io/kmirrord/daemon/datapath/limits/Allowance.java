// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.datapath.limits;

/**
 * The throughput that one partition may use without yielding to the local broker's producers: {@link #FACTOR} times the average rate at which it has
 * been written on the source since it fell far behind. The lag of a steadily written partition therefore shrinks at least as fast as it
 * grew during an outage, while old data of an idle partition has only the allowance that its {@link Retention} needs. Each partition has its own, because a shared one would be
 * spent on the old data of other partitions. The rate is derived from offsets, so an offset gap that the source gets during a catch-up
 * overstates it. The partition then yields less until it has caught up, which endangers no record.
 *
 * <p>Thread-safe. Times are monotonic nanoseconds, of the clock of {@link FetchPace}.
 */
public final class Allowance {
    static final int FACTOR = 2;

    private static final long SECOND = 1_000_000_000;

    /** The rate is measured from this end offset. It stays one to two seconds old until the partition falls far behind. */
    private long fromOffset = Long.MAX_VALUE;

    private long fromNanos;
    private long nextFromOffset;
    private long nextFromNanos;
    private double bytesPerSecond;
    private double savedBytes;
    private long savedNanos;
    private boolean paidLast;
    private boolean unlimited;
    private long neededBytesPerSecond;
    private final YieldedTime yielded = new YieldedTime();

    /**
     * Records an end offset that the source has reported.
     *
     * @param bytesPerOffset of the records that were fetched last
     * @param farBehind whether the partition lacks more than one fetch returns
     */
    public synchronized void sourceAt(long endOffset, double bytesPerOffset, boolean farBehind, long nowNanos) {
        if (endOffset < fromOffset) {
            // The first report, or the source was truncated.
            fromOffset = endOffset;
            fromNanos = nowNanos;
            nextFromOffset = endOffset;
            nextFromNanos = nowNanos;
            savedNanos = nowNanos;
        } else if (!farBehind && nowNanos - nextFromNanos >= SECOND) {
            fromOffset = Math.min(nextFromOffset, endOffset);
            fromNanos = nextFromNanos;
            nextFromOffset = endOffset;
            nextFromNanos = nowNanos;
        }
        double seconds = (double) Math.max(SECOND, nowNanos - fromNanos) / SECOND;
        bytesPerSecond = FACTOR * bytesPerOffset * (endOffset - fromOffset) / seconds;
    }

    /** Returns the time that the partition's fetches have waited because this allowance did not cover them. */
    public YieldedTime yielded() {
        return yielded;
    }

    /** Sets whether the partition never yields. Under an RPO limit, the source's write rate drops to 0 just when the catch-up is urgent. */
    public synchronized void unlimited(boolean value) {
        unlimited = value;
    }

    /** Sets the result of {@link Retention#neededBytesPerSecond}, below which the allowance does not fall. */
    public synchronized void needs(long rate) {
        neededBytesPerSecond = rate;
    }

    synchronized long bytesPerSecond() {
        return unlimited ? Long.MAX_VALUE : Math.max(neededBytesPerSecond, (long) bytesPerSecond);
    }

    /**
     * Pays for the partition's next fetch if enough has been saved; at most one second is saved beyond that. There is no credit, because
     * thousands of rarely written partitions would all use it simultaneously.
     */
    synchronized boolean pay(long bytes, long nowNanos) {
        double rate = Math.max(bytesPerSecond, (double) neededBytesPerSecond);
        double earned = rate * Math.max(0, nowNanos - savedNanos) / SECOND;
        savedBytes = bytesPerSecond() == Long.MAX_VALUE ? bytes : Math.min(savedBytes + earned, bytes + rate);
        savedNanos = nowNanos;
        paidLast = savedBytes >= bytes;
        if (paidLast) {
            savedBytes -= bytes;
        }
        return paidLast;
    }

    /**
     * Corrects the size of a fetch, if the last one was paid from this allowance.
     *
     * @param bytes received in addition; negative if fewer arrived
     * @return whether it was
     */
    synchronized boolean correct(long bytes) {
        if (paidLast) {
            savedBytes -= bytes;
        }
        return paidLast;
    }
}
