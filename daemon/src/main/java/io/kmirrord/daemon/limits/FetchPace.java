// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.limits;

import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.function.BiConsumer;
import java.util.function.LongSupplier;

/**
 * Holds fetches back where limits of bytes per second ask for it: that of a mirror, that of the daemon, and one for copies that are far
 * behind, which gives way to clients of the local broker. Partitions take turns in the order in which they asked, whatever their mirror
 * and source. Those that are nearly up to date go first, and up to a second's bytes in advance, so that they do not wait behind large
 * copies. Thread-safe; no method blocks.
 */
public final class FetchPace {
    private static final Duration TICK = Duration.ofMillis(5);
    private static final long ADVANCE_NANOS = 1_000_000_000;

    private final LongSupplier nanos;
    private final BiConsumer<Runnable, Duration> timer;
    private final Map<String, Mirror> mirrors = new HashMap<>();
    private final Limit all;
    private final Limit clients;
    private long requested;
    private long catchUpBytes;
    private boolean ticking;

    /** Reasons for which a fetch waits. */
    public enum Reason {
        MIRROR,
        DAEMON,
        CLIENTS
    }

    /**
     * State of the limits at one moment. Immutable.
     *
     * @param catchUpBytesPerSecond what copies that are far behind may fetch beside clients of the local broker; 0: no limit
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
     * Makes one without limits.
     *
     * @param nanos monotonic clock
     * @param timer runs a task after a delay, on any thread
     */
    public FetchPace(LongSupplier nanos, BiConsumer<Runnable, Duration> timer) {
        this.nanos = nanos;
        this.timer = timer;
        all = new Limit(nanos.getAsLong());
        clients = new Limit(nanos.getAsLong());
    }

    /** Sets what the daemon fetches in a second at most, over all mirrors; 0: no limit. */
    public synchronized void limitAll(long bytesPerSecond) {
        all.set(bytesPerSecond, nanos.getAsLong());
    }

    /** Sets the same for copies that are far behind. */
    public synchronized void limitCatchUp(long bytesPerSecond) {
        clients.set(bytesPerSecond, nanos.getAsLong());
    }

    /** Returns the part of a mirror; it stays the same for ever. */
    public synchronized Mirror of(String mirror) {
        return mirrors.computeIfAbsent(mirror, name -> new Mirror(nanos.getAsLong()));
    }

    /** Returns the bytes that copies which were far behind have fetched so far. */
    public synchronized long catchUpBytes() {
        return catchUpBytes;
    }

    /** Returns the bytes that copies which are far behind still have to get. */
    public synchronized long behind() {
        return mirrors.values().stream()
                .flatMap(mirror -> mirror.behind.values().stream())
                .mapToLong(Long::longValue)
                .sum();
    }

    /** Returns what is limited now. */
    public synchronized Status status() {
        long now = nanos.getAsLong();
        Map<String, Map<Reason, Integer>> counts = new HashMap<>();
        mirrors.forEach((name, mirror) -> mirror.waiting.forEach(fetch -> {
            Reason reason = !mirror.limit.allows(fetch, now)
                    ? Reason.MIRROR
                    : !all.allows(fetch, now) ? Reason.DAEMON : Reason.CLIENTS;
            counts.computeIfAbsent(name, first -> new HashMap<>()).merge(reason, 1, Integer::sum);
        }));
        return new Status(clients.bytesPerSecond, counts);
    }

    /** Lets go whoever may. */
    private synchronized void release() {
        long now = nanos.getAsLong();
        for (Optional<Mirror> next = next(now); next.isPresent(); next = next(now)) {
            Fetch fetch = next.get().waiting.remove();
            next.get().spend(fetch.bytes, fetch.farBehind);
            fetch.go.run();
        }
        if (!ticking && mirrors.values().stream().anyMatch(mirror -> !mirror.waiting.isEmpty())) {
            ticking = true;
            timer.accept(this::tick, TICK);
        }
    }

    private synchronized void tick() {
        ticking = false;
        release();
    }

    /** Returns the mirror whose first fetch is the next to go, if one may go now. */
    private Optional<Mirror> next(long now) {
        return mirrors.values().stream()
                .filter(mirror -> !mirror.waiting.isEmpty() && mirror.allows(mirror.waiting.element(), now))
                .min(Comparator.comparing(mirror -> mirror.waiting.element(), Fetch.ORDER));
    }

    private record Fetch(long number, long bytes, boolean farBehind, Runnable go) {
        private static final Comparator<Fetch> ORDER =
                Comparator.comparing(Fetch::farBehind).thenComparing(Fetch::number);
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
        private final PriorityQueue<Fetch> waiting = new PriorityQueue<>(Fetch.ORDER);
        private final Limit limit;
        private final Map<Object, Long> behind = new HashMap<>();

        private Mirror(long now) {
            limit = new Limit(now);
        }

        /** Sets what this daemon fetches for the mirror in a second at most; 0: no limit. */
        public void limit(long bytesPerSecond) {
            synchronized (FetchPace.this) {
                limit.set(bytesPerSecond, nanos.getAsLong());
            }
        }

        /**
         * Asks for the turn of a partition, which has one fetch waiting at most.
         *
         * @param bytes counted from its turn on; what really came is corrected with {@link #spent}
         * @param farBehind whether the copy still has much to get
         * @param go called at its turn, maybe within this call; must not block
         * @return true: no limit concerns it, it may go at once, and {@code go} is not called
         */
        public boolean turn(long bytes, boolean farBehind, Runnable go) {
            synchronized (FetchPace.this) {
                if (smallest(farBehind) == 0) {
                    spend(bytes, farBehind);
                    return true;
                }
                waiting.add(new Fetch(requested++, bytes, farBehind, go));
                release();
                return false;
            }
        }

        /**
         * Says how much some of the mirror's copies still have to get.
         *
         * @param copies any object that stands for them
         * @param bytes of those that are far behind; 0 when the copies end
         */
        public void behind(Object copies, long bytes) {
            synchronized (FetchPace.this) {
                if (bytes == 0) {
                    behind.remove(copies);
                } else {
                    behind.put(copies, bytes);
                }
            }
        }

        /** Counts bytes that came without being counted before; below 0: that were counted and did not come. */
        public void spent(long bytes, boolean farBehind) {
            synchronized (FetchPace.this) {
                spend(bytes, farBehind);
            }
        }

        /** Returns the smallest limit that concerns a copy, in bytes per second; 0: none does. */
        public long smallest(boolean farBehind) {
            synchronized (FetchPace.this) {
                long smallest = Long.MAX_VALUE;
                for (Limit one : new Limit[] {limit, all, clients}) {
                    if (one.bytesPerSecond > 0 && (farBehind || one != clients)) {
                        smallest = Math.min(smallest, one.bytesPerSecond);
                    }
                }
                return smallest == Long.MAX_VALUE ? 0 : smallest;
            }
        }

        private boolean allows(Fetch fetch, long now) {
            return limit.allows(fetch, now)
                    && all.allows(fetch, now)
                    && (!fetch.farBehind || clients.allows(fetch, now));
        }

        private void spend(long bytes, boolean farBehind) {
            long now = nanos.getAsLong();
            limit.spend(bytes, now);
            all.spend(bytes, now);
            if (farBehind) {
                clients.spend(bytes, now);
                catchUpBytes += bytes;
            }
        }
    }
}
