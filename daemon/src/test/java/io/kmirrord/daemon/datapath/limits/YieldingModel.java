// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.datapath.limits;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.Random;
import java.util.function.DoubleUnaryOperator;

/**
 * Runs the real {@link FetchPace}, {@link CatchUpThrottle} and {@link Allowance} in simulated time, between a modelled source and a
 * modelled broker whose producers are always busy. An offset is one byte. Not thread-safe.
 */
final class YieldingModel {
    static final double MB = 1e6;

    private static final long SECOND = 1_000_000_000;
    private static final int TICKS_PER_SECOND = 100;
    private static final long FETCH_BYTES = 1 << 20;
    private static final int REQUESTS_PER_SECOND = 1_000;
    /** Replication above this throughput increases produce latency in proportion. */
    private static final double HARMLESS = 20 * MB;

    private long now;
    private final Queue<Runnable> timers = new ArrayDeque<>();
    private final FetchPace pace = new FetchPace(() -> now, (task, delay) -> timers.add(task));
    private final CatchUpThrottle throttle = new CatchUpThrottle();
    private final Random random = new Random(7);
    private final List<Partition> partitions = new ArrayList<>();
    private final Queue<Partition> inFlight = new ArrayDeque<>();
    private final double capacity;
    private double unusedCapacity;
    private long replicated;
    private long catchUpBytes;
    private long paidBytes;
    private boolean reachable = true;
    private boolean yields = true;

    /** @param capacity bytes per second that the machine can replicate */
    YieldingModel(double capacity) {
        this.capacity = capacity;
    }

    FetchPace pace() {
        return pace;
    }

    /** Adds partitions that share a backlog and a steady write rate evenly. */
    List<Partition> add(int count, double backlog, double bytesPerSecond) {
        double start = seconds();
        return add(count, seconds -> backlog + bytesPerSecond * (seconds - start));
    }

    /** @param written the bytes on the source by a time in seconds */
    List<Partition> add(int count, DoubleUnaryOperator written) {
        List<Partition> added = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            added.add(new Partition(seconds -> written.applyAsDouble(seconds) / count));
        }
        partitions.addAll(added);
        return added;
    }

    double seconds() {
        return (double) now / SECOND;
    }

    static double lag(List<Partition> some) {
        return some.stream().mapToDouble(one -> one.sourceEnd() - one.end).sum();
    }

    void stopYielding() {
        yields = false;
    }

    void outage(int seconds) {
        reachable = false;
        run(seconds);
        reachable = true;
    }

    /** Returns the seconds until no partition lags by more than two seconds and one fetch, or {@code most}. */
    int recover(List<Partition> some, int most) {
        int seconds = 0;
        for (; seconds < most && some.stream().anyMatch(Partition::lags); seconds++) {
            run(1);
        }
        return seconds;
    }

    /** Returns the mean throughput in bytes per second. */
    double run(int seconds) {
        long first = replicated;
        for (int second = 0; second < seconds; second++) {
            long before = replicated;
            for (int tick = 0; tick < TICKS_PER_SECOND; tick++) {
                tick();
            }
            double ms = 2 * Math.max(1, (replicated - before) / HARMLESS) * Math.exp(0.1 * random.nextGaussian());
            long bytes = pace.catchUpBytes() - catchUpBytes;
            catchUpBytes += bytes;
            long paid = pace.paidBytes() - paidBytes;
            paidBytes += paid;
            long limit = throttle.next(
                    1, REQUESTS_PER_SECOND, Math.round(REQUESTS_PER_SECOND * ms * ms), bytes, paid, bytes + paid);
            pace.limitCatchUp(yields ? limit : 0);
            if (reachable) {
                partitions.forEach(Partition::poll);
            }
        }
        return (double) (replicated - first) / seconds;
    }

    private void tick() {
        now += SECOND / TICKS_PER_SECOND;
        for (int due = timers.size(); due > 0; due--) {
            timers.remove().run();
        }
        unusedCapacity = Math.min(0, unusedCapacity) + capacity / TICKS_PER_SECOND;
        while (reachable && unusedCapacity > 0 && !inFlight.isEmpty()) {
            inFlight.remove().respond();
        }
    }

    /** Calls the pace and its allowance as the replication of a partition does. */
    final class Partition {
        private final Allowance allowance = new Allowance();
        private final DoubleUnaryOperator written;
        private long end;
        private long knownEnd;
        private long knownNanos;
        private boolean farBehind;
        private boolean fetching;

        private Partition(DoubleUnaryOperator written) {
            this.written = written;
        }

        private long sourceEnd() {
            return (long) written.applyAsDouble(seconds());
        }

        boolean isYielding() {
            return allowance.yielded().isSignificant(now);
        }

        private boolean lags() {
            return written.applyAsDouble(seconds() - 2) - end > FETCH_BYTES;
        }

        private long counted() {
            return farBehind ? FETCH_BYTES : 0;
        }

        private void fetch() {
            fetching = true;
            farBehind = knownEnd - end > FETCH_BYTES;
            if (pace.of("m").turn(counted(), farBehind, allowance, () -> inFlight.add(this))) {
                inFlight.add(this);
            }
        }

        private void respond() {
            long bytes = Math.min(FETCH_BYTES, sourceEnd() - end);
            pace.of("m").spent(bytes - counted(), farBehind, allowance);
            end += bytes;
            replicated += bytes;
            unusedCapacity -= bytes;
            learnEnd();
            if (knownEnd > end) {
                fetch();
            } else if (bytes > FETCH_BYTES / 8) {
                timers.add(this::fetch);
            } else {
                // Quiet partitions are fetched once a second, which keeps the model fast.
                fetching = false;
            }
        }

        private void learnEnd() {
            knownEnd = sourceEnd();
            knownNanos = now;
            allowance.sourceAt(knownEnd, 1, knownEnd - end > FETCH_BYTES, now);
        }

        /** The daemon requests the end offsets of partitions whose fetches wait. */
        private void poll() {
            if (!fetching) {
                fetch();
            } else if (now - knownNanos > 2 * SECOND) {
                learnEnd();
            }
        }
    }
}
