// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.model.view;

import io.kmirrord.model.settings.NameList;
import io.kmirrord.model.settings.Printable;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Summary of a consistent failover for the operator. Immutable.
 *
 * @param atMs transactions that were committed before this time are kept; by the source's clock if any is undone
 * @param extraLossMs about how far that precedes the end of the slowest partition; 0 if nothing is undone. Where the
 *     journal has no rounds, a partition that lags looks like an idle one, so the figure follows the fastest
 * @param undoneTransactions transactions that lose a commit marker on the destination. One that is newer than the journal can
 *     be counted for each of its partitions
 * @param truncatedOffsets offsets that are salvaged and truncated, markers included
 * @param tornTransactions at least this many are committed in only some of their partitions after a plain failover
 * @param torn transactional ids of the first of them
 * @param changedOffsets group offsets on the destination that are set or deleted
 * @param notCovered topics and groups that these transactions use but the failover does not include, a line each
 */
public record RecoveryPoint(
        long atMs,
        long extraLossMs,
        long undoneTransactions,
        long truncatedPartitions,
        long truncatedOffsets,
        long tornTransactions,
        List<String> torn,
        long changedOffsets,
        List<String> notCovered) {
    /** The subject of the periodic search for a recovery point, in {@link Coordinated} and its {@link RecordValue.SyncReport}. */
    public static final String SUBJECT = "recovery-point";

    private static final int MOST_LINES = 40;

    public RecoveryPoint {
        torn = List.copyOf(torn);
        notCovered = List.copyOf(notCovered);
    }

    /** Returns the oldest of one or more points, with the totals of all. */
    public static RecoveryPoint total(List<RecoveryPoint> all) {
        return new RecoveryPoint(
                all.stream().mapToLong(RecoveryPoint::atMs).min().orElseThrow(),
                all.stream().mapToLong(RecoveryPoint::extraLossMs).max().orElseThrow(),
                all.stream().mapToLong(RecoveryPoint::undoneTransactions).sum(),
                all.stream().mapToLong(RecoveryPoint::truncatedPartitions).sum(),
                all.stream().mapToLong(RecoveryPoint::truncatedOffsets).sum(),
                all.stream().mapToLong(RecoveryPoint::tornTransactions).sum(),
                some(all.stream().flatMap(point -> point.torn().stream())),
                all.stream().mapToLong(RecoveryPoint::changedOffsets).sum(),
                some(all.stream().flatMap(point -> point.notCovered().stream())));
    }

    private static List<String> some(Stream<String> lines) {
        return NameList.first(lines.distinct().map(Printable::line).toList(), MOST_LINES)
                .lines();
    }

    /** Returns the same with another number of changed offsets, and further lines of {@code notCovered}. */
    public RecoveryPoint changing(long offsets, List<String> lines) {
        return new RecoveryPoint(
                atMs,
                extraLossMs,
                undoneTransactions,
                truncatedPartitions,
                truncatedOffsets,
                tornTransactions,
                torn,
                offsets,
                Stream.concat(notCovered.stream(), lines.stream()).toList());
    }

    /** Returns the details of an outcome. The texts must not contain line breaks. */
    public Map<String, String> details() {
        return Map.of(
                "atMs", Long.toString(atMs),
                "extraLossMs", Long.toString(extraLossMs),
                "undoneTransactions", Long.toString(undoneTransactions),
                "truncatedPartitions", Long.toString(truncatedPartitions),
                "truncatedOffsets", Long.toString(truncatedOffsets),
                "tornTransactions", Long.toString(tornTransactions),
                "torn", String.join("\n", torn),
                "changedOffsets", Long.toString(changedOffsets),
                "notCovered", String.join("\n", notCovered));
    }

    /**
     * Reads the details of an outcome; empty if they have no recovery point.
     *
     * @throws NumberFormatException if a figure is missing or malformed
     */
    public static Optional<RecoveryPoint> of(Map<String, String> details) {
        if (!details.containsKey("atMs")) {
            return Optional.empty();
        }
        return Optional.of(new RecoveryPoint(
                number(details, "atMs"),
                number(details, "extraLossMs"),
                number(details, "undoneTransactions"),
                number(details, "truncatedPartitions"),
                number(details, "truncatedOffsets"),
                number(details, "tornTransactions"),
                details.getOrDefault("torn", "").lines().toList(),
                number(details, "changedOffsets"),
                details.getOrDefault("notCovered", "").lines().toList()));
    }

    private static long number(Map<String, String> details, String key) {
        return Long.parseLong(details.getOrDefault(key, ""));
    }
}
