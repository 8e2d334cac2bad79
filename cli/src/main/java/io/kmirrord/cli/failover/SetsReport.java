// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.failover;

import io.kmirrord.cli.base.io.Durations;
import io.kmirrord.cli.base.plan.Texts;
import io.kmirrord.cli.base.progress.GoalStatus;
import io.kmirrord.cli.base.report.ChangeReport;
import io.kmirrord.cli.base.report.RecoveryPointReport;
import io.kmirrord.cli.base.report.Screen;
import io.kmirrord.model.codec.SetsOutcome;
import io.kmirrord.model.settings.Plural;
import io.kmirrord.model.view.RecoveryCause;
import io.kmirrord.model.view.RecoveryPoint;
import io.kmirrord.model.view.RecoverySets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The result of the rewinds of a stop or failover, or their preview. Immutable.
 *
 * @param closed the topics that stay read-only, because they were not rewound or their rewind is stuck
 * @param unordered the topics that open without their derived order
 * @param unknown the topics that count as transactional because a leader did not respond
 * @param command the same command, without the consents
 * @param nowMs the daemons' wall clock
 */
public record SetsReport(
        SetsOutcome outcome,
        List<String> closed,
        List<String> unordered,
        Set<String> unknown,
        String command,
        SetChoices given,
        long nowMs) {
    /** Key among the details of a report. Like {@link #UNORDERED}, its value quotes the coordinator. */
    public static final String NOT_COVERED = "not covered";

    public static final String UNORDERED = "derived order not applied";

    /** The sentence that follows the advice to move the applications, after a rewind. */
    public static final String LOCAL_STATE =
            "First delete the local state of Kafka Streams applications, which can be newer than the recovery point";

    /** The same step, for a result in which the topics are not open yet. */
    static final String LOCAL_STATE_LATER =
            "before Kafka Streams applications start on this cluster, delete their local state, which can be newer than the recovery point";

    private static final String UNKNOWN = "it may have transactions, and one of its leaders does not respond";

    /** Returns the same with further topics that stay read-only. */
    public SetsReport closing(List<String> topics) {
        return new SetsReport(
                outcome,
                Stream.concat(closed.stream(), topics.stream()).sorted().toList(),
                unordered,
                unknown,
                command,
                given,
                nowMs);
    }

    /** Returns the consent that would open a closed set at an older recovery point; empty if no set has one. */
    public Optional<SetChoices> olderPoint() {
        long offsets = outcome.closed().confirmLoss();
        return offsets < 0 || closed.isEmpty() ? Optional.empty() : Optional.of(given.confirming(offsets));
    }

    /** Returns why a topic stays read-only, without the names of groups or other topics. */
    public String cause(String topic) {
        if (unknown.contains(topic)) {
            return UNKNOWN;
        }
        return outcome.closed().sets().stream()
                .filter(set -> set.topics().contains(topic))
                .map(set -> set.problem().cause().text())
                .findFirst()
                .orElse("its set of topics has no recent recovery point");
    }

    /** Returns the lines of a plan or a prompt. */
    public List<String> preview() {
        List<String> lines = new ArrayList<>();
        Optional.ofNullable(outcome.point()).ifPresent(point -> lines.addAll(RecoveryPointReport.preview(point)));
        withoutOrder().ifPresent(reason -> lines.add(UNORDERED + ": " + reason));
        if (!closed.isEmpty()) {
            lines.add("would stay read-only: " + reasons());
        }
        return lines;
    }

    /** Completes the report of the command, or of its dry run. */
    public ChangeReport addTo(ChangeReport report) {
        boolean dryRun = report.phase() == ChangeReport.Phase.DRY_RUN;
        ChangeReport result = report;
        RecoveryPoint point = outcome.point();
        if (point != null) {
            result = result.withSummaryOf(point)
                    .with(
                            List.of(
                                    dryRun
                                            ? RecoveryPointReport.plannedTruncation(point)
                                            : RecoveryPointReport.salvaged(report.mirror(), point)),
                            point.notCovered().isEmpty()
                                    ? Map.of()
                                    : Map.of(NOT_COVERED, String.join("; ", point.notCovered())));
        }
        result = result.with(
                List.of(),
                withoutOrder().map(reason -> Map.of(UNORDERED, reason)).orElse(Map.of()));
        return closed.isEmpty()
                ? result
                : result.withShortfalls(Map.of(ChangeReport.Shortfall.STILL_READ_ONLY, reasons()));
    }

    private Optional<String> withoutOrder() {
        if (unordered.isEmpty() && outcome.unordered().isEmpty()) {
            return Optional.empty();
        }
        String reason = outcome.unordered().isEmpty()
                ? outcome.closed().sets().stream()
                        .map(RecoverySets.TopicSet::reason)
                        .findFirst()
                        .orElse("it has no recovery point")
                : outcome.unordered();
        return Optional.of("Connect's offsets can be ahead of their data, and data ahead of its schema; " + reason);
    }

    private String reasons() {
        Set<String> own = Set.copyOf(closed);
        List<String> reasons = new ArrayList<>();
        List<String> unreported = closed.stream().filter(unknown::contains).toList();
        if (!unreported.isEmpty()) {
            reasons.add(Texts.some(unreported) + ": " + UNKNOWN);
        }
        for (RecoverySets.TopicSet set : outcome.closed().sets()) {
            List<String> topics = set.topics().stream()
                    .filter(topic -> own.contains(topic) && !unknown.contains(topic))
                    .toList();
            if (!topics.isEmpty() && reasons.size() < Screen.SOME) {
                reasons.add(Texts.some(topics)
                        + (set.status() == RecoverySets.Status.BLOCKED
                                ? ": no recovery point, because "
                                : ": the recovery point is " + Durations.text(Math.max(0, nowMs - set.atMs()))
                                        + " old and truncates " + Plural.of(set.truncatedOffsets(), "offset")
                                        + ", because ")
                        + set.reason());
            }
        }
        if (!outcome.waiting().isEmpty()) {
            reasons.add("the rewind has not finished: " + outcome.waiting());
        }
        return Texts.some(closed) + " ("
                + (reasons.isEmpty()
                        ? "the journal has not recorded their transactions yet"
                        : String.join("; ", reasons))
                + ")";
    }

    /** Puts the operator's choices for the closed topics before the report's next step. */
    public ChangeReport withChoices(ChangeReport report) {
        String next = report.layout().next();
        boolean opened = report.partitions().stream().anyMatch(one -> one.arrived() == GoalStatus.YES);
        return closed.isEmpty()
                ? report
                : report.withRemedy(choices() + (opened && !next.isEmpty() ? ". For the open topics, " + next : ""));
    }

    private String choices() {
        boolean partial =
                outcome.closed().sets().stream().anyMatch(set -> set.problem().cause() == RecoveryCause.PART_OF_SET);
        return (partial ? "select all topics of a set together, or resolve" : "resolve")
                + " the cause and repeat the command"
                + olderPoint()
                        .map(older -> ". To accept the older recovery point, run `" + command + older.options() + "`")
                        .orElse("")
                + ". To open the topics as they are, which can tear transactions, run `" + command
                + given.torn().options() + "`";
    }
}
