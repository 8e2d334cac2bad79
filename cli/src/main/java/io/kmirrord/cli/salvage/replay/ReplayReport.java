// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.salvage.replay;

import io.kmirrord.cli.base.io.ExitCode;
import io.kmirrord.cli.base.io.TextTable;
import io.kmirrord.cli.base.plan.Texts;
import io.kmirrord.cli.base.report.LostRecordsReport;
import io.kmirrord.cli.base.report.Report;
import io.kmirrord.model.settings.Plural;
import io.kmirrord.model.view.RecordValue;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Output of {@code salvage replay}. Immutable.
 *
 * @param replayed the records that this run delivered, or would deliver
 * @param pendingPartitions their truncation is unfinished, so they may have no salvage yet
 * @param unlistedPartitions they were truncated, but their salvage is neither listed nor recorded as replayed
 * @param otherSalvages ids of those that the run did not select
 * @param unexaminedPartitions the transactions may also have written to them: this host has no readable salvage of them
 * @param earlierFailbacks those of the other salvages whose records are still to be replayed
 */
public record ReplayReport(
        String mirror,
        boolean dryRun,
        long replayed,
        List<Row> salvages,
        List<Transaction> transactions,
        List<String> remainingHosts,
        List<String> pendingPartitions,
        List<String> unlistedPartitions,
        List<String> otherSalvages,
        List<String> notes,
        List<String> unexaminedPartitions,
        List<LostRecordsReport> earlierFailbacks)
        implements Report {
    /** The result for one salvage. */
    public enum Status {
        REPLAYED,
        WOULD_REPLAY,
        REPLAYED_ELSEWHERE,
        ELSEWHERE,
        FAILED,
        /** An earlier run replayed it, and the target no longer has all of those records. */
        TARGET_DELETED
    }

    /** The reason why a transaction needs its owner's attention. */
    public enum Kind {
        TORN("committed, but the failover aborted its first records on the active cluster; not replayed"),
        UNDONE(
                "committed on the source, and undone by the consistent failover in all partitions that it rewound; not replayed"),
        POSSIBLY_TORN(
                "committed, and its salvaged records count as replayable; the failover may have aborted earlier ones"),
        UNKNOWN("the salvage has no marker for it; not replayed"),
        OTHER_PART(
                "committed and replayable, but may belong to a transaction of the same producer that is incomplete in another partition");

        private final String meaning;

        Kind(String meaning) {
            this.meaning = meaning;
        }
    }

    /**
     * One salvage. A count is null if it was not measured.
     *
     * @param mirrored the records that are below LMO, or that the active cluster has
     */
    public record Row(
            String id,
            String topic,
            int partition,
            String host,
            Status status,
            @Nullable String cluster,
            @Nullable String target,
            long replayed,
            @Nullable Long alreadyReplayed,
            @Nullable Long aborted,
            @Nullable Long mirrored,
            @Nullable String problem) {
        /** Returns the row of a salvage whose file is not on this host. */
        public static Row elsewhere(String id, RecordValue.Salvage salvage, boolean done) {
            return new Row(
                    id,
                    salvage.topic(),
                    salvage.partition(),
                    salvage.host(),
                    done ? Status.REPLAYED_ELSEWHERE : Status.ELSEWHERE,
                    null,
                    null,
                    0,
                    null,
                    null,
                    null,
                    null);
        }
    }

    /**
     * One partition's part of a transaction. Other producers' records can be between its offsets.
     *
     * @param firstOffset 0 if its start is unknown
     * @param lastOffset inclusive
     * @param salvagedRecords its records that were not replicated
     */
    public record Transaction(
            String salvage,
            String topic,
            int partition,
            long producerId,
            Kind kind,
            long firstOffset,
            long lastOffset,
            long salvagedRecords) {
        /** Returns the row after a consistent failover, whose abort of a transaction does not tear it. */
        public Transaction rewound() {
            return kind == Kind.TORN
                    ? new Transaction(
                            salvage,
                            topic,
                            partition,
                            producerId,
                            Kind.UNDONE,
                            firstOffset,
                            lastOffset,
                            salvagedRecords)
                    : this;
        }
    }

    /** Derives the total and the remaining hosts from the rows. */
    public static ReplayReport of(
            String mirror,
            boolean dryRun,
            List<Row> rows,
            List<Transaction> transactions,
            List<String> pending,
            List<String> unlisted,
            List<String> others,
            List<String> notes,
            List<String> unexamined,
            List<LostRecordsReport> earlier) {
        List<String> hosts = rows.stream()
                .filter(row -> row.status() == Status.ELSEWHERE)
                .map(Row::host)
                .distinct()
                .sorted()
                .toList();
        return new ReplayReport(
                mirror,
                dryRun,
                rows.stream().mapToLong(Row::replayed).sum(),
                rows,
                transactions,
                hosts,
                pending,
                unlisted,
                others,
                notes,
                unexamined,
                earlier);
    }

    private long failed() {
        return count(Status.FAILED);
    }

    private long count(Status status) {
        return salvages.stream().filter(row -> row.status() == status).count();
    }

    @Override
    public int exitCode() {
        return failed() == 0 && remainingHosts.isEmpty() && pendingPartitions.isEmpty() && unlistedPartitions.isEmpty()
                ? ExitCode.OK
                : ExitCode.PARTIAL;
    }

    /** Returns the first line, which the history keeps too. */
    public String summary() {
        return "salvage replay " + mirror + ": "
                + (salvages.isEmpty()
                        ? "found no salvage of a failback or rewind"
                        : (dryRun ? "would replay " : "replayed ") + Plural.of(replayed, "record"))
                + (failed() == 0 ? "" : "; " + Plural.of(failed(), "salvage") + " failed")
                + (count(Status.TARGET_DELETED) == 0
                        ? ""
                        : "; the replayed records of " + Plural.of(count(Status.TARGET_DELETED), "salvage")
                                + " have been deleted")
                + transactionsSummary()
                + (remainingHosts.isEmpty()
                        ? ""
                        : "; " + Plural.of(remainingHosts.size(), "host remains", "hosts remain"));
    }

    /** An undone transaction has a row for each of its partitions, and leaves nothing inconsistent. */
    private String transactionsSummary() {
        Set<Long> undone = transactions.stream()
                .filter(one -> one.kind() == Kind.UNDONE)
                .map(Transaction::producerId)
                .collect(Collectors.toSet());
        long others = transactions.stream()
                .filter(one -> one.kind() != Kind.UNDONE)
                .filter(one -> one.kind() != Kind.OTHER_PART || !undone.contains(one.producerId()))
                .count();
        return (others == 0 ? "" : "; " + Plural.of(others, "transaction") + " to review")
                + (undone.isEmpty()
                        ? ""
                        : "; left out the undone transactions of " + Plural.of(undone.size(), "producer"));
    }

    @Override
    public String print() {
        List<String> lines = new ArrayList<>(List.of(summary()));
        if (!salvages.isEmpty()) {
            TextTable table =
                    new TextTable("ID", "STATUS", "TARGET", "RECORDS", "EARLIER", "ABORTED", "MIRRORED", "HOST");
            salvages.forEach(row -> table.row(
                    row.id(),
                    row.status(),
                    row.target() == null ? "-" : row.target() + " on " + row.cluster(),
                    row.replayed(),
                    Objects.toString(row.alreadyReplayed(), "-"),
                    Objects.toString(row.aborted(), "-"),
                    Objects.toString(row.mirrored(), "-"),
                    row.host()));
            lines.add(table.toString());
        }
        if (!transactions.isEmpty()) {
            addTransactions(lines);
        }
        salvages.stream()
                .filter(row -> row.problem() != null)
                .forEach(row -> lines.add(
                        (row.status() == Status.FAILED ? "cannot replay " : "") + row.id() + ": " + row.problem()));
        if (!unlistedPartitions.isEmpty()) {
            lines.add(
                    "cannot replay " + Texts.some(unlistedPartitions)
                            + ": no salvage is listed, because it is damaged or pruned, or its daemon is down; check the daemons and their logs");
        }
        lines.addAll(notes);
        earlierFailbacks.forEach(earlier -> lines.add("left out: " + earlier.text() + "; " + earlier.next()));
        int others = otherSalvages.size()
                - earlierFailbacks.stream()
                        .mapToInt(earlier -> earlier.salvages().size())
                        .sum();
        if (others > 0) {
            lines.add("left out " + Plural.of(others, "salvage")
                    + " of drills or other truncations; to replay one, pass its ID from `mirrorctl salvage list "
                    + mirror + "`");
        }
        if (!pendingPartitions.isEmpty()) {
            lines.add("not truncated yet: " + Texts.some(pendingPartitions)
                    + "; repeat the command once `mirrorctl describe " + mirror + "` shows them replicating");
        }
        if (!remainingHosts.isEmpty()) {
            lines.add("Next: run the same command on " + String.join(", ", remainingHosts));
        }
        return String.join(System.lineSeparator(), lines);
    }

    private void addTransactions(List<String> lines) {
        TextTable table = new TextTable("TRANSACTION", "PARTITION", "PRODUCER", "FIRST", "LAST", "SALVAGED");
        transactions.forEach(one -> table.row(
                one.kind(),
                one.topic() + "-" + one.partition(),
                one.producerId(),
                one.firstOffset(),
                one.lastOffset(),
                one.salvagedRecords()));
        lines.addAll(List.of("", table.toString()));
        transactions.stream()
                .map(Transaction::kind)
                .distinct()
                .sorted()
                .forEach(kind -> lines.add(kind + ": " + kind.meaning));
        if (!unexaminedPartitions.isEmpty()) {
            lines.add("these transactions may also have written to " + Texts.some(unexaminedPartitions)
                    + ", and to the topics of other mirrors. Repeat the command on the hosts that have salvages of those partitions;"
                    + " a partition without a salvage was replicated completely, so applications have read its part");
        }
    }
}
