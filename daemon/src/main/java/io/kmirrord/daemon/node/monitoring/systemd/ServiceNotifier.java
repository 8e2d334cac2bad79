// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.node.monitoring.systemd;

import io.kmirrord.statetopic.kafka.Threads;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reports to systemd, or does nothing when the process was not started by it. A message that cannot be sent is logged and has no other
 * effect. Thread-safe; no method blocks except {@link #stopping} and {@link #close}.
 */
public final class ServiceNotifier implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(ServiceNotifier.class);
    private static final Path PROGRAM = Path.of("systemd-notify");
    private static final Duration DEADLINE = Duration.ofSeconds(6);
    private static final Duration STOPPING_DEADLINE = Duration.ofSeconds(1);
    private static final int PROBES_PER_TIMEOUT = 6;

    private final NotifySettings settings;
    private final NotifyCommand command;
    private final ScheduledExecutorService thread;

    ServiceNotifier(Map<String, String> environment, long pid, Path program) {
        settings = NotifySettings.of(environment, pid);
        command = new NotifyCommand(program, DEADLINE);
        thread = new ScheduledThreadPoolExecutor(1, task -> Threads.daemon("kmirrord-notify", task));
    }

    /** Reads the environment of this process; sends nothing yet. */
    public static ServiceNotifier fromEnvironment() {
        return new ServiceNotifier(System.getenv(), ProcessHandle.current().pid(), PROGRAM);
    }

    /**
     * Reports READY, which only means that the process is up: a broker that recovers its logs for an hour must not make systemd kill its
     * daemon. From then on, watchdog notifications are sent while there is no problem.
     *
     * @param liveness reasons to restart the process, empty if there are none; called on this notifier's thread, may block for a few
     *     seconds
     */
    public void ready(Supplier<List<String>> liveness) {
        post(List.of("READY=1", "STATUS=running"));
        settings.watchdog().ifPresent(limit -> {
            long periodNanos = period(limit).toNanos();
            var _ = thread.scheduleAtFixedRate(
                    () -> heartbeat(liveness), periodNanos, periodNanos, TimeUnit.NANOSECONDS);
        });
    }

    /**
     * Returns the time between two probes. With the half that sd_watchdog_enabled(3) suggests, the notification after one
     * failed probe would be due exactly when the watchdog expires.
     */
    static Duration period(Duration watchdog) {
        return watchdog.dividedBy(PROBES_PER_TIMEOUT);
    }

    /** Reports that the process is stopping, and waits up to one second for systemd. To be called before anything else is closed. */
    public void stopping() {
        if (!settings.listening()) {
            return;
        }
        thread.shutdownNow();
        send(new NotifyCommand(command.program(), STOPPING_DEADLINE), List.of("STOPPING=1", "STATUS=stopping"));
    }

    private void heartbeat(Supplier<List<String>> liveness) {
        try {
            List<String> problems = liveness.get();
            if (problems.isEmpty()) {
                send(command, List.of("WATCHDOG=1"));
            } else {
                LOG.error(
                        "withholding the systemd watchdog notification; systemd restarts the daemon if this persists: {}",
                        problems);
            }
        } catch (RuntimeException e) {
            LOG.error("the systemd watchdog check failed; this is a bug in kmirrord, please report it", e);
        }
    }

    private void post(List<String> assignments) {
        if (!settings.listening()) {
            return;
        }
        try {
            thread.execute(() -> send(command, assignments));
        } catch (RejectedExecutionException e) {
            LOG.debug("stopping: {} is not sent any more", assignments);
        }
    }

    private static void send(NotifyCommand command, List<String> assignments) {
        try {
            command.send(assignments);
        } catch (IOException e) {
            LOG.warn("cannot notify systemd of {}: {}", assignments, e.getMessage());
        }
    }

    /** Stops the thread; a message in flight runs until its deadline. Idempotent. */
    @Override
    public void close() {
        thread.shutdownNow();
    }
}
