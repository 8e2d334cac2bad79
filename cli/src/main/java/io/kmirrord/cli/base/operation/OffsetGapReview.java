// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.base.operation;

import io.kmirrord.cli.base.facts.MirrorSnapshot;
import io.kmirrord.cli.base.plan.OffsetGapPlan;
import io.kmirrord.cli.base.plan.Texts;
import io.kmirrord.cli.base.progress.GoalStatus;
import io.kmirrord.cli.base.progress.PartitionResult;
import io.kmirrord.cli.base.report.ChangeReport;
import io.kmirrord.model.assessment.PartitionEvidence;
import io.kmirrord.model.view.StateView.DesiredTopic;
import io.kmirrord.statemachine.OffsetGaps;
import io.kmirrord.statemachine.Recorded;
import io.kmirrord.statemachine.StateName;
import io.kmirrord.statemachine.Touch;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Compares the requested offset gaps with those that the partitions have. Pure.
 *
 * @param requested by topic; only topics with a gap
 * @param earlier selected topics that keep a smaller gap from another command than this one would leave
 * @param chosen whether the operator chose the size. A derived one is only an estimate, so any gap that is large enough will do
 */
record OffsetGapReview(
        Map<String, Long> requested, List<String> earlier, boolean chosen, List<PartitionEvidence> partitions) {
    /** Key among the details. */
    private static final String KEY = "offset gap";

    private static final String REMEDY =
            "before you start applications that store offsets outside Kafka, lower those offsets to the lastMirrorOffset in `mirrorctl describe -o json`";

    /**
     * Selects the topics for which the command is responsible. That includes the topics of a drill, because their applications move only
     * now.
     *
     * @param own the topics that the command stops, or whose stop it repeats
     * @param activated see {@link Opening#activated}
     */
    static OffsetGapReview of(
            OffsetGapPlan gap,
            MirrorSnapshot before,
            Predicate<String> selected,
            Set<String> own,
            Set<String> activated,
            List<PartitionEvidence> partitions) {
        Map<String, Long> requested = new HashMap<>();
        List<String> earlier = new ArrayList<>();

        Optional<Long> chosen = gap.chosen(before);
        for (DesiredTopic topic : before.topics().values()) {
            String name = topic.topic();
            if (!selected.test(name)) {
                continue;
            }
            boolean drilled = before.drilled().contains(name);
            long size =
                    drilled || own.contains(name) || !OffsetGapPlan.isOpen(before, topic) ? gap.of(before, topic) : 0;
            if (drilled && size == 0) {
                size = chosen.orElse(0L);
            }
            if (size > 0) {
                requested.put(name, size);
            }
            // A derived size grows with time, so it is compared only when the applications move.
            long wanted = chosen.orElseGet(() -> activated.contains(name) ? gap.derived(before, topic) : 0);
            long kept = size > 0 ? size : topic.desired().offsetGap();
            if (kept != OffsetGaps.LOSSLESS && kept < wanted) {
                earlier.add(name);
            }
        }
        return new OffsetGapReview(requested, earlier, chosen.isPresent(), partitions);
    }

    private List<String> notes(String text, List<String> names) {
        List<String> notes = new ArrayList<>();
        if (!names.isEmpty()) {
            notes.add(text + Texts.some(names));
        }
        if (!earlier.isEmpty()) {
            notes.add("warning: stopped earlier with no offset gap, or a smaller one than it would get now: "
                    + Texts.some(earlier));
        }
        return notes;
    }

    private static Map<String, String> details(long size) {
        return size > 0 ? Map.of(KEY, Long.toString(size)) : Map.of();
    }

    private long largestRequested() {
        return requested.values().stream().mapToLong(Long::longValue).max().orElse(0);
    }

    private static long actual(PartitionEvidence partition) {
        Recorded stop = partition.recorded();
        return stop == null ? 0 : stop.memory().offsetGaps().own();
    }

    /** Completes the report of a command that has not waited for the stop. */
    ChangeReport before(ChangeReport report) {
        List<String> lagging = names(one ->
                one.local().end() >= 0 && one.source().offset() - one.local().end() > size(one));
        return report.with(
                notes("warning: the offset gap is smaller than the lag of ", lagging), details(largestRequested()));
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
        long largest = chosen
                ? largestRequested()
                : partitions.stream()
                        .filter(one -> size(one) > 0)
                        .mapToLong(OffsetGapReview::actual)
                        .max()
                        .orElse(0);
        List<String> notes = notes("no offset gap in the state logs, which stop without the mark: ", unmarked);
        // Named where the result would otherwise suggest a gap, or where offsets are known to be reused.
        List<String> without = names(one -> !chosen
                && one.recorded() != null
                && one.recorded().state() == StateName.STOPPED
                && !one.recorded().isUnmarked()
                && actual(one) == 0
                && (largest > 0 || one.source().offset() > one.recorded().openedAt()));
        if (!without.isEmpty()) {
            notes.add("warning: opened without an offset gap: " + Texts.some(without));
        }
        return report.withPartitions(results).with(notes, details(largest));
    }

    private Optional<String> problem(PartitionEvidence partition) {
        Recorded stop = partition.recorded();
        if (size(partition) <= 0 || stop == null || stop.isUnmarked()) {
            return Optional.empty();
        }
        long actual = actual(partition);
        if (!chosen && actual == 0) {
            return Optional.empty();
        }
        if (chosen && actual < size(partition)) {
            return Optional.of(
                    "writable with an offset gap of " + actual + " instead of " + size(partition) + ", because "
                            + (stop.memory().touch() == Touch.UNTOUCHED
                                    ? "its replication had not started"
                                    : "another command opened it"));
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
