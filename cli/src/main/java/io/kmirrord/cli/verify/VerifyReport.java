// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.verify;

import io.kmirrord.cli.base.io.Durations;
import io.kmirrord.cli.base.io.ExitCode;
import io.kmirrord.cli.base.io.TextTable;
import io.kmirrord.cli.base.report.Report;
import io.kmirrord.model.diff.Side;
import io.kmirrord.model.settings.Plural;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * Output of {@code verify}. Immutable.
 *
 * @param verdict EQUAL, DIFFERENT, INCOMPLETE (something cannot be compared now) or UNDER_WAY
 * @param partitions that are to be compared
 * @param compared the partitions that were compared
 * @param since start of the oldest of their comparisons, in UTC; null if none was compared
 * @param bytes that were read from the source
 * @param excusedByCompaction records that either the source or the replica lacks, summed over the replicas
 * @param moreDifferences how many differences are not listed
 * @param olderOnSource offsets that only the source has, below the destination's log start offsets
 */
public record VerifyReport(
        String mirror,
        Verdict verdict,
        int partitions,
        int compared,
        @Nullable String since,
        long bytes,
        long excusedByCompaction,
        List<Row> differences,
        int moreDifferences,
        List<NotCompared> notCompared,
        long olderOnSource)
        implements Report {

    /** Result of a comparison. */
    public enum Verdict {
        EQUAL("equal", ExitCode.OK),
        DIFFERENT("DIFFERENT", ExitCode.DIFFERENCES),
        INCOMPLETE("no difference found, but not everything was compared", ExitCode.PARTIAL),
        UNDER_WAY("no difference so far", ExitCode.TIMEOUT);

        private final String text;
        private final int exitCode;

        Verdict(String text, int exitCode) {
            this.text = text;
            this.exitCode = exitCode;
        }
    }

    /**
     * A difference: offsets at which the replica of a node differs from the source's leader.
     *
     * @param cluster of the node
     */
    public record Row(
            String topic,
            int partition,
            int node,
            long firstOffset,
            long lastOffset,
            String difference,
            Side cluster) {}

    /**
     * A partition that was not compared to its end.
     *
     * @param comparedTo offset below which it was compared, null if nothing was
     * @param ofOffset where the comparison ends, null if not known
     * @param reason null while the comparison is running normally
     * @param ended whether it will not be compared any further by this request
     */
    public record NotCompared(
            String topic,
            int partition,
            @Nullable Long comparedTo,
            @Nullable Long ofOffset,
            @Nullable String reason,
            boolean ended) {}

    public static VerifyReport of(String mirror, List<VerifiedPartition> partitions) {
        var differences = new ArrayList<Row>();
        var notCompared = new ArrayList<NotCompared>();
        var all = 0;
        var bytes = 0L;
        var excused = 0L;
        var older = 0L;
        var since = Long.MAX_VALUE;
        for (var one : partitions) {
            var pass = one.pass();
            if (pass == null || pass.endedMs() == 0 || !one.reason().isEmpty()) {
                notCompared.add(new NotCompared(
                        one.topic(),
                        one.partition(),
                        pass == null || pass.to() < 0 ? null : pass.to(),
                        pass == null || pass.end() < 0 ? null : pass.end(),
                        one.reason().isEmpty() ? null : one.reason(),
                        one.isOver()));
            }
            if (pass != null) {
                all += pass.differing();
                bytes += pass.bytes();
                excused += pass.excused();
                older += pass.sourceOnly();
                since = Math.min(since, pass.sinceMs());
                pass.differences()
                        .forEach(found -> differences.add(new Row(
                                one.topic(),
                                one.partition(),
                                found.nodeId(),
                                found.first(),
                                found.last(),
                                found.text(),
                                found.onSource() ? Side.SOURCE : Side.DESTINATION)));
            }
        }
        var verdict = all > 0
                ? Verdict.DIFFERENT
                : notCompared.isEmpty() && !partitions.isEmpty()
                        ? Verdict.EQUAL
                        : notCompared.stream().allMatch(NotCompared::ended) ? Verdict.INCOMPLETE : Verdict.UNDER_WAY;
        return new VerifyReport(
                mirror,
                verdict,
                partitions.size(),
                partitions.size() - notCompared.size(),
                since == Long.MAX_VALUE ? null : Durations.utc(since),
                bytes,
                excused,
                differences,
                all - differences.size(),
                notCompared,
                older);
    }

    @Override
    public int exitCode() {
        return verdict.exitCode;
    }

    public String summary() {
        var text = "verify " + mirror + ": " + verdict.text + "; " + compared + " of "
                + Plural.of(partitions, "partition")
                + " compared, " + Plural.of(bytes, "byte") + " read from the source"
                + (olderOnSource == 0 ? "" : "; only the source has " + Plural.of(olderOnSource, "older offset"));
        return excusedByCompaction == 0
                ? text
                : text + "; " + Plural.of(excusedByCompaction, "missing record") + " attributed to compaction";
    }

    @Override
    public String print() {
        var blocks = new ArrayList<String>();
        blocks.add(summary());
        if (!differences.isEmpty()) {
            var table = new TextTable("TOPIC", "PARTITION", "NODE", "OFFSETS", "DIFFERENCE", "CLUSTER");
            differences.forEach(row -> table.row(
                    row.topic(),
                    row.partition(),
                    row.node(),
                    row.firstOffset() + " to " + row.lastOffset(),
                    row.difference(),
                    row.cluster().name().toLowerCase(Locale.ROOT)));
            blocks.add(table.toString());
        }
        if (moreDifferences > 0) {
            blocks.add(Plural.of(moreDifferences, "more difference") + " not listed");
        }
        if (differences.stream().anyMatch(row -> row.cluster() == Side.SOURCE)) {
            blocks.add(
                    "A follower on the source differs from its own leader, and either of them can be the wrong one. Repair the source before you change the destination: see docs/operate/health.md#repair-a-replica.");
        }
        if (!notCompared.isEmpty()) {
            var table = new TextTable("TOPIC", "PARTITION", "COMPARED TO", "OF", "WHY NOT ALL");
            notCompared.forEach(row -> table.row(
                    row.topic(),
                    row.partition(),
                    text(row.comparedTo()),
                    text(row.ofOffset()),
                    row.reason() != null
                            ? row.reason()
                            : row.comparedTo() == null ? "no progress reported yet" : "in progress"));
            blocks.add(table.toString());
        }
        if (partitions == 0) {
            blocks.add("No selected topic is being mirrored. STOPPED topics are not compared.");
        }
        if (notCompared.stream().anyMatch(row -> !row.ended())) {
            blocks.add("Verification is not complete. Run `mirrorctl verify " + mirror
                    + " --status` to see its progress, or use --stop to cancel it.");
        }
        return String.join(System.lineSeparator().repeat(2), blocks);
    }

    private static String text(@Nullable Long offset) {
        return offset == null ? "-" : offset.toString();
    }
}
