// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.source;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Logs an unreachable source once a minute, however many mirrors it has. Thread-safe. */
public final class OutageLog {
    private static final Logger LOG = LoggerFactory.getLogger(OutageLog.class);
    private static final long INTERVAL_NANOS = TimeUnit.MINUTES.toNanos(1);

    private final Map<String, Long> warnedNanos = new HashMap<>();
    private final LongSupplier nanos;
    private final Consumer<String> warn;

    public OutageLog() {
        this(System::nanoTime, LOG::warn);
    }

    OutageLog(LongSupplier nanos, Consumer<String> warn) {
        this.nanos = nanos;
        this.warn = warn;
    }

    /**
     * Notes a failed request.
     *
     * @param source its profile or addresses
     * @param clusterId identifies it across profiles; empty if it has not responded yet
     */
    public synchronized void failed(String source, Optional<String> clusterId, String problem) {
        long now = nanos.getAsLong();
        warnedNanos.values().removeIf(warned -> now - warned >= INTERVAL_NANOS);
        if (warnedNanos.putIfAbsent(clusterId.orElse(source), now) == null) {
            warn.accept("source " + source + ": failed to fetch source metadata; retrying: " + problem);
        }
    }
}
