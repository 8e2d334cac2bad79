// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.report;

import io.kmirrord.cli.io.Durations;
import io.kmirrord.cli.io.Plural;
import io.kmirrord.cli.io.TextTable;
import io.kmirrord.cli.plan.Texts;
import io.kmirrord.statemachine.assessment.FindingCode;
import io.kmirrord.statemachine.assessment.SkipReasons;
import io.kmirrord.statemachine.view.Skipped;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Lays out a mirror for a terminal of 80 columns: the verdict, then what is wrong, then partitions if they are wanted. Pure. */
final class MirrorText {
    private static final String ABSENT = "-";
    /** Lines of one kind that are printed unless all are wanted. */
    private static final int SOME = 5;

    /** Findings whose details and remedies are in other sections. */
    private static final Set<FindingCode> EXPLAINED = EnumSet.of(
            FindingCode.SOURCE_UNREACHABLE,
            FindingCode.PARTITION_FAILED,
            FindingCode.NOT_IN_DESIRED_STATE,
            FindingCode.TOPIC_MISSING,
            FindingCode.WRITTEN_AT_SOURCE,
            FindingCode.NOT_SYNCED);

    private final MirrorReport mirror;
    private final boolean all;
    private final List<String> lines = new ArrayList<>();

    private MirrorText(MirrorReport mirror, boolean all) {
        this.mirror = mirror;
        this.all = all;
    }

    /**
     * @param table whether partitions are listed that are as they should be
     * @param all whether nothing is shortened
     */
    static String of(MirrorReport mirror, boolean table, boolean all) {
        var text = new MirrorText(mirror, all);
        text.head();
        if (table && !mirror.topics().isEmpty()) {
            text.lines.add("");
            text.lines.add(text.table());
        }
        text.problems();
        text.findings();
        text.some(text.gaps());
        text.some(text.held());
        text.notSynced();
        return String.join(System.lineSeparator(), text.lines);
    }

    private void head() {
        lines.add(Verdict.of(mirror));
        lines.add("source " + mirror.source()
                + (mirror.sourceClusterId() == null ? "" : ", cluster " + mirror.sourceClusterId()));
        if (!mirror.includes().isEmpty()) {
            lines.add("patterns " + String.join(", ", mirror.includes())
                    + (mirror.excludes().isEmpty() ? "" : " excluding " + String.join(", ", mirror.excludes())));
        }
        Long pointAgeMs = mirror.recoveryPointAgeMs();
        if (pointAgeMs != null) {
            lines.add("consistent recovery point " + Durations.text(pointAgeMs) + " old");
        }
    }

    private String table() {
        var table = new TextTable("PARTITION", "STATE", "SOURCE", "HERE", "LAG", "BEHIND", "LEADER");
        for (var topic : mirror.topics()) {
            for (var row : topic.partitions()) {
                table.row(
                        topic.topic() + "-" + row.partition(),
                        row.state(),
                        text(row.sourceOffset()),
                        text(row.destinationOffset()),
                        text(row.lag()),
                        Durations.behind(row.lagMs()),
                        text(row.leader()));
            }
            if (topic.partitions().isEmpty()) {
                table.row(topic.topic(), "UNKNOWN", ABSENT, ABSENT, ABSENT, ABSENT, ABSENT);
            }
        }
        return table.toString();
    }

    private static String text(@Nullable Object value) {
        return value == null ? ABSENT : value.toString();
    }

    private void problems() {
        for (var problem : mirror.problems()) {
            lines.add("");
            lines.add(problem.reason() + ": "
                    + (all ? String.join(", ", problem.partitions()) : Texts.some(problem.partitions())));
            if (!problem.detail().isEmpty()) {
                lines.add("  " + problem.detail());
            }
            if (!problem.whatToDo().isEmpty()) {
                lines.add("  what to do: " + problem.whatToDo());
            }
        }
    }

    private void findings() {
        Set<FindingCode> explained = EnumSet.copyOf(EXPLAINED);
        for (FindingReport finding : Verdict.shown(mirror)) {
            if (explained.add(finding.code())) {
                lines.add("");
                lines.add(finding.code() + ": "
                        + (finding.scope().isEmpty()
                                ? finding.text()
                                : all ? String.join(", ", finding.scope()) : Texts.some(finding.scope())));
                lines.add("  what to do: " + finding.remedy());
            }
        }
    }

    private void some(List<String> sentences) {
        if (!sentences.isEmpty()) {
            lines.add("");
        }
        sentences.stream().limit(all ? Long.MAX_VALUE : SOME).forEach(lines::add);
        if (!all && sentences.size() > SOME) {
            lines.add("and " + (sentences.size() - SOME) + " more; --all shows them");
        }
    }

    private List<String> gaps() {
        var sentences = new ArrayList<String>();
        for (var topic : mirror.topics()) {
            for (var row : topic.partitions()) {
                var gaps = row.gaps();
                if (gaps != null) {
                    sentences.add(topic.topic() + "-" + row.partition() + " is missing "
                            + Plural.of(gaps.offsets(), "offset") + " that the source deleted before replication, in "
                            + Plural.of(gaps.count(), "gap") + (gaps.count() == 1 ? ": " : ", most recently: ")
                            + gaps.from() + ".." + gaps.to());
                }
            }
        }
        return sentences;
    }

    private List<String> held() {
        var sentences = new ArrayList<String>();
        for (var topic : mirror.topics()) {
            for (var row : topic.partitions()) {
                if (row.heldSince() != null) {
                    sentences.add(topic.topic() + "-" + row.partition()
                            + " retains records that the source has deleted: the source has retained much less than the destination since "
                            + row.heldSince() + "; " + mirror.heldUntil(Objects.requireNonNull(row.heldSince())));
                }
            }
        }
        return sentences;
    }

    private void notSynced() {
        Set<String> hidden = !all && Verdict.isSourceDown(mirror) ? SkipReasons.OUTAGE : Set.of();
        some(mirror.notSynced().stream()
                .filter(one -> !hidden.contains(one.reason()))
                // Only a few are printed: missing topics first, notes last.
                .sorted(Comparator.comparing((Skipped one) -> !SkipReasons.isProblem(one.reason()))
                        .thenComparing(one -> !one.kind().equals("topic")))
                .map(one ->
                        "not synced: " + one.kind() + " " + one.name() + " " + one.text() + " (" + one.reason() + ")")
                .toList());
        var more = new TreeMap<>(mirror.notSyncedCounts());
        mirror.notSynced().forEach(one -> more.computeIfPresent(one.reason(), (reason, count) -> count - 1));
        more.keySet().removeAll(hidden);
        more.values().removeIf(count -> count <= 0);
        if (!more.isEmpty()) {
            lines.add("not synced: "
                    + more.values().stream().mapToInt(Integer::intValue).sum() + " more: "
                    + more.entrySet().stream()
                            .map(one -> one.getValue() + " " + one.getKey())
                            .collect(Collectors.joining(", ")));
        }
    }
}
