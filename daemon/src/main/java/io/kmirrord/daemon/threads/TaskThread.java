// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.threads;

import io.kmirrord.protocol.Backoff;
import io.kmirrord.statetopic.kafka.Threads;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * Runs tasks one after the other, on a thread of its own, for as long as a lease lasts. Tasks are blocking code; their calls go
 * through {@link Calls}. One that fails is logged, once while the reason stays the same, and runs again after a back-off.
 * Thread-safe.
 */
public final class TaskThread implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(TaskThread.class);

    private final String owner;
    private final long startedNs = System.nanoTime();
    private final Thread thread;
    /** When each task is to run next, on {@link #nowNs}; those that only run on request are absent. */
    private final Map<Task, Long> due = new HashMap<>();
    /** Confined to the thread. */
    private final Map<Task, Failure> failures = new HashMap<>();

    /**
     * A task.
     *
     * @param name subject of log lines about failures, such as "discovery of topics"
     * @param isRequest whether an operator waits for it: then it runs before others that are due
     * @param backoff between attempts while it fails
     * @param work returns after which time it runs again; null: not before {@link #soon} is called
     */
    public record Task(String name, boolean isRequest, Backoff backoff, Supplier<@Nullable Duration> work) {}

    private record Failure(int number, String why) {}

    /**
     * Starts the thread.
     *
     * @param name of the thread
     * @param owner of the tasks, for the log, such as "mirror m"
     */
    public TaskThread(String name, String owner) {
        this.owner = owner;
        this.thread = Threads.daemon(name, this::loop);
        thread.start();
    }

    /** Runs a task as soon as the tasks before it are done. One that is running now runs once more. */
    public void soon(Task task) {
        after(Duration.ZERO, task);
    }

    /** Runs a task after a delay, unless it is to run earlier anyway. */
    public synchronized void after(Duration delay, Task task) {
        due.merge(task, nowNs() + delay.toNanos(), Math::min);
        notifyAll();
    }

    /** Ends the lease: the call that a task waits for, and all later ones, throw {@link LeaseEnded}. Does not block. */
    @Override
    public void close() {
        thread.interrupt();
    }

    private long nowNs() {
        return System.nanoTime() - startedNs;
    }

    private void loop() {
        try {
            while (true) {
                Task task = next();
                Duration again = run(task);
                if (again != null) {
                    after(again, task);
                }
            }
        } catch (InterruptedException | LeaseEnded e) {
            LOG.debug("{}: {} ends", owner, thread.getName());
        }
    }

    private synchronized Task next() throws InterruptedException {
        while (true) {
            long now = nowNs();
            Task next = due.entrySet().stream()
                    .filter(entry -> entry.getValue() <= now)
                    .min(Comparator.<Map.Entry<Task, Long>, Boolean>comparing(
                                    entry -> !entry.getKey().isRequest())
                            .thenComparing(Map.Entry::getValue))
                    .map(Map.Entry::getKey)
                    .orElse(null);
            if (next != null) {
                due.remove(next);
                return next;
            }
            long waitNs = due.values().stream().mapToLong(at -> at - now).min().orElse(Long.MAX_VALUE);
            wait(Math.max(1, TimeUnit.NANOSECONDS.toMillis(waitNs)));
        }
    }

    private @Nullable Duration run(Task task) {
        try {
            Duration again = task.work().get();
            failures.remove(task);
            return again;
        } catch (LeaseEnded e) {
            throw e;
        } catch (RuntimeException | Error e) {
            return failed(task, e);
        }
    }

    private Duration failed(Task task, Throwable problem) {
        Failure before = failures.get(task);
        Failure now = new Failure(before == null ? 1 : before.number() + 1, String.valueOf(problem.getMessage()));
        boolean same = before != null && before.why().equals(now.why());
        if (!same && problem instanceof NoAnswerException failure) {
            LOG.atLevel(failure.isOutage() ? Level.DEBUG : Level.WARN)
                    .log("{}: {}: {}; retrying", owner, task.name(), now.why());
        } else if (!same) {
            LOG.error("{}: {} failed; this is a bug in kmirrord, please report it", owner, task.name(), problem);
        }
        failures.put(task, now);
        return task.backoff().delay(now.number(), ThreadLocalRandom.current());
    }
}
