// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.bridge.kafka.ops;

import org.jspecify.annotations.Nullable;

/**
 * The bridge's state for a partition that this node leads: the client that may append, the barrier of the last truncation, and the restart
 * that emptied the log. Guarded by its own monitor, which is taken before every lock of the broker and never held while waiting.
 */
final class PartitionSlot {
    /** Compared by identity: a partition that was offline or deleted comes back as another object. */
    private @Nullable Object partition;

    private int leaderEpoch = -1;
    private long token;
    private int epochAboveUploads = -1;
    private @Nullable CutBarrier barrier;
    private @Nullable Restart restart;
    private LogFlush.@Nullable Flushed flushed;

    /** Registers the token for a leader epoch, and invalidates the previous token. */
    void open(Object of, int epoch, long newToken) {
        partition = of;
        leaderEpoch = epoch;
        token = newToken;
        epochAboveUploads = -1;
    }

    /** Notes that the token's appends up to an epoch are above the uploaded offsets. */
    void aboveUploads(long shown, int epoch) {
        if (shown == token) {
            epochAboveUploads = epoch;
        }
    }

    boolean isAboveUploads(int epoch) {
        return epoch <= epochAboveUploads;
    }

    /** Invalidates the token. */
    void close() {
        token = 0;
    }

    /** Returns true for the token that {@link #open} registered, while its leader epoch lasts. */
    @SuppressWarnings("ReferenceEquality") // A recreated partition is another object.
    boolean accepts(Object of, int epoch, long shown) {
        return token != 0 && shown == token && partition == of && leaderEpoch == epoch;
    }

    @Nullable
    CutBarrier barrier() {
        return barrier;
    }

    void barrier(@Nullable CutBarrier pending) {
        barrier = pending;
    }

    /** Returns the last restart, or null if there was none or another truncation has happened since. It outlives its barriers. */
    @Nullable
    Restart restart() {
        return restart;
    }

    void restart(@Nullable Restart last) {
        restart = last;
    }

    /** Returns the log state that a stop last flushed, so that its steps without a write do not flush again. */
    synchronized LogFlush.@Nullable Flushed flushed() {
        return flushed;
    }

    synchronized void flushed(LogFlush.Flushed content) {
        flushed = content;
    }
}
