// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.testkit.process;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The values that the condition of a {@link Poll} has read. A condition returns only a boolean, so the fixtures through which it reads
 * a cluster note their results here. Each thread has its own.
 */
public final class Observations {
    private static final int MAX_SUBJECTS = 12;
    private static final int MAX_CHARACTERS = 4_000;
    private static final ThreadLocal<@Nullable Observations> CURRENT = new ThreadLocal<>();

    private final Map<String, Object> values = new LinkedHashMap<>();

    Observations() {}

    /** Returns the value. If this thread is in a wait that then times out, the subject's last value is printed. */
    public static <T> T saw(String subject, T value) {
        Observations wait = CURRENT.get();
        if (wait != null) {
            wait.values.remove(subject);
            wait.values.put(subject, value);
            if (wait.values.size() > MAX_SUBJECTS) {
                wait.values.remove(wait.values.keySet().iterator().next());
            }
        }
        return value;
    }

    boolean evaluate(BooleanSupplier condition) {
        Observations outer = CURRENT.get();
        CURRENT.set(this);
        try {
            return condition.getAsBoolean();
        } finally {
            CURRENT.set(outer);
        }
    }

    /** Prints nothing without a value, because the demo and the benchmarks wait too. */
    void printTimeout(Duration timeout) {
        if (values.isEmpty()) {
            return;
        }
        String caller = StackWalker.getInstance()
                .walk(frames -> frames.dropWhile(frame -> frame.getClassName().equals(Observations.class.getName())
                                || frame.getClassName().equals(Poll.class.getName()))
                        .findFirst()
                        .map(frame -> frame.getFileName() + ":" + frame.getLineNumber())
                        .orElseThrow());
        StringBuilder text = new StringBuilder(
                "The wait at " + caller + " timed out after " + timeout.toMillis() + " ms. It last saw:");
        values.forEach((subject, value) -> {
            String line = subject + ": " + value;
            text.append("\n  ")
                    .append(line.length() > MAX_CHARACTERS ? line.substring(0, MAX_CHARACTERS) + " [...]" : line);
        });
        System.err.println(text);
    }
}
