// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.failover;

import io.kmirrord.cli.base.cluster.Destination;
import io.kmirrord.cli.base.facts.Heartbeats;
import io.kmirrord.cli.base.facts.Observation;
import io.kmirrord.cli.base.operation.Invocation;
import io.kmirrord.cli.base.operation.LiveSource;
import io.kmirrord.cli.base.operation.Snapshot;
import io.kmirrord.cli.base.plan.DesiredStateVerb;
import io.kmirrord.cli.base.plan.FirstReplication;
import io.kmirrord.cli.base.report.MirrorReport;
import io.kmirrord.cli.base.report.MoveFinding;
import io.kmirrord.cli.check.ReadinessReport;
import io.kmirrord.cli.mirror.DesiredStatePlan;
import io.kmirrord.cli.mirror.DrillMarks;
import io.kmirrord.cli.mirror.MoveTarget;
import io.kmirrord.cli.mirror.PlainFailover;
import io.kmirrord.cli.mirror.SetSelection;
import io.kmirrord.model.assessment.Evidence;
import io.kmirrord.model.assessment.FindingCode;
import io.kmirrord.model.assessment.LiveEvidence;
import io.kmirrord.model.assessment.Move;
import io.kmirrord.model.assessment.PartitionEvidence;
import io.kmirrord.model.survey.SourceSurvey;
import io.kmirrord.model.survey.SurveyResult;
import io.kmirrord.model.view.ObstacleLines;
import io.kmirrord.model.view.PromotionOutlook;
import io.kmirrord.statetopic.OrderAdvice;
import io.kmirrord.statetopic.TopicPatterns;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.apache.kafka.common.TopicPartition;

/** Previews a failover or promotion. For one thread; blocks. */
public record MovePreview(Invocation call, DesiredStateVerb verb) {
    /** Short, because a failover may be waiting for the plan. */
    public static final Duration SURVEY_TIMEOUT = Duration.ofSeconds(10);

    private static final String UNCHECKED =
            "the coordinator could not complete the checks of a promotion, so promote can be rejected"
                    + " for a reason that this plan does not show. Run the plan again; the coordinator's log has the cause";

    private record Assessed(MirrorReport mirror, PromotionOutlook promotion) {}

    /** Returns the plan, in which the accepted findings do not block. */
    public PlanReport run(Destination destination, TopicPatterns patterns, Set<String> accepted) {
        Assessed assessed = assess(destination, patterns);
        MirrorReport seen = assessed.mirror();
        Heartbeats heartbeats = call.heartbeats(destination);
        return PlanReport.of(
                verb.toString(),
                seen,
                MoveFinding.of(verb == DesiredStateVerb.PROMOTE ? Move.PROMOTE : Move.FAILOVER, seen, accepted),
                verb == DesiredStateVerb.PROMOTE ? assessed.promotion().obstacles() : ObstacleLines.NONE,
                destination.clusterId(),
                destination.openTransactions(seen.led()),
                heartbeats,
                verb == DesiredStateVerb.PROMOTE ? Optional.empty() : sets(destination, patterns, accepted),
                verb == DesiredStateVerb.PROMOTE
                        ? warnings(assessed.promotion())
                        : warnings(destination, seen, patterns));
    }

    private Optional<SetsReport> sets(Destination destination, TopicPatterns patterns, Set<String> accepted) {
        MoveTarget target = new MoveTarget(call.mirror(), patterns);
        SetSelection sets = SetsRun.select(call, destination, verb, patterns, accepted);
        DesiredStatePlan plan = new DesiredStatePlan(verb, call.mirror(), patterns).with(sets);
        return new SetsRun(call, destination, plan, SetChoices.NONE, "mirrorctl " + verb + " " + target.arguments())
                .preview(SURVEY_TIMEOUT);
    }

    private static List<String> warnings(PromotionOutlook promotion) {
        return promotion.incomplete() ? List.of(UNCHECKED) : List.of();
    }

    private List<String> warnings(Destination destination, MirrorReport seen, TopicPatterns patterns) {
        List<String> warnings = new ArrayList<>();
        List<String> drilled = seen.evidence().drilled().stream()
                .filter(Snapshot.wanted(patterns))
                .toList();
        if (!drilled.isEmpty()) {
            warnings.add(DrillMarks.endFirst(call.mirror(), drilled));
        }
        destination.read(view -> DrillMarks.unfinished(view, call.mirror())).ifPresent(warnings::add);
        ReadinessReport.reminder(seen).ifPresent(warnings::add);
        FirstReplication.unfinished(seen.evidence()).ifPresent(warnings::add);
        destination
                .read(view -> PlainFailover.duringUpgrade(
                        view, call.mirror(), call.clock().millis()))
                .ifPresent(warnings::add);
        destination
                .read(view -> OrderAdvice.of(view, call.mirror()))
                .flatMap(OrderAdvice::setting)
                .ifPresent(warnings::add);
        return warnings;
    }

    private Assessed assess(Destination destination, TopicPatterns patterns) {
        Predicate<String> wanted = Snapshot.wanted(patterns);
        Observation seen = observe(destination, patterns);
        MirrorReport reported = MirrorReport.of(seen, wanted, seen.evidenceForMove(wanted));
        if (reported.evidence().partitions().stream().noneMatch(PartitionEvidence::isActive)
                && !reported.assessment().has(FindingCode.TOPIC_MISSING)) {
            return new Assessed(reported, PromotionOutlook.NONE);
        }
        if (reported.sourceAwaySince() != null) {
            Evidence known = lastKnown(
                    destination, reported, "the source has not responded since " + reported.sourceAwaySince());
            return new Assessed(MirrorReport.of(seen, wanted, known), PromotionOutlook.NONE);
        }
        LiveSource.Response response = new LiveSource(call).survey(destination, patterns, SURVEY_TIMEOUT);
        SurveyResult result = response.result();
        // The survey takes time, and its discovery may have started topics.
        seen = observe(destination, patterns);
        Evidence evidence = seen.evidenceForMove(wanted);
        MirrorReport surveyed = MirrorReport.of(
                seen,
                wanted,
                result instanceof SourceSurvey survey
                        ? LiveEvidence.of(evidence, survey).only(wanted)
                        : lastKnown(
                                destination,
                                MirrorReport.of(seen, wanted, evidence),
                                "the source could not be queried: " + ((SurveyResult.Unavailable) result).text()));
        return new Assessed(surveyed, response.promotion());
    }

    private Observation observe(Destination destination, TopicPatterns patterns) {
        return Snapshot.observe(destination, Optional.of(call.mirror()), patterns, call.heartbeats(destination))
                .get(0);
    }

    /** Replication may have advanced since the last reports, so a lower bound needs the destination's current end offsets. */
    private static Evidence lastKnown(Destination destination, MirrorReport reported, String reason) {
        Map<TopicPartition, Long> ends = destination.ends(reported.led());
        List<PartitionEvidence> partitions = reported.evidence().partitions().stream()
                .map(one -> one.with(
                        one.source(),
                        Math.max(
                                one.local().end(),
                                ends.getOrDefault(new TopicPartition(one.topic(), one.partition()), -1L))))
                .toList();
        return reported.evidence().with(partitions, new Evidence.NotListed(reason));
    }
}
