// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.datapath.limits;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.function.BiConsumer;
import java.util.function.LongSupplier;
import java.util.stream.Stream;

/**
 * Delays fetches to enforce three limits in bytes per second: the mirror's, the daemon's, and the catch-up limit, which yields to clients
 * of the local broker. Partitions take turns in request order, regardless of their mirror and source. Those that are nearly caught up go
 * first, and may borrow up to one second's bytes, so that they do not wait behind large catch-ups. Fetches that a partition's
 * {@link Allowance} pays for are exempt from the catch-up limit, but not from the other two. Thread-safe; no method blocks.
 */
public final class FetchPace {
    private static final Duration TICK = Duration.ofMillis(5);
    private static final long ADVANCE_NANOS = 1_000_000_000;
    /** Thousands of fetches can wait, so their allowances are not checked at every tick. */
    private static final long REVIEW_NANOS = 50_000_000;

    private final LongSupplier nanos;
    private final BiConsumer<Runnable, Duration> timer;
    private final Map<String, Mirror> mirrors = new HashMap<>();
    private final Limit all;
    private final Limit clients;
    private int nodeId;
    private long requested;
    private long catchUpBytes;
    private long paidBytes;
    private long committedBytes;
    private boolean ticking;
    private long reviewedNanos;

    /** Reasons for which a fetch waits. */
    public enum Reason {
        MIRROR,
        DAEMON,
        CLIENTS
    }

    /**
     * State of the limits at one moment. Immutable.
     *
     * @param catchUpBytesPerSecond the limit of catch-ups beyond their allowances; 0: no limit
     * @param waiting partitions whose next fetch waits, by mirror and reason; those that are 0 are absent
     */
    public record Status(long catchUpBytesPerSecond, Map<String, Map<Reason, Integer>> waiting) {
        /** Nothing is limited. */
        public static final Status NONE = new Status(0, Map.of());

        public Status {
            waiting = Map.copyOf(waiting);
        }
    }

    /**
     * Creates an instance without limits.
     *
     * @param nanos monotonic clock
     * @param timer runs a task after a delay, on any thread
     */
    public FetchPace(LongSupplier nanos, BiConsumer<Runnable, Duration> timer) {
        this.nanos = nanos;
        this.timer = timer;
        all = new Limit(nanos.getAsLong());
        clients = new Limit(nanos.getAsLong());
        reviewedNanos = nanos.getAsLong();
    }

    /** Sets the daemon's limit over all mirrors, in bytes per second; 0: no limit. */
    public synchronized void limitAll(long bytesPerSecond) {
        all.set(bytesPerSecond, nanos.getAsLong());
    }

    /** Sets the limit of catch-ups, in bytes per second; 0: no limit. */
    public synchronized void limitCatchUp(long bytesPerSecond) {
        clients.set(bytesPerSecond, nanos.getAsLong());
    }

    /** Sets the local broker's id, which selects the phase of the rounds; to be called before {@link #of}. */
    public synchronized void stagger(int brokerId) {
        nodeId = brokerId;
    }

    /** Returns the limits of a mirror, always as the same instance. */
    public synchronized Mirror of(String mirror) {
        return mirrors.computeIfAbsent(mirror, name -> new Mirror(nanos.getAsLong()));
    }

    /** Returns the bytes that catch-ups have fetched so far beyond their allowances. */
    public synchronized long catchUpBytes() {
        return catchUpBytes;
    }

    /** Returns the bytes that catch-ups have fetched so far within their allowances. */
    public synchronized long paidBytes() {
        return paidBytes;
    }

    /** Returns the bytes of catch-ups that the high watermarks have passed so far. */
    public synchronized long committedBytes() {
        return committedBytes;
    }

    /** Returns the current state of the limits. */
    public synchronized Status status() {
        long now = nanos.getAsLong();
        Map<String, Map<Reason, Integer>> counts = new HashMap<>();
        mirrors.forEach((name, mirror) -> mirror.waiting().forEach(fetch -> {
            Reason reason = !mirror.limit.allows(fetch, now)
                    ? Reason.MIRROR
                    : !all.allows(fetch, now) ? Reason.DAEMON : Reason.CLIENTS;
            counts.computeIfAbsent(name, first -> new HashMap<>()).merge(reason, 1, Integer::sum);
        }));
        return new Status(clients.bytesPerSecond, counts);
    }

    /** Releases all fetches that the limits allow. */
    private synchronized void release() {
        long now = nanos.getAsLong();
        if (now - reviewedNanos >= REVIEW_NANOS) {
            reviewedNanos = now;
            mirrors.values().forEach(mirror -> mirror.review(now));
        }
        for (Optional<Fetch> next = next(now); next.isPresent(); next = next(now)) {
            next.get().mirror.start(next.get(), now);
        }
        mirrors.values().forEach(mirror -> mirror.countYielding(now));
        if (!ticking && mirrors.values().stream().anyMatch(Mirror::isWaiting)) {
            ticking = true;
            timer.accept(this::tick, TICK);
        }
    }

    private synchronized void tick() {
        ticking = false;
        release();
    }

    /** Returns the next fetch, if the limits allow one now. */
    private Optional<Fetch> next(long now) {
        return mirrors.values().stream().flatMap(mirror -> mirror.allowed(now)).min(Fetch.ORDER);
    }

    private record Fetch(Mirror mirror, long number, long bytes, boolean farBehind, Allowance allowance, Runnable go) {
        private static final Comparator<Fetch> ORDER =
                Comparator.comparing(Fetch::farBehind).thenComparingLong(Fetch::number);
    }

    private static final class Limit {
        private Rate rate;
        private long bytesPerSecond;

        private Limit(long now) {
            rate = new Rate(now);
        }

        private void set(long limit, long now) {
            double owed = bytesPerSecond == 0 ? 0 : rate.after(0, bytesPerSecond, now) / 1e9 * bytesPerSecond;
            bytesPerSecond = limit;
            rate = new Rate(now);
            spend((long) owed, now);
        }

        private boolean allows(Fetch fetch, long now) {
            return bytesPerSecond == 0 || rate.after(0, bytesPerSecond, now) <= (fetch.farBehind ? 0 : ADVANCE_NANOS);
        }

        private void spend(long bytes, long now) {
            if (bytesPerSecond > 0) {
                rate.after(bytes, bytesPerSecond, now);
            }
        }
    }

    /** Limits and fetches of one mirror. Thread-safe. */
    public final class Mirror {
        /** Fetches that wait only for the limits of the mirror and the daemon. */
        private final Queue<Fetch> exempt = new PriorityQueue<>(Fetch.ORDER);
        /** Fetches that also wait for the catch-up limit, oldest first. */
        private final Queue<Fetch> yielding = new ArrayDeque<>();

        private final Limit limit;
        private final FetchInterval interval = new FetchInterval(nodeId, System::currentTimeMillis, timer);
        /** The time in which only the catch-up limit has delayed fetches, up to {@link #countedNanos}. */
        private long yieldedNanos;

        private long countedNanos;
        private boolean heldByClients;

        private Mirror(long now) {
            limit = new Limit(now);
        }

        /** Returns the timing of the mirror's rounds. */
        public FetchInterval interval() {
            return interval;
        }

        /** Sets this daemon's limit for the mirror, in bytes per second; 0: no limit. */
        public void limit(long bytesPerSecond) {
            synchronized (FetchPace.this) {
                limit.set(bytesPerSecond, nanos.getAsLong());
            }
        }

        /**
         * Requests a turn for a partition, which has at most one waiting fetch.
         *
         * @param bytes counted when its turn starts; {@link #spent} corrects this to the actual size
         * @param farBehind whether the partition has a large backlog
         * @param allowance of the partition
         * @param go called at its turn, possibly within this call; must not block
         * @return true if no limit applies; the fetch may then start immediately, and {@code go} is not called
         */
        public boolean turn(long bytes, boolean farBehind, Allowance allowance, Runnable go) {
            synchronized (FetchPace.this) {
                long now = nanos.getAsLong();
                boolean yields = farBehind && !allowance.pay(bytes, now);
                if (smallest() == 0 && (!yields || clients.bytesPerSecond == 0)) {
                    spend(bytes, farBehind, yields);
                    return true;
                }
                allowance.yielded().startWaiting(yieldedNanos(now));
                (yields ? yielding : exempt).add(new Fetch(this, requested++, bytes, farBehind, allowance, go));
                release();
                return false;
            }
        }

        /** Counts bytes that arrived beyond the estimate; negative if fewer arrived than were counted. */
        public void spent(long bytes, boolean farBehind, Allowance allowance) {
            synchronized (FetchPace.this) {
                spend(bytes, farBehind, farBehind && !allowance.correct(bytes));
            }
        }

        /** Counts bytes that the high watermark of a partition with a large backlog has passed. */
        public void committed(long bytes) {
            synchronized (FetchPace.this) {
                committedBytes += bytes;
            }
        }

        /** Returns the smaller of the mirror's and the daemon's limit, in bytes per second; 0: neither is set. */
        public long smallest() {
            synchronized (FetchPace.this) {
                return smaller(limit.bytesPerSecond, all.bytesPerSecond);
            }
        }

        /** Returns the smallest limit for a partition that is far behind, in bytes per second; 0: it has none. */
        public long smallest(Allowance allowance) {
            synchronized (FetchPace.this) {
                return clients.bytesPerSecond == 0
                        ? smallest()
                        : smaller(smallest(), Math.max(clients.bytesPerSecond, allowance.bytesPerSecond()));
            }
        }

        private static long smaller(long one, long other) {
            return one == 0 || other == 0 ? Math.max(one, other) : Math.min(one, other);
        }

        private Stream<Fetch> waiting() {
            return Stream.concat(exempt.stream(), yielding.stream());
        }

        private boolean isWaiting() {
            return !exempt.isEmpty() || !yielding.isEmpty();
        }

        private long yieldedNanos(long now) {
            return yieldedNanos + (heldByClients ? now - countedNanos : 0);
        }

        /** To be called when no further fetch may start. */
        private void countYielding(long now) {
            yieldedNanos = yieldedNanos(now);
            countedNanos = now;
            Fetch first = yielding.peek();
            heldByClients = first != null && limit.allows(first, now) && all.allows(first, now);
        }

        /** Exempts the waiting fetches that their allowances can pay for by now. */
        private void review(long now) {
            for (int left = yielding.size(); left > 0; left--) {
                Fetch fetch = yielding.remove();
                fetch.allowance.yielded().waitedUntil(yieldedNanos(now), now);
                (fetch.allowance.pay(fetch.bytes, now) ? exempt : yielding).add(fetch);
            }
        }

        /** Returns the first fetch of each queue, if it may start now. */
        private Stream<Fetch> allowed(long now) {
            return Stream.concat(
                            Stream.ofNullable(exempt.peek()),
                            Stream.ofNullable(yielding.peek()).filter(fetch -> clients.allows(fetch, now)))
                    .filter(fetch -> limit.allows(fetch, now) && all.allows(fetch, now));
        }

        /** @param fetch the first of one of the queues */
        private void start(Fetch fetch, long now) {
            boolean yields = fetch.equals(yielding.peek());
            (yields ? yielding : exempt).remove();
            if (yields) {
                fetch.allowance.yielded().waitedUntil(yieldedNanos(now), now);
            }
            spend(fetch.bytes, fetch.farBehind, yields);
            fetch.go.run();
        }

        private void spend(long bytes, boolean farBehind, boolean yields) {
            long now = nanos.getAsLong();
            limit.spend(bytes, now);
            all.spend(bytes, now);
            if (yields) {
                clients.spend(bytes, now);
                catchUpBytes += bytes;
            } else if (farBehind) {
                paidBytes += bytes;
            }
        }
    }
}
