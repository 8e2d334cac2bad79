// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.threads;

import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.time.Duration;

/**
 * Keeps a periodic task to a small share of a core, however many partitions it checks: the pause between two runs grows with the CPU time
 * that a run takes. Time that a run waits for a busy machine does not count, and neither does a single run that takes longer than the one
 * before, as the first ones of a process do. Not thread-safe.
 */
public final class CpuShare {
    /** A task runs once in 400 times its own CPU time. */
    private static final int PART = 400;
    /** Longest pause, as a multiple of the shortest. */
    private static final int MOST = 20;

    private static final ThreadMXBean THREADS = ManagementFactory.getThreadMXBean();

    private long lastNanos;
    private long usualNanos;

    /** Does the work once, and measures it. */
    public void run(Runnable work) {
        long before = THREADS.getCurrentThreadCpuTime();
        try {
            work.run();
        } finally {
            took(THREADS.getCurrentThreadCpuTime() - before);
        }
    }

    /** Records the CPU time of a run. */
    void took(long nanos) {
        usualNanos = Math.min(lastNanos, nanos);
        lastNanos = nanos;
    }

    /**
     * Returns the pause until the next run.
     *
     * @param pause the pause if runs are short
     */
    public Duration pause(Duration pause) {
        long wanted = Math.max(pause.toNanos(), usualNanos * PART);
        return Duration.ofNanos(Math.min(wanted, pause.toNanos() * MOST));
    }
}
