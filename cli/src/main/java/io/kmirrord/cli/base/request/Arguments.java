// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.base.request;

import io.kmirrord.cli.base.io.CliError;
import io.kmirrord.cli.base.io.CliException;
import io.kmirrord.cli.base.io.Durations;
import io.kmirrord.cli.base.operation.ChangeMode;
import io.kmirrord.cli.base.plan.Patterns;
import io.kmirrord.statetopic.TopicPatterns;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * The values on a command line or in an HTTP request. Each implementation phrases its errors in its own terms. An undeclared option is
 * absent. For one thread.
 */
public interface Arguments {
    /** Returns the mirror's name; empty if the operation is about all mirrors. */
    Optional<String> namedMirror();

    /** Returns the name of the mirror, for an operation that requires one. */
    default String mirror() {
        return namedMirror().orElseThrow();
    }

    /** Returns the wall clock in milliseconds. */
    long nowMs();

    /** Returns the names of the state topic and the progress topic. */
    Set<String> reserved();

    /** Returns whether an option is present and not false. */
    boolean has(Field field);

    Optional<String> text(Field field);

    List<String> list(Field field);

    Map<String, String> settings();

    /** Returns an option's name as the caller writes it. */
    String name(Field field);

    /** Returns the error for a value; the problem follows the option's name. */
    RuntimeException invalid(Field field, String problem);

    /**
     * Returns the error for an option that would be ignored without another one.
     *
     * @param usage the error in the terms of the command line
     */
    default CliException requires(Field field, Field needed, CliException usage) {
        return usage;
    }

    /** Reads an option with a parser whose errors name only the value. */
    default <T> T parsed(Field field, Supplier<T> parser) {
        return parser.get();
    }

    default Optional<Long> number(Field field) {
        return text(field).map(Long::valueOf);
    }

    default Duration duration(Field field, Duration absent) {
        return parsed(field, () -> text(field).map(Durations::parse).orElse(absent));
    }

    default TopicPatterns patterns(Field field) {
        return parsed(field, () -> Patterns.parse(list(field)));
    }

    /** Returns patterns of topics to replicate, which must not name an internal topic. */
    default TopicPatterns includes(Field field) {
        TopicPatterns patterns = patterns(field);
        Set<String> reserved = reserved();
        return parsed(field, () -> Patterns.withoutReserved(patterns, reserved));
    }

    /** Any name is valid, because daemons of a later release can report new findings. A misspelled name accepts nothing. */
    default Set<String> accepted() {
        return list(Field.ACCEPT).stream()
                .map(name -> name.strip().toUpperCase(Locale.ROOT))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    default ChangeMode mode() {
        return new ChangeMode(
                duration(Field.TIMEOUT, ChangeMode.DEFAULT.timeout()),
                !has(Field.NO_WAIT),
                has(Field.DRY_RUN),
                !limitsWait());
    }

    /** Returns whether the caller needs a result after the timeout, even while Kafka truncates a log. */
    default boolean limitsWait() {
        return has(Field.TIMEOUT);
    }

    default void requireNotBoth(Field one, Field other) {
        if (has(one)) {
            reject(name(one), other);
        }
    }

    /** Throws CONTRADICTION if an option is given that the subject, such as a command, does not support. */
    default void reject(String subject, Field field) {
        if (has(field)) {
            throw CliError.CONTRADICTION.with(subject, name(field));
        }
    }
}
