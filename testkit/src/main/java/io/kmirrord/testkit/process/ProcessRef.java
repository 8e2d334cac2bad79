// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.testkit.process;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * A process identified by pid and start time, which one JVM records and another looks up. A process that has reused the pid is never
 * mistaken for it. Immutable.
 *
 * @param startedAt as returned by {@link SupervisedProcess#startedAt()}
 */
public record ProcessRef(long pid, Instant startedAt) {
    /** The JDK computes start times from a boot time of whole seconds, which can shift by one when the clock is set. */
    private static final Duration TOLERANCE = Duration.ofSeconds(2);

    public static ProcessRef of(SupervisedProcess process) {
        return new ProcessRef(process.pid(), process.startedAt());
    }

    public boolean isAlive() {
        return handle().isPresent();
    }

    /** Sends SIGTERM (resuming a paused process), and SIGKILL after {@code grace}. Returns whether the process was running. */
    public boolean stop(Duration grace) {
        var handle = handle();
        if (handle.isEmpty()) {
            return false;
        }
        terminate();
        if (!Poll.until(grace, () -> !isAlive())) {
            handle.get().destroyForcibly();
            if (!Poll.until(Duration.ofSeconds(30), () -> !isAlive())) {
                throw new IllegalStateException("process " + pid + " is still there 30 s after SIGKILL");
            }
        }
        return true;
    }

    /** Sends only SIGTERM, and returns immediately. */
    public void terminate() {
        handle().ifPresent(handle -> {
            Signals.send(handle, "TERM");
            Signals.send(handle, "CONT");
        });
    }

    private Optional<ProcessHandle> handle() {
        return ProcessHandle.of(pid)
                .filter(ProcessHandle::isAlive)
                .filter(handle -> handle.info()
                        .startInstant()
                        .map(actual -> Duration.between(actual, startedAt).abs().compareTo(TOLERANCE) <= 0)
                        .orElse(false));
    }
}
