// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.bridge.timers;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;

/**
 * Collects tasks while work is in progress that may add more, so that they run together. The tasks are due when the last
 * {@linkplain #hold hold} ends, and after {@link #MAX_DELAY} at the latest. Thread-safe; never invokes a callback while holding its lock.
 */
public final class Coalescer {
    /** Bounds the time by which one slow partition or broker delays the others. */
    public static final Duration MAX_DELAY = Duration.ofMillis(5);

    private final BiConsumer<Runnable, Duration> timer;
    private final Runnable onDue;
    private List<Runnable> tasks = new ArrayList<>();
    private int holds;
    private boolean timerRunning;

    /**
     * @param timer runs a task after a delay, on any thread
     * @param onDue {@linkplain #take takes} the tasks and runs them; called on the timer's thread or that of a caller
     */
    public Coalescer(BiConsumer<Runnable, Duration> timer, Runnable onDue) {
        this.timer = timer;
        this.onDue = onDue;
    }

    /** Announces work that may add tasks. Each call needs one call of {@link #release}. */
    public synchronized void hold() {
        holds++;
    }

    /** Adds a task. The caller must have a hold. */
    public synchronized void add(Runnable task) {
        tasks.add(task);
    }

    /** Ends a hold. */
    public void release() {
        boolean due;
        synchronized (this) {
            due = --holds == 0;
            if (tasks.isEmpty() || (timerRunning && !due)) {
                return;
            }
            timerRunning |= !due;
        }
        if (due) {
            onDue.run();
        } else {
            timer.accept(this::expire, MAX_DELAY);
        }
    }

    private void expire() {
        synchronized (this) {
            timerRunning = false;
        }
        onDue.run();
    }

    /** Removes and returns the tasks, oldest first. */
    public synchronized List<Runnable> take() {
        List<Runnable> taken = tasks;
        tasks = new ArrayList<>();
        return taken;
    }
}
