// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.claims;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** The events of one round, and the false claims among them. Not thread-safe. */
final class History {
    private final long seed;
    private final long startNanos = System.nanoTime();
    private final List<String> events = new ArrayList<>();
    private final List<String> violations = new ArrayList<>();
    private final Advice advice = new Advice(this::add, this::violation);

    History(long seed) {
        this.seed = seed;
    }

    void add(String event) {
        long millis = Duration.ofNanos(System.nanoTime() - startNanos).toMillis();
        String line = "%7d ms  %s".formatted(millis, event.strip().replace("\n", "\n              "));
        events.add(line);
        // A run that is killed at its time limit still shows how far it came.
        System.out.println(line);
    }

    /** Records a false claim. The round continues, so that one run shows all of them. */
    void violation(String description) {
        violations.add("seed " + seed + ": " + description);
        add("VIOLATION: " + description);
    }

    /** Prints the outcome, because JUnit reports none before the last seed of a long run has ended. */
    void end() {
        add("OUTCOME of seed %d: %s".formatted(seed, violations.isEmpty() ? "passed" : "failed"));
    }

    /** As {@link #end}, for a round that could not be completed. */
    void abort(Throwable cause) {
        add("OUTCOME of seed %d: aborted by %s".formatted(seed, cause));
        cause.printStackTrace(System.out);
    }

    Advice advice() {
        return advice;
    }

    List<String> violations() {
        return List.copyOf(violations);
    }

    @Override
    public String toString() {
        return "Seed " + seed + "; repeat it with -Dtest.jvm.args=-Dclaims.seeds=" + seed + "\n"
                + String.join("\n", events);
    }
}
