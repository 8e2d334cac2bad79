// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.bridge.kafka.ops;

import java.util.concurrent.ExecutorService;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/** Creates the threads that wait for a controller. They are daemon threads that exit when idle. Stateless. */
final class ControllerThreads {
    /** More than the number of requests that a bridge admits. */
    private static final int MOST_WAITING = 10_000;

    private ControllerThreads() {}

    /** Returns a pool that throws {@link RejectedExecutionException} while its queue is full. */
    static ExecutorService pool(String role, int threads) {
        ThreadPoolExecutor pool = new ThreadPoolExecutor(
                threads, threads, 60, TimeUnit.SECONDS, new LinkedBlockingQueue<>(MOST_WAITING), task -> {
                    Thread thread = new Thread(task, "kmirrord-bridge-" + role);
                    thread.setDaemon(true);
                    return thread;
                });
        pool.allowCoreThreadTimeOut(true);
        return pool;
    }
}
