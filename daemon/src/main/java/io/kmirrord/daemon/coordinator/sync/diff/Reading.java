// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.sync.diff;

import io.kmirrord.daemon.threads.Calls;
import io.kmirrord.daemon.threads.NoAnswerException;
import io.kmirrord.model.diff.Side;
import io.kmirrord.model.diff.Subject;
import io.kmirrord.model.diff.Unread;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * One cluster's response on a subject, or why there is none; exactly one is not null. Immutable.
 *
 * @param problem without the future's wrapper exceptions
 */
public record Reading<T>(@Nullable T value, @Nullable Throwable problem) {

    /**
     * Runs a query for a limited time; never fails.
     *
     * @param question may block
     */
    public static <T> Reading<T> of(Supplier<T> question, Duration atMost) {
        try {
            return new Reading<>(Calls.within(atMost, question), null);
        } catch (NoAnswerException e) {
            return new Reading<>(null, e.reason());
        }
    }

    /** Compares this side, if it was read, with the already known other side. */
    public Part compared(Subject subject, Side side, Function<T, Part> comparison) {
        return value == null
                ? Part.unread(List.of(UnreadTexts.of(subject, side, Objects.requireNonNull(problem))))
                : comparison.apply(value);
    }

    /** Compares both sides, if both are known. */
    public static <T> Part compare(
            Subject subject, Reading<T> source, Reading<T> here, BiFunction<T, T, Part> comparison) {
        if (source.value() != null && here.value() != null) {
            return comparison.apply(source.value(), here.value());
        }
        List<Unread> unread = new ArrayList<>();
        if (source.problem() != null) {
            unread.add(UnreadTexts.of(subject, Side.SOURCE, source.problem()));
        }
        if (here.problem() != null) {
            unread.add(UnreadTexts.of(subject, Side.DESTINATION, here.problem()));
        }
        return Part.unread(unread);
    }
}
