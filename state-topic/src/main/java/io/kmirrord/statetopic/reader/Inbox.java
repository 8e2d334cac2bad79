// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.statetopic.reader;

import java.time.Duration;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Tasks for the view's thread. Adding is thread-safe; only that thread removes tasks. */
final class Inbox {
    private final BlockingQueue<Runnable> tasks = new LinkedBlockingQueue<>();

    void add(Runnable task) {
        tasks.add(task);
    }

    /** Runs the queued tasks. */
    void drain() {
        for (Runnable task = tasks.poll(); task != null; task = tasks.poll()) {
            task.run();
        }
    }

    /** Waits up to the given time for a task, then runs the queued tasks. Returns immediately when interrupted. */
    void await(Duration time) {
        @Nullable Runnable first;
        try {
            first = tasks.poll(time.toNanos(), TimeUnit.NANOSECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return;
        }
        if (first != null) {
            first.run();
            drain();
        }
    }
}
