// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.base.io;

import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.format.DateTimeParseException;
import java.time.temporal.ChronoUnit;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Durations and times as commands read and print them. Pure. */
public final class Durations {
    private static final Pattern FORM = Pattern.compile("([1-9][0-9]{0,5})(ms|s|m|h|d)");
    private static final long SECOND = 1_000;
    private static final long MINUTE = 60 * SECOND;
    private static final long HOUR = 60 * MINUTE;

    private Durations() {}

    /**
     * Reads a duration.
     *
     * @throws CliException naming the accepted forms
     */
    public static Duration parse(String text) {
        var form = FORM.matcher(text);
        if (!form.matches()) {
            throw CliError.BAD_DURATION.with(text);
        }
        var value = Long.parseLong(form.group(1));
        return switch (form.group(2)) {
            case "ms" -> Duration.ofMillis(value);
            case "s" -> Duration.ofSeconds(value);
            case "m" -> Duration.ofMinutes(value);
            case "h" -> Duration.ofHours(value);
            default -> Duration.ofDays(value);
        };
    }

    /**
     * Reads a time in the past.
     *
     * @return wall clock in milliseconds
     * @throws CliException naming the accepted form
     */
    public static long past(String text, long nowMs) {
        try {
            long time = OffsetDateTime.parse(text).toInstant().toEpochMilli();
            if (time >= 0 && time <= nowMs) {
                return time;
            }
        } catch (DateTimeParseException | ArithmeticException e) {
            // Rejected below, like a time in the future.
        }
        throw CliError.BAD_TIME.with(text, utc(nowMs));
    }

    /** Returns a duration in the largest unit that loses little precision, such as 90 s or 12 min. */
    public static String text(long millis) {
        if (millis < SECOND) {
            return millis + " ms";
        }
        if (millis < 2 * MINUTE) {
            return millis / SECOND + " s";
        }
        return millis < 2 * HOUR ? millis / MINUTE + " min" : millis / HOUR + " h";
    }

    /** Returns a time lag as tables show it: 0 if caught up, - if unknown. */
    public static String behind(@Nullable Long lagMs) {
        return lagMs == null ? "-" : lagMs == 0 ? "0" : text(lagMs);
    }

    /** Returns a wall-clock time in UTC, in whole seconds. */
    public static String utc(long epochMillis) {
        return Instant.ofEpochMilli(epochMillis).truncatedTo(ChronoUnit.SECONDS).toString();
    }
}
