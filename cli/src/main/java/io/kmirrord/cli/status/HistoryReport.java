// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.status;

import io.kmirrord.cli.base.io.Durations;
import io.kmirrord.cli.base.plan.Texts;
import io.kmirrord.cli.base.report.Verbatim;
import io.kmirrord.model.assessment.UnfinishedSwitchover;
import io.kmirrord.model.view.ApiReceipts;
import io.kmirrord.model.view.RecordKey;
import io.kmirrord.model.view.RecordValue;
import io.kmirrord.model.view.RejectedOperation;
import io.kmirrord.model.view.StateView;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** Output of {@code history}. Immutable. */
public record HistoryReport(List<Row> operations) implements Verbatim {

    /**
     * An operation.
     *
     * @param at in UTC
     * @param by user and host, as the client claimed
     * @param topics names or patterns; empty: all of the mirror
     * @param result null if the command exited before the end
     * @param details counts, positions and truncations by topic
     * @param rejected whether the coordinator rejected it; false also for records of releases that did not store that
     * @param omittedTopics how many more topics it had than were recorded; null if all were
     */
    record Row(
            String at,
            String mirror,
            String verb,
            String by,
            List<String> topics,
            @Nullable Boolean done,
            @Nullable String result,
            Map<String, String> details,
            boolean rejected,
            @Nullable Integer omittedTopics) {
        private String resultLine() {
            if (result == null) {
                return "no result was recorded";
            }
            if (rejected) {
                return "REJECTED ("
                        + RejectedOperation.of(details)
                                .map(RejectedOperation::error)
                                .orElse("") + "): " + result;
            }
            return Boolean.FALSE.equals(done) ? "NOT COMPLETED: " + result : result;
        }

        private static Row of(StateView view, RecordKey.Operation key, RecordValue.Operation operation) {
            var outcome = view.get(new RecordKey.OperationOutcome(key.mirror(), key.operationId()))
                    .filter(RecordValue.Outcome.class::isInstance)
                    .map(RecordValue.Outcome.class::cast)
                    .orElse(null);
            return new Row(
                    Durations.utc(operation.atMs()),
                    key.mirror(),
                    operation.verb(),
                    operation.claimedBy() + "@" + operation.host(),
                    operation.topics(),
                    outcome == null ? null : outcome.done(),
                    outcome == null ? null : outcome.message(),
                    outcome == null ? Map.of() : new TreeMap<>(outcome.details()),
                    outcome != null && RejectedOperation.of(outcome.details()).isPresent(),
                    operation.omittedTopics() > 0 ? operation.omittedTopics() : null);
        }
    }

    /**
     * Returns the operations, the newest first.
     *
     * @param mirror which may have been deleted; empty: all
     * @param last the maximum number of operations
     */
    public static HistoryReport of(StateView view, Optional<String> mirror, long last) {
        var operations = new LinkedHashMap<RecordKey.Operation, RecordValue.Operation>();
        for (var record : view.records()) {
            if (record.key() instanceof RecordKey.Operation key
                    && record.value() instanceof RecordValue.Operation operation
                    && !operation.verb().equals(ApiReceipts.VERB)
                    && mirror.map(key.mirror()::equals).orElse(true)) {
                operations.put(key, operation);
            }
        }
        return new HistoryReport(operations.entrySet().stream()
                .sorted(Map.Entry.comparingByValue(
                        Comparator.comparingLong(RecordValue.Operation::atMs).reversed()))
                .limit(last)
                .map(entry -> Row.of(view, entry.getKey(), entry.getValue()))
                .toList());
    }

    /**
     * Returns the text for stdout.
     *
     * @param details whether positions and truncations of each topic are printed
     * @param addressed adds this cluster to the commands in a result
     */
    public String print(boolean details, UnaryOperator<String> addressed) {
        var lines = new ArrayList<String>();
        for (var row : operations) {
            lines.add(row.at + "  " + row.verb + " " + row.mirror + " by " + row.by
                    + (row.topics.isEmpty() ? "" : ": " + Texts.some(row.topics))
                    + (row.omittedTopics == null ? "" : ", and " + row.omittedTopics + " that were not recorded"));
            // A source's record of a switchover quotes the errors of both clusters.
            boolean local = !row.verb.equals(UnfinishedSwitchover.VERB);
            lines.add("  " + (local ? addressed.apply(row.resultLine()) : row.resultLine()));
            row.details.forEach((name, value) -> {
                // The keys of positions and truncations have their topic after a dot.
                if (!RejectedOperation.owns(name)
                        && !value.isEmpty()
                        && (details || (!name.contains(".") && !value.equals("0")))) {
                    lines.add("  " + name + ": " + value);
                }
            });
        }
        return lines.isEmpty() ? "no operations recorded" : String.join(System.lineSeparator(), lines);
    }
}
