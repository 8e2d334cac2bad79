// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.verb;

import io.kmirrord.cli.cluster.Destination;
import io.kmirrord.cli.facts.Observation;
import io.kmirrord.cli.io.ExitCode;
import io.kmirrord.cli.plan.ConsistentPlan;
import io.kmirrord.cli.plan.DesiredStateVerb;
import io.kmirrord.cli.report.MirrorReport;
import io.kmirrord.cli.report.MoveFinding;
import io.kmirrord.cli.report.PlanReport;
import io.kmirrord.statemachine.assessment.Evidence;
import io.kmirrord.statemachine.assessment.FindingCode;
import io.kmirrord.statemachine.assessment.LiveEvidence;
import io.kmirrord.statemachine.assessment.Move;
import io.kmirrord.statemachine.assessment.PartitionEvidence;
import io.kmirrord.statemachine.survey.SourceSurvey;
import io.kmirrord.statemachine.survey.SurveyResult;
import io.kmirrord.statetopic.TopicPatterns;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.apache.kafka.common.TopicPartition;
import picocli.CommandLine;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code mirrorctl plan failover} and {@code plan promote}. */
class PlanCommand extends MirrorVerb {
    /** Short, because a failover may be waiting for the plan. */
    private static final Duration SURVEY_TIMEOUT = Duration.ofSeconds(10);

    private final DesiredStateVerb verb;

    @Mixin
    TopicOptions topics = new TopicOptions();

    private PlanCommand(DesiredStateVerb verb) {
        this.verb = verb;
    }

    /** Adds the option that only a failover has. */
    private static final class Failover extends PlanCommand {
        @Option(
                names = "--consistent",
                description =
                        "Show the recovery points of failover --consistent instead: their age and extra loss, what they truncate, and the"
                                + " transactions that a plain failover would tear. The source is not needed. The exit code is 3 if a topic has no recovery point, or one that needs --confirm-loss.")
        private boolean consistent;

        @Mixin
        ConsistentOptions scope = new ConsistentOptions();

        Failover() {
            super(DesiredStateVerb.FAILOVER);
        }

        @Override
        int run() {
            if (!consistent) {
                scope.requireNone(Optional.empty());
                return super.run();
            }
            ConsistentPlan plan = scope.plan(mirror, topics.patterns(), Optional.empty());
            try (Destination destination = openReadable(Optional.of(mirror))) {
                return print(new ConsistentRun(this, destination, plan, SURVEY_TIMEOUT, false).preview());
            }
        }
    }

    /** Adds the option that only a promotion has. */
    private static final class Promote extends PlanCommand {
        @Mixin
        AcceptOption accept = new AcceptOption();

        Promote() {
            super(DesiredStateVerb.PROMOTE);
        }

        @Override
        Set<String> accepted() {
            return accept.names();
        }
    }

    Set<String> accepted() {
        return Set.of();
    }

    static CommandLine line(DesiredStateVerb verb) {
        return Verbs.named(
                verb == DesiredStateVerb.FAILOVER ? new Failover() : new Promote(),
                verb.toString(),
                "Previews the effect of " + verb + " without changing anything.",
                "Reads the source's end offsets through the coordinator; if that fails, the loss is a lower bound from the last reports. Shows the records, bytes and time not yet replicated, open transactions, partitions that cannot become writable, consumer groups whose offsets are not synced, and topics with recent writes on the source.");
    }

    @Override
    int run() {
        var patterns = topics.patterns();
        try (var destination = openReadable(Optional.of(mirror))) {
            MirrorReport seen = assess(destination, patterns);
            var heartbeats = heartbeats(destination);
            var report = PlanReport.of(
                    verb.toString(),
                    seen,
                    MoveFinding.of(verb == DesiredStateVerb.PROMOTE ? Move.PROMOTE : Move.FAILOVER, seen, accepted()),
                    destination.clusterId(),
                    destination.openTransactions(seen.led()),
                    heartbeats);
            print(report);
            destination.warnings().forEach(warning -> note("warning: " + warning));
            return ExitCode.OK;
        }
    }

    private MirrorReport assess(Destination destination, TopicPatterns patterns) {
        Predicate<String> wanted = Snapshot.wanted(patterns);
        Observation seen = observe(destination, patterns);
        MirrorReport reported = MirrorReport.of(seen, wanted, seen.evidence(wanted));
        if (reported.evidence().partitions().stream().noneMatch(PartitionEvidence::isActive)
                && !reported.assessment().has(FindingCode.TOPIC_MISSING)) {
            return reported;
        }
        if (reported.sourceAwaySince() != null) {
            return MirrorReport.of(
                    seen,
                    wanted,
                    lastKnown(
                            destination, reported, "the source has not responded since " + reported.sourceAwaySince()));
        }
        SurveyResult result = new LiveSource(this).survey(destination, patterns, SURVEY_TIMEOUT);
        // The survey takes time, and its discovery may have started topics.
        seen = observe(destination, patterns);
        Evidence evidence = seen.evidence(wanted);
        return MirrorReport.of(
                seen,
                wanted,
                result instanceof SourceSurvey survey
                        ? LiveEvidence.of(evidence, survey).only(wanted)
                        : lastKnown(
                                destination,
                                MirrorReport.of(seen, wanted, evidence),
                                "the source could not be queried: " + ((SurveyResult.Unavailable) result).text()));
    }

    private Observation observe(Destination destination, TopicPatterns patterns) {
        return Snapshot.observe(destination, Optional.of(mirror), patterns, heartbeats(destination))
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
