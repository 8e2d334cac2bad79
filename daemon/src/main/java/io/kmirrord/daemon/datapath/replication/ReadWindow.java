// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.datapath.replication;

import io.kmirrord.protocol.FetchTiming;

/**
 * The size and number of the read-ahead fetches from one source broker. They adapt to the measured round trip, the throughput of one
 * connection, and whether partitions wait for data. The number doubles with each round trip while they wait, as in TCP slow start, until
 * the link is saturated: responses start late, or take much longer than a single one. Pure and immutable.
 *
 * @param answers responses measured so far, at most {@link #ENOUGH_ANSWERS}
 * @param roundTripNanos shortest time to the first byte of a response
 * @param bytesPerSecond of one connection from the first to the last byte of a response, on average
 * @param bestPerSecond highest throughput of one response, where a transfer counts as at least one round trip, because network buffers
 *     deliver in bursts
 * @param reads that may be in flight or waiting to be consumed at the same time
 * @param most the upper limit of {@code reads}
 */
record ReadWindow(
        int answers, double roundTripNanos, double bytesPerSecond, double bestPerSecond, int reads, int most) {
    private static final int FIRST_READS = 8;
    private static final int FEWEST_READS = 2;
    private static final int MOST_READS = 64;
    static final ReadWindow START = begin(FIRST_READS, MOST_READS);

    /** If a single read takes longer, the link has low bandwidth, and replication hardly waits for round trips. */
    private static final int MOST_ROUND_TRIPS = 16;

    private static final int ENOUGH_ANSWERS = 2;
    private static final double NEWEST = 0.25;
    /** A busy broker responds this late even without queueing. */
    private static final double BUSY_NANOS = 20e6;
    /** A response that takes this many times longer than a single one shares a saturated link with others. */
    private static final int FULL = 4;
    /** Smaller responses arrive in one burst, and do not indicate the throughput. */
    private static final int BYTES_FOR_RATE = 256 << 10;

    private static final int MOST_BYTES = 8 << 20;
    private static final int USUAL_BYTES = 4 << 20;
    private static final int BATCHES = 8;

    /** A transfer of this duration costs much more CPU time than its request. */
    private static final double EFFICIENT_NANOS = 8e6;

    /** Room for the headers of a response, so that responses fill the buffers of the pool. */
    private static final int FRAME_BYTES = 8 << 10;

    private static ReadWindow begin(int reads, int most) {
        return new ReadWindow(0, 0, 0, 0, Math.min(reads, most), most);
    }

    /** Records the timing of a response with data. */
    ReadWindow measured(FetchTiming timing, int bytes) {
        double first = timing.firstByteNanos();
        double shortest = answers == 0 ? first : Math.min(first, roundTripNanos);
        double rate = bytesPerSecond;
        double best = bestPerSecond;
        if (bytes >= BYTES_FOR_RATE) {
            double now = bytes * 1e9 / Math.max(1, transferNanos(timing));
            rate = rate == 0 ? now : rate + (now - rate) * NEWEST;
            best = Math.max(best, bytes * 1e9 / Math.max(shortest, transferNanos(timing)));
        }
        return new ReadWindow(Math.min(ENOUGH_ANSWERS, answers + 1), shortest, rate, best, reads, most);
    }

    /**
     * Adapts the number of reads after one has arrived.
     *
     * @param bytes of the response
     * @param copyWaits whether a partition is waiting for data
     * @param unused responses that are waiting to be consumed
     */
    ReadWindow arrived(FetchTiming timing, int bytes, boolean copyWaits, int unused) {
        boolean queued = timing.firstByteNanos() > 2 * roundTripNanos + BUSY_NANOS;
        int change = queued || full(timing, bytes) || (!copyWaits && unused > reads / 2) ? -1 : copyWaits ? 1 : 0;
        return withReads(reads + change);
    }

    private boolean full(FetchTiming timing, int bytes) {
        double alone = bestPerSecond == 0 ? 0 : bytes * 1e9 / bestPerSecond;
        return transferNanos(timing) > FULL * Math.max(roundTripNanos, alone);
    }

    private static double transferNanos(FetchTiming timing) {
        return timing.lastByteNanos() - timing.firstByteNanos();
    }

    private ReadWindow withReads(int now) {
        return new ReadWindow(
                answers,
                roundTripNanos,
                bytesPerSecond,
                bestPerSecond,
                Math.max(FEWEST_READS, Math.min(most, now)),
                most);
    }

    /** Starts over after something unexpected, with at most half the reads: the source may limit connections or bytes. */
    ReadWindow failed() {
        return begin(FIRST_READS, Math.max(FEWEST_READS, reads / 2));
    }

    /** Measures the link again after a period without failures, since routes change. A limit found earlier is probed again gradually. */
    ReadWindow renewed() {
        return begin(reads, Math.min(MOST_READS, most + 1 + most / 4));
    }

    /** Returns whether enough is measured to read ahead. */
    boolean known() {
        return answers >= ENOUGH_ANSWERS;
    }

    /**
     * Returns whether another partition may be read ahead in addition to the given number. With more partitions, ordinary fetches saturate
     * the link.
     */
    boolean admits(int partitions) {
        return known() && partitions < 2 * reads;
    }

    /**
     * Returns the size of one read: the bytes that a connection delivers in half a round trip, and several batches, since the last one is
     * usually incomplete.
     *
     * @param batchBytes usual size of a batch
     * @param least of one partition in any fetch
     * @param most of one response
     */
    int readBytes(int batchBytes, int least, int most) {
        double perRoundTrip = Math.min(USUAL_BYTES, bytesPerSecond * roundTripNanos / 2e9);
        int usual = Integer.highestOneBit((int) perRoundTrip) - FRAME_BYTES;
        int several = (int) Math.min(MOST_BYTES, (double) BATCHES * batchBytes);
        return Math.min(most, Math.max(least, Math.max(usual, several)));
    }

    /**
     * Returns whether replication benefits from reads of a given size. It does not if they hold few batches: the end of a read is only
     * known to within a batch or two, and the overlap is transferred twice.
     *
     * @param batchBytes usual size of a batch
     * @param readBytes size of a read
     */
    boolean worthwhile(int batchBytes, int readBytes) {
        return (double) batchBytes * (BATCHES - 1) <= readBytes
                && (bestPerSecond == 0 || readBytes <= worthwhileBytes());
    }

    private double worthwhileBytes() {
        return bestPerSecond * MOST_ROUND_TRIPS * roundTripNanos / 1e9;
    }

    /**
     * Returns the read size that keeps the CPU time per byte low: every request has a fixed cost in the daemon and on the source. It stays
     * within what is {@link #worthwhile}, and is small on a slow link and 0 before the link is measured.
     */
    int efficientBytes() {
        double bytes = Math.min(bestPerSecond * EFFICIENT_NANOS / 1e9, worthwhileBytes());
        return Math.max(0, Integer.highestOneBit((int) Math.min(USUAL_BYTES, bytes)) - FRAME_BYTES);
    }

    /**
     * Returns whether a partition may have one more read. Each may have one as long as there are not far too many; beyond that each has
     * the same share.
     *
     * @param own reads of the partition
     * @param all reads of all partitions
     * @param partitions that are read ahead
     */
    boolean allows(int own, int all, int partitions) {
        return own == 0 ? all < 2 * reads : all < reads && own < Math.max(1, reads / partitions);
    }
}
