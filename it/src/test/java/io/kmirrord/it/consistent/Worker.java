// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.consistent;

import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.consumer.CloseOptions;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.producer.Producer;
import org.jspecify.annotations.Nullable;

/** A thread of an application, whose failure fails the test. Thread-safe. */
final class Worker {
    private final CountDownLatch stopping = new CountDownLatch(1);
    private final Thread thread;
    private volatile boolean killed;
    private volatile @Nullable Exception failure;

    /** The work of the thread, which loops while {@link #runsAfter} returns true. */
    interface Body {
        void run(Worker worker) throws InterruptedException;
    }

    private Worker(String name, Body body) {
        thread = new Thread(() -> run(body), name);
        thread.setDaemon(true);
    }

    static Worker start(String name, Body body) {
        Worker worker = new Worker(name, body);
        worker.thread.start();
        return worker;
    }

    private void run(Body body) {
        try {
            body.run(this);
        } catch (InterruptedException | RuntimeException e) {
            // An exception is how a killed worker leaves a blocking call.
            if (!killed) {
                failure = e;
            }
        }
    }

    /** Paces the load; returns false once the worker has to stop. */
    boolean runsAfter(long pauseMs) throws InterruptedException {
        return !stopping.await(pauseMs, TimeUnit.MILLISECONDS);
    }

    /** Returns how long the worker's clients may take to close: no time at all if their cluster is dead. */
    Duration closeTimeout() {
        return killed ? Duration.ZERO : Await.TIMEOUT;
    }

    /** An interrupt fails the first call. A consumer that stayed open would keep its membership when its cluster returns. */
    void close(Producer<?, ?> producer, Consumer<?, ?> consumer) {
        try {
            producer.close(closeTimeout());
        } finally {
            consumer.close(CloseOptions.timeout(closeTimeout()));
        }
    }

    void requireHealthy() {
        if (failure != null) {
            throw new AssertionError(thread.getName() + " failed", failure);
        }
    }

    /** Lets the current iteration finish, and waits for the thread. */
    void stop() {
        stopping.countDown();
        Await.until(thread.getName() + " has stopped", () -> !thread.isAlive());
        requireHealthy();
    }

    /** Interrupts the current iteration, and does not wait. */
    void kill() {
        killed = true;
        stopping.countDown();
        thread.interrupt();
    }
}
