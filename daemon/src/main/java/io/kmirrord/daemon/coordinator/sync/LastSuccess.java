// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.sync;

import io.kmirrord.model.view.Coordinated;
import java.time.Duration;
import java.util.OptionalLong;

/** Remembers when the last successful round of a periodic job started, on the monotonic clock. Thread-safe. */
public final class LastSuccess {
    private volatile OptionalLong startedNanos = OptionalLong.empty();

    /**
     * Records a successful round. Its start counts, because the data that it read can be that old.
     *
     * @param atNanos {@link System#nanoTime} before the round
     */
    public void started(long atNanos) {
        startedNanos = OptionalLong.of(atNanos);
    }

    /** Returns the evidence about a job that runs at an interval. */
    public Coordinated.Round round(Duration interval) {
        OptionalLong started = startedNanos;
        long ageMs = started.isEmpty()
                ? -1
                : Duration.ofNanos(System.nanoTime() - started.getAsLong()).toMillis();
        return new Coordinated.Round(ageMs, interval.toMillis());
    }
}
