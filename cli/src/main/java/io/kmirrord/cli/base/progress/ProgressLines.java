// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.base.progress;

import java.time.Duration;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * Prints the progress of one wait: every change on a terminal, and at most one line every 5 seconds into a pipe or a log.
 * {@link #update} is for one thread; {@link #notice} may be called from any.
 */
public final class ProgressLines {
    private static final long INTERVAL_NANOS = Duration.ofSeconds(5).toNanos();

    private final Consumer<String> out;
    private final boolean terminal;
    private final LongSupplier nanos;
    private String printed = "";
    private long printedNanos;

    /**
     * Creates a printer whose first line appears immediately.
     *
     * @param nanos a monotonic clock in nanoseconds
     */
    public ProgressLines(Consumer<String> out, boolean terminal, LongSupplier nanos) {
        this.out = out;
        this.terminal = terminal;
        this.nanos = nanos;
    }

    /** Prints the line unless it repeats the last one or follows it too soon. Callers offer the current line on every poll. */
    public void update(String line) {
        long now = nanos.getAsLong();
        boolean due = terminal || printed.isEmpty() || now - printedNanos >= INTERVAL_NANOS;
        if (due && !line.equals(printed)) {
            printed = line;
            printedNanos = now;
            out.accept(line);
        }
    }

    /** Prints a line that must not be dropped. */
    void notice(String line) {
        out.accept(line);
    }
}
