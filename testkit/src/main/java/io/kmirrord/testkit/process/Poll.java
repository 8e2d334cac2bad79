// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.testkit.process;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/** Waiting for a condition of another process, which cannot notify us. A wait that times out prints its last {@link Observations}. */
public final class Poll {
    private static final Duration STEP = Duration.ofMillis(50);

    private Poll() {}

    /** As {@link #until}, for a value that is not available yet; empty if the deadline passed. */
    public static <T> Optional<T> some(Duration timeout, Supplier<Optional<T>> source) {
        var found = new ArrayList<T>(1);
        until(timeout, () -> {
            source.get().ifPresent(found::add);
            return !found.isEmpty();
        });
        return found.stream().findFirst();
    }

    /** Evaluates {@code condition} every 50 ms; returns whether it held before the deadline. Throws what the condition throws. */
    public static boolean until(Duration timeout, BooleanSupplier condition) {
        return until(timeout, STEP, condition);
    }

    /** The same for an expensive condition, with this pause between evaluations. */
    public static boolean until(Duration timeout, Duration pause, BooleanSupplier condition) {
        var deadline = System.nanoTime() + timeout.toNanos();
        Observations seen = new Observations();
        while (!seen.evaluate(condition)) {
            if (System.nanoTime() - deadline >= 0) {
                seen.printTimeout(timeout);
                return false;
            }
            if (Thread.currentThread().isInterrupted()) {
                throw new IllegalStateException("interrupted while waiting");
            }
            LockSupport.parkNanos(pause.toNanos());
        }
        return true;
    }
}
