// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.sync.configs;

import java.math.BigDecimal;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Interprets values of topic configs. Pure. */
public final class ConfigValues {
    /** Names of cleanup policies in reports. */
    static final String CLEANUP = "cleanup.policy";

    /** The config that limits the size of a batch. */
    static final String MAX_BYTES = "max.message.bytes";

    /** The keys that determine which records are retained, and which are accepted from producers. */
    static final List<String> INHERITED = List.of(
            CLEANUP, "delete.retention.ms", MAX_BYTES, "min.compaction.lag.ms", "retention.bytes", "retention.ms");

    private static final Set<String> RETENTION = Set.of("retention.ms", "retention.bytes");
    /** The configs that say how long a compacted log keeps overwritten records and tombstones. */
    private static final Set<String> COMPACTED = Set.of("min.compaction.lag.ms", "delete.retention.ms");

    private static final String DELETE = "delete";
    private static final String COMPACT = "compact";

    private ConfigValues() {}

    /** Returns whether two values are equivalent: a cluster reports a value in its own format, not as it was set. */
    public static boolean same(@Nullable String one, @Nullable String two) {
        return Objects.equals(one, two)
                || (one != null && two != null && spelled(one).equals(spelled(two)));
    }

    private static String spelled(String value) {
        return Arrays.stream(value.split(",", -1))
                .map(String::trim)
                .map(ConfigValues::spelledPart)
                .collect(Collectors.joining(","));
    }

    private static String spelledPart(String part) {
        if (part.equalsIgnoreCase("true") || part.equalsIgnoreCase("false")) {
            return part.toLowerCase(Locale.ROOT);
        }
        try {
            return new BigDecimal(part).stripTrailingZeros().toPlainString();
        } catch (NumberFormatException e) {
            // Not a number, so it is compared literally.
            return part;
        }
    }

    /**
     * Returns whether a log may retain less under the second value than under the first: a shorter or smaller retention, where -1 is
     * unlimited, a cleanup that starts to delete or to compact, or, where a log is compacted, a shorter time before records are compacted
     * or tombstones are removed. A change that only speeds up an already permitted cleanup does not count.
     *
     * @param before in effect, null if it is not known
     * @param after in effect, null if it is not known
     * @param policy of the log's cleanup in effect, null if it is not known
     */
    static boolean shrinks(String key, @Nullable String before, @Nullable String after, @Nullable String policy) {
        if (before == null || after == null) {
            return false;
        }
        if (key.equals(CLEANUP)) {
            return begins(DELETE, before, after) || begins(COMPACT, before, after);
        }
        return (RETENTION.contains(key) || (COMPACTED.contains(key) && has(policy, COMPACT)))
                && amount(after).compareTo(amount(before)) < 0;
    }

    /**
     * Returns whether the second of two clusters retains less of a log than the first, or accepts less from producers. A value that a
     * cluster does not report cannot be compared.
     *
     * @param policy of the log's cleanup in the second, null if it is not known
     */
    static boolean isLess(String key, @Nullable String there, @Nullable String here, @Nullable String policy) {
        if (key.equals(CLEANUP)) {
            return shrinks(key, there, here, policy);
        }
        if (there == null || here == null || there.isBlank() || here.isBlank()) {
            return false;
        }
        if (RETENTION.contains(key)) {
            return has(policy, DELETE) && shrinks(key, there, here, policy);
        }
        return COMPACTED.contains(key)
                ? shrinks(key, there, here, policy)
                : amount(here).compareTo(amount(there)) < 0;
    }

    private static boolean begins(String cleanup, String before, String after) {
        return has(after, cleanup) && !has(before, cleanup);
    }

    private static boolean has(@Nullable String policy, String cleanup) {
        return policy != null
                && Arrays.stream(policy.split(",", -1)).map(String::trim).anyMatch(cleanup::equals);
    }

    /** Unlimited is larger than any other value. A non-numeric value is left for the cluster to reject. */
    static BigDecimal amount(String value) {
        BigDecimal endless = BigDecimal.valueOf(Long.MAX_VALUE);
        try {
            BigDecimal amount = new BigDecimal(value.trim());
            return amount.signum() < 0 ? endless : amount;
        } catch (NumberFormatException e) {
            return endless;
        }
    }
}
