// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.lab.demo;

import io.kmirrord.cli.base.io.OutputFormat;
import io.kmirrord.cli.base.io.TextTable;
import io.kmirrord.model.settings.Plural;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Output of the demo on stdout. Immutable.
 *
 * @param equal whether every check passes on every partition
 * @param elapsedMs from the start of the clusters to the end of the demo
 * @param mirroredInMs from the start of the daemons until the last partition was replicated
 * @param story null if the source cannot run the storage bridge
 */
record DemoReport(
        boolean equal,
        String sourceKafkaVersion,
        String destinationKafkaVersion,
        long elapsedMs,
        long mirroredInMs,
        List<PartitionRow> partitions,
        @Nullable Accounts story) {

    DemoReport {
        partitions = List.copyOf(partitions);
    }

    static DemoReport of(
            String sourceVersion,
            String destinationVersion,
            long elapsedMs,
            long mirroredInMs,
            List<PartitionRow> rows,
            @Nullable Accounts story) {
        var equal = !rows.isEmpty() && rows.stream().allMatch(PartitionRow::equal);
        return new DemoReport(equal, sourceVersion, destinationVersion, elapsedMs, mirroredInMs, rows, story);
    }

    boolean succeeded() {
        return equal
                && (story == null
                        || (story.lost() == 0
                                && story.recovered() == story.salvaged()
                                && story.bank().exact() == story.bank().transfers()));
    }

    String print(OutputFormat format) {
        return format.isDocument() ? format.document(this) : table() + System.lineSeparator() + summary();
    }

    private String table() {
        var table = new TextTable(
                "TOPIC",
                "P",
                "SOURCE END",
                "DEST END",
                "BATCHES",
                "BYTES",
                "REPLICAS EQUAL",
                "READ_COMMITTED EQUAL",
                "READ_UNCOMMITTED EQUAL");
        for (var row : partitions) {
            table.row(
                    row.topic(),
                    row.partition(),
                    row.sourceEndOffset(),
                    row.destinationEndOffset(),
                    row.batches(),
                    row.bytes(),
                    yesOrNo(row.bytesEqual()) + " (" + row.replicas() + ")",
                    yesOrNo(row.consumersEqual()) + " (" + row.committedRecords() + ")",
                    yesOrNo(row.consumersEqual()) + " (" + row.records() + ")");
        }
        return table.toString();
    }

    private String summary() {
        var differences = partitions.stream()
                .flatMap(row -> row.differences().stream())
                .map(difference -> "  " + difference + System.lineSeparator())
                .collect(Collectors.joining());
        var bad = partitions.stream().filter(row -> !row.equal()).count();
        var verdict = equal
                ? (partitions.size() == 1 ? "" : "All ")
                        + Plural.of(partitions.size(), "partition is", "partitions are")
                        + " equal on the source and on all replicas of the destination."
                : bad + " of " + Plural.of(partitions.size(), "partition") + (bad == 1 ? " differs:" : " differ:")
                        + System.lineSeparator() + differences.stripTrailing();
        return System.lineSeparator()
                + verdict
                + System.lineSeparator()
                + (story == null
                        ? "No failback or switchover: the source is too old for the storage bridge."
                        : story.summary())
                + System.lineSeparator()
                + String.format(
                        Locale.ROOT,
                        "Kafka %s -> %s, mirrored in %.1f s, whole demo %.0f s.",
                        sourceKafkaVersion,
                        destinationKafkaVersion,
                        mirroredInMs / 1000.0,
                        elapsedMs / 1000.0);
    }

    private static String yesOrNo(boolean value) {
        return value ? "yes" : "NO";
    }
}
