// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.operation;

import io.kmirrord.cli.plan.Texts;
import io.kmirrord.cli.progress.GoalStatus;
import io.kmirrord.cli.progress.PartitionResult;
import io.kmirrord.cli.report.ChangeReport;
import io.kmirrord.statemachine.Recorded;
import io.kmirrord.statemachine.Touch;
import io.kmirrord.statemachine.assessment.PartitionEvidence;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Compares the requested offset gaps with those that the partitions have. Pure.
 *
 * @param requested by topic; only topics with a gap
 */
record OffsetGapReview(Map<String, Long> requested, List<PartitionEvidence> partitions) {
    /** Key among the details. */
    private static final String KEY = "offset gap";

    private static final String REMEDY =
            "before you start applications that store offsets outside Kafka, lower those offsets to the lastMirrorOffset in `mirrorctl describe -o json`";

    private Map<String, String> details() {
        return requested.isEmpty() ? Map.of() : Map.of(KEY, Long.toString(Collections.max(requested.values())));
    }

    /** Completes the report of a command that has not waited for the stop. */
    ChangeReport before(ChangeReport report) {
        List<String> lagging = names(one ->
                one.local().end() >= 0 && one.source().offset() - one.local().end() > size(one));
        return report.with(
                lagging.isEmpty()
                        ? List.of()
                        : List.of("warning: the offset gap is smaller than the lag of " + Texts.some(lagging)),
                details());
    }

    /** Fails the open partitions that can reuse the source's offsets. A state log is only named, because it is meant to have no gap. */
    ChangeReport after(ChangeReport report) {
        Map<String, String> problems = new HashMap<>();
        partitions.forEach(one -> problem(one).ifPresent(text -> problems.put(one.name(), text)));
        List<PartitionResult> results = report.partitions().stream()
                .map(result -> {
                    String problem = problems.get(result.topic() + "-" + result.partition());
                    return problem != null && result.arrived() == GoalStatus.YES
                            ? result.failed(problem, REMEDY)
                            : result;
                })
                .toList();
        List<String> unmarked =
                names(one -> one.recorded() != null && one.recorded().isUnmarked());
        return report.withPartitions(results)
                .with(
                        unmarked.isEmpty()
                                ? List.of()
                                : List.of("no offset gap in the state logs, which stop without the mark: "
                                        + Texts.some(unmarked)),
                        details());
    }

    private Optional<String> problem(PartitionEvidence partition) {
        Recorded stop = partition.recorded();
        if (size(partition) <= 0 || stop == null || stop.isUnmarked()) {
            return Optional.empty();
        }
        long actual = stop.memory().offsetGaps().own();
        if (actual < size(partition)) {
            return Optional.of(
                    "writable with an offset gap of " + actual + " instead of " + size(partition) + ", because "
                            + (stop.memory().touch() == Touch.UNTOUCHED
                                    ? "its replication had not started"
                                    : "another command or an older daemon opened it"));
        }
        return partition.source().offset() > stop.openedAt()
                ? Optional.of("writable from offset " + stop.openedAt() + ", but the source had reached "
                        + partition.source().offset() + ": the offset gap is too small")
                : Optional.empty();
    }

    private long size(PartitionEvidence partition) {
        return requested.getOrDefault(partition.topic(), 0L);
    }

    private List<String> names(Predicate<PartitionEvidence> wanted) {
        return partitions.stream()
                .filter(one -> size(one) > 0 && wanted.test(one))
                .map(PartitionEvidence::name)
                .toList();
    }
}
