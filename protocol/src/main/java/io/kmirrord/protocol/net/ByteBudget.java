// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.protocol.net;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Bytes of fetch responses that may be in memory or in flight, across all sessions that share it ({@code fetch.memory.bytes}): the bound
 * does not grow with the number of partitions. Reservations are granted in request order. A response may exceed its reservation (the first
 * batch is returned whole): the excess is counted, and delays later reservations until it is released. Thread-safe; futures complete on the
 * thread that released bytes.
 */
public final class ByteBudget {

    private record Waiter(int bytes, CompletableFuture<Reservation> future) {}

    private final long limit;
    /** Guarded by this. */
    private final Deque<Waiter> waiters = new ArrayDeque<>();
    /** Guarded by this; above {@link #limit} only by oversized responses. */
    private long reserved;
    /** Part of {@link #reserved} that was taken as spare. Guarded by this. */
    private long spare;

    /**
     * @param limitBytes above 0
     */
    public ByteBudget(long limitBytes) {
        if (limitBytes <= 0) {
            throw new IllegalArgumentException("fetch memory of " + limitBytes + " bytes; accepted: above 0");
        }
        this.limit = limitBytes;
    }

    /**
     * Reserves bytes, after all earlier requests.
     *
     * @param bytes above 0, at most the limit
     * @return completes when there is room; cancel it to leave the queue
     */
    public CompletableFuture<Reservation> reserve(int bytes) {
        if (bytes <= 0 || bytes > limit) {
            throw new IllegalArgumentException(
                    "a fetch of " + bytes + " bytes; accepted: 1 to " + limit + " (fetch.memory.bytes)");
        }
        CompletableFuture<Reservation> future = new CompletableFuture<>();
        synchronized (this) {
            waiters.add(new Waiter(bytes, future));
        }
        Futures.onDone(future, granted -> {}, left -> grant());
        grant();
        return future;
    }

    /**
     * Reserves bytes that no other fetch needs now: nothing while others wait, and no more than three quarters of the limit in total. Data
     * that is fetched ahead is held until the preceding data has arrived, and thus never blocks that data.
     *
     * @param bytes above 0
     * @return null if there is no room
     */
    public synchronized @Nullable Reservation reserveSpare(int bytes) {
        if (!waiters.isEmpty() || bytes > limit - reserved || bytes > limit - limit / 4 - spare) {
            return null;
        }
        reserved += bytes;
        spare += bytes;
        return new Reservation(bytes, true);
    }

    private void add(long bytes, boolean asSpare) {
        synchronized (this) {
            reserved += bytes;
            spare += asSpare ? bytes : 0;
        }
        if (bytes < 0) {
            grant();
        }
    }

    private void grant() {
        List<Waiter> granted = new ArrayList<>();
        synchronized (this) {
            waiters.removeIf(w -> w.future().isDone());
            while (!waiters.isEmpty() && waiters.getFirst().bytes() <= limit - reserved) {
                Waiter next = waiters.removeFirst();
                reserved += next.bytes();
                granted.add(next);
            }
        }
        for (Waiter waiter : granted) {
            Reservation reservation = new Reservation(waiter.bytes(), false);
            if (!waiter.future().complete(reservation)) {
                reservation.release();
            }
        }
    }

    /** The bound, bytes. */
    public long limitBytes() {
        return limit;
    }

    /** Reserved now, bytes; above the limit only by oversized first batches. */
    public synchronized long reservedBytes() {
        return reserved;
    }

    /** Fetches that wait for their reservation. */
    public synchronized int waiting() {
        return waiters.size();
    }

    /** Bytes taken from the budget until {@link #release}. Thread-safe. */
    public final class Reservation {

        /** Guarded by this reservation; 0 once released. */
        private int bytes;

        private final boolean asSpare;

        private Reservation(int bytes, boolean asSpare) {
            this.bytes = bytes;
            this.asSpare = asSpare;
        }

        /**
         * Sets the actual size: shrinking releases bytes, and growing takes bytes without waiting. Has no effect after the release.
         *
         * @param newBytes above 0
         */
        public void resize(int newBytes) {
            int difference;
            synchronized (this) {
                difference = bytes == 0 ? 0 : newBytes - bytes;
                bytes += difference;
            }
            add(difference, asSpare);
        }

        /** Releases all bytes. Idempotent. */
        public void release() {
            int held;
            synchronized (this) {
                held = bytes;
                bytes = 0;
            }
            add(-held, asSpare);
        }
    }
}
