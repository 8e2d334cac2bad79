// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.bridge.server;

import io.kmirrord.bridge.timers.Coalescer;
import io.kmirrord.bridge.wire.Request;
import java.time.Duration;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/**
 * Wakes the followers once for small appends that arrive together. A follower's fetch visits all partitions of its session, so it costs far
 * more than such an append. Thread-safe; never throws.
 */
final class WakeUps {
    /** Followers should fetch a larger append while the next one is written. */
    private static final int SMALL_BYTES = 256 << 10;

    private final Coalescer coalescer = new Coalescer(this::schedule, this::wake);
    private final LogLimiter limiter;
    /** Needs no shutdown, because its thread ends when idle. */
    private final ScheduledThreadPoolExecutor timer =
            new ScheduledThreadPoolExecutor(1, task -> BridgeThreads.daemon("wake", task));

    WakeUps(LogLimiter limiter) {
        this.limiter = limiter;
        timer.setKeepAliveTime(1, TimeUnit.SECONDS);
        timer.allowCoreThreadTimeOut(true);
    }

    /** Returns whether a request shares its wake-up. */
    static boolean covers(Request request) {
        return request instanceof Request.Append append && append.records().remaining() < SMALL_BYTES;
    }

    /** Announces a covered append. Each call needs one call of {@link #finished}. */
    void expect() {
        coalescer.hold();
    }

    void defer(Runnable wakeUp) {
        coalescer.add(wakeUp);
    }

    /** Reports that an append has succeeded or failed. The last one wakes the followers, on the calling thread. */
    void finished() {
        coalescer.release();
    }

    private void schedule(Runnable task, Duration delay) {
        try {
            Future<?> unused = timer.schedule(task, delay.toNanos(), TimeUnit.NANOSECONDS);
        } catch (Throwable e) {
            limiter.error("thread", "storage bridge: no thread to delay a wake-up of followers", e);
            task.run();
        }
    }

    private void wake() {
        for (Runnable wakeUp : coalescer.take()) {
            try {
                wakeUp.run();
            } catch (Throwable e) {
                limiter.error(
                        "wake",
                        "storage bridge: waking the followers failed; they fetch when their requests expire",
                        e);
            }
        }
    }
}
