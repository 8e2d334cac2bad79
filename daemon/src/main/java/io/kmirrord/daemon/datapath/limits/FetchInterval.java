// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.datapath.limits;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.LongSupplier;

/**
 * Times the rounds of one mirror. The rounds follow the wall clock, with a different phase for each daemon, so that the daemons do not all
 * load a broker at the same moment. Whatever that clock shows, no wait exceeds one interval. Thread-safe; does not block.
 */
public final class FetchInterval {
    /** Multiples of the golden ratio spread any number of consecutive node ids evenly. */
    private static final double PHASE_STEP = 0.618034;

    private final double phase;
    private final LongSupplier wallMs;
    private final BiConsumer<Runnable, Duration> timer;
    private final List<Runnable> waiting = new ArrayList<>();
    private long intervalMs;
    private int suspensions;

    /** @param timer runs a task after a delay, on any thread but not within the call */
    public FetchInterval(int nodeId, LongSupplier wallMs, BiConsumer<Runnable, Duration> timer) {
        phase = (nodeId * PHASE_STEP) % 1;
        this.wallMs = wallMs;
        this.timer = timer;
    }

    /** Sets the interval; 0 disables rounds. A shorter one ends the current wait. */
    public synchronized void set(long ms) {
        if (ms < intervalMs) {
            timer.accept(this::startRound, Duration.ZERO);
        }
        intervalMs = ms;
    }

    /** Ends the current wait, and disables rounds for a time. */
    public synchronized void suspend(Duration time) {
        suspensions++;
        timer.accept(this::startRound, Duration.ZERO);
        timer.accept(this::resume, time);
    }

    private synchronized void resume() {
        suspensions--;
    }

    /** Returns the interval that applies now, in milliseconds. */
    public synchronized long millis() {
        return suspensions > 0 ? 0 : intervalMs;
    }

    /**
     * Schedules a task for the start of the next round.
     *
     * @return false if rounds are disabled; the task is then not run
     */
    public synchronized boolean atNextRound(Runnable task) {
        long ms = millis();
        if (ms == 0) {
            return false;
        }
        if (waiting.isEmpty()) {
            long elapsedMs = Math.floorMod(wallMs.getAsLong() - (long) (phase * ms), ms);
            timer.accept(this::startRound, Duration.ofMillis(ms - elapsedMs));
        }
        waiting.add(task);
        return true;
    }

    /** Returns the wall clock, in milliseconds. It can jump in either direction. */
    public long nowMs() {
        return wallMs.getAsLong();
    }

    /** Schedules a task after a delay. */
    public void schedule(Runnable task, Duration delay) {
        timer.accept(task, delay);
    }

    private void startRound() {
        List<Runnable> due;
        synchronized (this) {
            due = List.copyOf(waiting);
            waiting.clear();
        }
        due.forEach(Runnable::run);
    }
}
