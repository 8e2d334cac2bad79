// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.base.report;

import io.kmirrord.cli.base.io.Durations;
import io.kmirrord.model.assessment.Cause;
import io.kmirrord.model.assessment.Consequence;
import io.kmirrord.model.assessment.Finding;
import io.kmirrord.model.assessment.FindingCode;
import io.kmirrord.model.assessment.Health;
import io.kmirrord.model.assessment.MoveRule;
import io.kmirrord.model.assessment.MoveTable;
import io.kmirrord.model.settings.Plural;
import io.kmirrord.model.stage.Stage;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;

/** Puts the assessment of a mirror into one sentence. Pure. */
public final class Verdict {

    private static final int CLAUSES = 2;

    private Verdict() {}

    /** Returns the sentence: healthy, or the worst problem. */
    public static String of(MirrorReport mirror, List<Cause> causes, CauseRows rows) {
        var name = "mirror " + mirror.mirror();
        if (isEmpty(mirror)) {
            return name + " has no topics to show";
        }
        return switch (mirror.health()) {
            case HEALTHY ->
                name
                        + (isFailedOver(mirror) ? " is failed over, without a standby: " : " is healthy: ")
                        + counts(mirror)
                        + behind(mirror);
            case UNKNOWN -> "the health of " + name + " is unknown: " + worst(causes, rows);
            case WARNING, CRITICAL -> name + " needs attention: " + worst(causes, rows);
        };
    }

    /** This is not a finding, because scripts expect a mirror to be HEALTHY once its failover has succeeded. */
    private static boolean isFailedOver(MirrorReport mirror) {
        return mirror.stages().stream().anyMatch(stage -> stage.stage() == Stage.FAILED_OVER);
    }

    /** Returns a clause for each of the worst consequences. A lost source comes first. */
    private static String worst(List<Cause> causes, CauseRows rows) {
        List<String> clauses = causes.stream()
                .sorted(Comparator.comparing(
                                (Cause cause) -> cause.main().finding().code() != FindingCode.SOURCE_UNREACHABLE)
                        .thenComparing(cause -> cause.main().severity(), Comparator.reverseOrder()))
                .collect(Collectors.groupingBy(
                        cause -> isCounted(cause)
                                ? cause.consequence().name()
                                : cause.main().name(),
                        LinkedHashMap::new,
                        Collectors.toList()))
                .values()
                .stream()
                .map(same -> clause(same, rows))
                .toList();
        return clauses.stream().limit(CLAUSES).collect(Collectors.joining("; "))
                + (clauses.size() > CLAUSES ? "; " + Plural.of(clauses.size() - CLAUSES, "more problem") : "");
    }

    private static boolean isCounted(Cause cause) {
        return (cause.topic() != null || cause.isUnnamed())
                && cause.main().rule() != MoveRule.DRILL
                && cause.main().rule() != MoveRule.UNVERIFIED
                && (cause.consequence() == Consequence.UNAVAILABLE || cause.consequence() == Consequence.DIFFERENT);
    }

    private static String clause(List<Cause> same, CauseRows rows) {
        Cause first = same.get(0);
        MoveTable.Entry main = first.main();
        if (!isCounted(first)) {
            FindingCode code = main.finding().code();
            String text = code.text() == Finding.Text.SHORT ? rows.words(main).text() : main.meaning();
            return code == FindingCode.PARTITION_FAILED ? text + " with " + main.name() : text;
        }
        String state = first.consequence() == Consequence.UNAVAILABLE ? " not available" : " different from the source";
        long named = same.stream()
                .map(Cause::topic)
                .filter(Objects::nonNull)
                .distinct()
                .count();
        long unnamed =
                same.stream().filter(Cause::isUnnamed).mapToLong(Cause::count).sum();
        // Unnamed items of two causes can belong to one topic.
        return (unnamed == 0 ? "" : "about ") + Plural.of(named + unnamed, "topic") + state;
    }

    /** Returns all findings for a table, with the command that ends a write outage. */
    public static String problemsAndUrgentRemedies(MirrorReport mirror) {
        return shown(mirror).stream()
                .map(finding -> finding.code() == FindingCode.SWITCHOVER_UNFINISHED
                        ? finding.text() + ": " + finding.remedy()
                        : finding.text())
                .collect(Collectors.joining("; "));
    }

    /** Returns the findings for text output. Missing evidence is left out next to known problems, which usually cause it. */
    private static List<FindingReport> shown(MirrorReport mirror) {
        boolean known = mirror.health() != Health.UNKNOWN;
        return isEmpty(mirror)
                ? List.of()
                : mirror.findings().stream()
                        .filter(finding -> !known || finding.severity() != Health.UNKNOWN)
                        .toList();
    }

    public static boolean isEmpty(MirrorReport mirror) {
        return mirror.health() == Health.UNKNOWN
                ? mirror.evidence().partitions().isEmpty()
                : mirror.health() == Health.HEALTHY && mirror.topics().isEmpty();
    }

    public static boolean isSourceDown(MirrorReport mirror) {
        return mirror.assessment().has(FindingCode.SOURCE_UNREACHABLE);
    }

    private static String counts(MirrorReport mirror) {
        return mirror.states().entrySet().stream()
                .map(state -> Plural.of(state.getValue(), "partition") + " " + state.getKey())
                .collect(Collectors.joining(", "));
    }

    private static String behind(MirrorReport mirror) {
        var lagMs = mirror.lagMs();
        return lagMs == null ? "" : ", replication lag " + Durations.behind(lagMs);
    }
}
