// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.base.operation;

import io.kmirrord.cli.base.cluster.Destination;
import io.kmirrord.cli.base.facts.Figure;
import io.kmirrord.cli.base.facts.Heartbeats;
import io.kmirrord.cli.base.facts.MirrorSnapshot;
import io.kmirrord.cli.base.facts.Observation;
import io.kmirrord.cli.base.io.Durations;
import io.kmirrord.cli.base.plan.DesiredStateVerb;
import io.kmirrord.cli.base.plan.FirstReplication;
import io.kmirrord.cli.base.plan.GapSizes;
import io.kmirrord.cli.base.plan.Goal;
import io.kmirrord.cli.base.plan.MissingTopics;
import io.kmirrord.cli.base.plan.OffsetGapPlan;
import io.kmirrord.cli.base.plan.StopDetails;
import io.kmirrord.cli.base.plan.Texts;
import io.kmirrord.cli.base.progress.GoalStatus;
import io.kmirrord.cli.base.progress.PartitionResult;
import io.kmirrord.cli.base.report.ChangeReport;
import io.kmirrord.cli.base.report.MoveFinding;
import io.kmirrord.cli.base.rpo.RpoBound;
import io.kmirrord.cli.base.rpo.RpoEffects;
import io.kmirrord.model.assessment.Evidence;
import io.kmirrord.model.assessment.MirrorReports;
import io.kmirrord.model.assessment.Move;
import io.kmirrord.model.assessment.MoveEffect;
import io.kmirrord.model.assessment.MoveRule;
import io.kmirrord.model.assessment.SyncReason;
import io.kmirrord.model.stage.MirroredTopics;
import io.kmirrord.model.view.Coordinated;
import io.kmirrord.model.view.FencedTopic;
import io.kmirrord.model.view.RecordValue;
import io.kmirrord.model.view.StateView;
import io.kmirrord.statemachine.Desired;
import io.kmirrord.statemachine.StateName;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Turns the recorded states of a stop into a result that describes the cluster: what is missing, what is writable, what was lost, and
 * the findings. For one thread; blocks.
 *
 * @param before the mirror before the stop, which ends the failures and reports that the findings come from
 * @param heartbeats of the same time
 * @param activated the topics that a stop or drill has opened, and whose applications move only with this command
 */
public record Opening(
        MoveCheck check, MirrorSnapshot before, Heartbeats heartbeats, OffsetGapPlan gap, Set<String> activated) {
    /** Key among the details of the history. */
    private static final String FINDINGS = "findings";

    /** Key among the details of the report and of the history. */
    private static final String SOURCE = "source";

    /** A report, and its details for the history. */
    public record Result(ChangeReport report, Map<String, String> recorded) {}

    /** Must be called just before the stop is written. It sends no request, so it cannot delay or prevent a failover. */
    public static Opening before(MoveCheck check) {
        return new Opening(
                check,
                check.destination().read(view -> {
                    MirrorSnapshot facts = MirrorSnapshot.of(view, check.mirror());
                    return check.move() == Move.FAILOVER ? MissingTopics.recalled(view, facts) : facts;
                }),
                check.call().heartbeatsAtHand(check.destination()),
                new OffsetGapPlan(Optional.of(0L)),
                Set.of());
    }

    /**
     * Returns a copy for a stop that can have an offset gap. Deriving its size can take some seconds, but cannot fail.
     *
     * @param sourceStays see {@link GapSizes#sourceStays}
     */
    public Opening with(OffsetGapPlan requested, DesiredStateVerb verb, boolean sourceStays) {
        OffsetGapPlan sized = requested.chosen(before).isPresent()
                ? requested
                : requested.with(new GapSizes(
                        check.destination().progressAtHand(check.mirror(), check.selected()),
                        check.call().clock().millis(),
                        sourceStays));
        Set<String> opened = new HashSet<>();
        if (verb == DesiredStateVerb.FAILOVER) {
            opened.addAll(before.drilled());
            opened.addAll(check.destination().read(view -> MirroredTopics.plainlyStopped(view, check.mirror())));
        }
        return new Opening(check, before, heartbeats, sized, opened);
    }

    private Heartbeats judged() {
        return heartbeats.judgedBy(check.call().heartbeats(check.destination()));
    }

    private ChangeReport withUnfinished(ChangeReport report, Observation seen, Evidence all) {
        Evidence evidence = all.with(
                all.partitions().stream().filter(one -> !seen.hasCaughtUp(one)).toList(), all.coverage());
        return check.move() == Move.FAILOVER
                ? report.with(
                        FirstReplication.unfinished(evidence).map(text -> "warning: " + text).stream()
                                .toList(),
                        Map.of())
                : report;
    }

    private OffsetGapReview gaps(Evidence evidence) {
        return OffsetGapReview.of(gap, before, check.selected(), ownTopics(), activated, evidence.partitions());
    }

    /** Adds the findings to the report of a command that does not wait. */
    public Result preview(ChangeReport report) {
        Observation seen =
                Snapshot.despiteErrors(check.call(), check.destination(), before, check.selected(), judged());
        Evidence known = check.evidence(seen);
        ChangeReport assessed = withFindings(report, seen, known);
        return new Result(gaps(known).before(withUnfinished(assessed, seen, known)), recorded(assessed, seen, known));
    }

    /** Completes the report of a command that has waited for its goals. */
    public Result review(ChangeReport waited, List<Goal> goals, Duration timeout, boolean awaitsLeaders) {
        Destination destination = check.destination();
        MirrorSnapshot after = destination.read(view -> MirrorSnapshot.of(view, check.mirror()));
        Map<String, RecordValue.SyncReport> reports = MirrorReports.union(before.notSynced(), after.notSynced());
        Observation seen = Snapshot.despiteErrors(check.call(), destination, after, check.selected(), judged());
        ChangeReport report = new LeaderChecks(check.call(), destination, after, awaitsLeaders)
                .confirm(
                        withMissingTopics(withoutMovedTopics(waited)),
                        seen.topics(),
                        waited.phase() == ChangeReport.Phase.ENDED ? timeout : Duration.ZERO);
        Observation atStop = seen.with(before.withReports(reports));
        Evidence known = check.evidence(atStop);
        report = withFindings(report, atStop, known);
        if (goals.isEmpty()) {
            return new Result(report, Map.of());
        }
        Set<String> topics =
                report.partitions().stream().map(PartitionResult::topic).collect(Collectors.toSet());
        Evidence opened = known.with(seen.evidence(topics::contains).partitions(), known.coverage());
        if (check.move() == Move.FAILOVER && !toleratesMissing(report)) {
            report = DeadlineNotice.addTo(
                    report, destination, after, topics, check.call().clock().millis());
        }
        Result result =
                withDetails(report, StopDetails.of(after, goals, opened), topics, recorded(report, atStop, known));
        return new Result(gaps(opened).after(withUnfinished(result.report(), seen, opened)), result.recorded());
    }

    /** Leaves out the topics that another mirror has started since this one stopped them: they are meant to be fenced. */
    private ChangeReport withoutMovedTopics(ChangeReport report) {
        Set<String> moved = check.destination()
                .read(view -> before.topics().values().stream()
                        .filter(one -> one.state() == Desired.STOPPED)
                        .map(StateView.DesiredTopic::topic)
                        .filter(check.selected())
                        .filter(topic -> view.desiredByMirrors(topic).stream()
                                .anyMatch(other ->
                                        !other.mirror().equals(check.mirror()) && other.state() != Desired.STOPPED))
                        .collect(Collectors.toSet()));
        return moved.isEmpty()
                ? report
                : report.withPartitions(report.partitions().stream()
                                .filter(one -> !moved.contains(one.topic()))
                                .toList())
                        .with(
                                List.of("stopped earlier, and now read-only in another mirror: " + Texts.some(moved)),
                                Map.of());
    }

    /** A plain stop is also how the operator takes a missing topic out of the mirror, so it only names them. */
    private static boolean toleratesMissing(ChangeReport report) {
        return report.verb().equals(DesiredStateVerb.STOP.toString());
    }

    private ChangeReport withFindings(ChangeReport report, Observation seen, Evidence known) {
        return report.with(List.of(), outage(seen, known))
                .withFindings(check.findings(seen, known).stream()
                        .map(one -> report.phase() == ChangeReport.Phase.DRY_RUN ? one : one.afterChange())
                        .map(one -> toleratesMissing(report) ? one.with(MoveEffect.REPORTED) : one)
                        .toList());
    }

    /** Returns the one detail that replaces the findings of discovery and of each sync about a lost source. */
    private Map<String, String> outage(Observation seen, Evidence known) {
        if (check.move() != Move.FAILOVER || !known.isSourceLost()) {
            return Map.of();
        }
        return Map.of(
                SOURCE,
                "unreachable; "
                        + seen.syncedMs(Coordinated.GROUPS)
                                .map(atMs -> "group offsets were last synced at " + Durations.utc(atMs))
                                .orElse("the time of the last sync of group offsets is unknown"));
    }

    /** The wait ends for a topic that does not exist, but the topic is not done. */
    private ChangeReport withMissingTopics(ChangeReport report) {
        if (toleratesMissing(report)) {
            return report;
        }
        Set<String> own = ownTopics();
        List<PartitionResult> results = new ArrayList<>();
        List<String> earlier = new ArrayList<>();
        for (PartitionResult result : report.partitions()) {
            if (result.arrived() != GoalStatus.YES || result.partition() != PartitionResult.WHOLE_TOPIC) {
                results.add(result);
            } else if (own.contains(result.topic()) || !before.topics().containsKey(result.topic())) {
                results.add(
                        result.failed(result.reason(), "its records are only on the source; keep that topic there"));
            } else {
                earlier.add(result.topic());
            }
        }
        return report.withPartitions(results)
                .with(
                        earlier.isEmpty()
                                ? List.of()
                                : List.of("stopped earlier, and no longer on the destination: " + Texts.some(earlier)),
                        Map.of());
    }

    /** Returns the topics that the command stops. If there are none, it repeats the last stop, and must not succeed where that failed. */
    private Set<String> ownTopics() {
        List<StateView.DesiredTopic> selected = before.topics().values().stream()
                .filter(one -> check.selected().test(one.topic()))
                .toList();
        boolean repeated = selected.stream().allMatch(one -> one.state() == Desired.STOPPED);
        long lastMs =
                selected.stream().mapToLong(StateView.DesiredTopic::atMs).max().orElse(0);
        return selected.stream()
                .filter(one -> repeated ? one.atMs() == lastMs : one.state() != Desired.STOPPED)
                .map(StateView.DesiredTopic::topic)
                .collect(Collectors.toSet());
    }

    private Result withDetails(
            ChangeReport report, StopDetails stopped, Set<String> topics, Map<String, String> others) {
        Map<String, String> shown = new TreeMap<>();
        Map<String, String> recorded = new TreeMap<>(stopped.details());
        recorded.putAll(others);
        List<RpoBound> bounds = List.of();
        ChangeReport typed = report;
        // The other moves compare with the source, and report their own result.
        if (check.move() == Move.FAILOVER) {
            Set<String> incomplete = report.partitions().stream()
                    .filter(one -> one.arrived() != GoalStatus.YES || one.partition() == PartitionResult.WHOLE_TOPIC)
                    .map(PartitionResult::topic)
                    .collect(Collectors.toCollection(HashSet::new));
            report.findings().forEach(one -> incomplete.addAll(one.topicsLackingRecords()));
            incomplete.addAll(new RpoReleases(check.call(), check.destination(), before).doubted(report.partitions()));
            bounds = check.destination().read(view -> RpoEffects.bounds(view, check.mirror(), topics, incomplete));
            typed = report.withLoss(Figure.of(stopped.loss()), bounds);
            shown.putAll(RpoEffects.details(bounds));
            shown.put(StopDetails.LOSS, Figure.of(stopped.loss()).text());
            recorded.putAll(shown);
            shown.putAll(stopped.older());
        }
        if (!stopped.untruncated().isEmpty()) {
            String text = Texts.some(stopped.untruncated())
                    + ", because the last start did not complete. Any records that were written on this cluster, such as those of a drill, remain at these offsets";
            shown.put(StopDetails.UNTRUNCATED, text);
            recorded.put(StopDetails.UNTRUNCATED, text);
        }
        if (stopped.missing() > 0) {
            shown.put(StopDetails.MISSING, Long.toString(stopped.missing()));
        }
        if (stopped.abortedTransactions() > 0) {
            shown.put(StopDetails.ABORTED, Long.toString(stopped.abortedTransactions()));
        }
        if (!report.findings().isEmpty()) {
            recorded.put(
                    FINDINGS,
                    report.findings().stream().map(MoveFinding::clause).collect(Collectors.joining("; ")));
        }
        return new Result(withoutRepetitions(typed.with(RpoEffects.conditions(bounds), shown), stopped), recorded);
    }

    /** The text states the loss at its end, and deleted history among its causes. */
    private static ChangeReport withoutRepetitions(ChangeReport report, StopDetails stopped) {
        Set<String> repeated = new HashSet<>(Set.of(StopDetails.LOSS));
        if (report.loss() != null && stopped.rewound() == 0) {
            repeated.add(StopDetails.MISSING);
        }
        report.findings().stream()
                .filter(one -> SyncReason.HISTORY_DELETED.is(one.name()))
                .flatMap(one -> one.scope().stream())
                .map(StopDetails::olderKey)
                .forEach(repeated::add);
        Set<String> older = new TreeSet<>(stopped.older().keySet());
        older.removeAll(repeated);
        return report.folding(repeated, "").abridging(older, "such topic");
    }

    /** Adds a failed entry for each selected topic that stays fenced, because the state topic has lost it. */
    public ChangeReport withForgottenTopics(ChangeReport report) {
        Destination destination = check.destination();
        Heartbeats now = check.call().heartbeats(destination);
        List<FencedTopic> reported = now.byNode().entrySet().stream()
                .filter(node -> now.silentMs(node.getKey()) == 0)
                .flatMap(node -> node.getValue().forgotten().stream())
                .filter(one ->
                        one.mirror().equals(report.mirror()) && check.selected().test(one.topic()))
                .toList();
        // A daemon's view can lag behind the fences.
        List<String> names = destination.read(view -> reported.stream()
                .filter(one -> one.isForgotten(view))
                .map(FencedTopic::topic)
                .distinct()
                .sorted()
                .toList());
        List<PartitionResult> results = new ArrayList<>(report.partitions());
        for (String name : names) {
            results.add(new PartitionResult(
                    name,
                    PartitionResult.WHOLE_TOPIC,
                    StateName.UNKNOWN.name(),
                    GoalStatus.FAILED,
                    "still fenced, because the state topic has lost its start",
                    "run `kmirrord --failover` on each broker host"));
        }
        return report.withPartitions(results);
    }

    private Map<String, String> recorded(ChangeReport assessed, Observation seen, Evidence known) {
        Map<String, String> details = new TreeMap<>(MissingTopics.details(
                known,
                assessed.findings().stream()
                        .filter(one -> one.rule() == MoveRule.MISSING)
                        .flatMap(one -> one.scope().stream())
                        .collect(Collectors.toSet())));
        details.putAll(outage(seen, known));
        return details;
    }
}
