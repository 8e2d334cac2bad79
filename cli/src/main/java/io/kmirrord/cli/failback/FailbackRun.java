// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.failback;

import io.kmirrord.bridge.truncation.Obstacle;
import io.kmirrord.cli.base.cluster.Destination;
import io.kmirrord.cli.base.facts.MirrorSnapshot;
import io.kmirrord.cli.base.io.CliError;
import io.kmirrord.cli.base.operation.ChangeMode;
import io.kmirrord.cli.base.operation.Consent;
import io.kmirrord.cli.base.operation.Invocation;
import io.kmirrord.cli.base.operation.MoveCheck;
import io.kmirrord.cli.base.operation.Snapshot;
import io.kmirrord.cli.base.plan.Texts;
import io.kmirrord.cli.base.progress.PartitionResult;
import io.kmirrord.cli.base.report.ChangeReport;
import io.kmirrord.cli.base.report.ClusterReport;
import io.kmirrord.cli.base.report.MoveFinding;
import io.kmirrord.cli.base.report.Report;
import io.kmirrord.model.assessment.Move;
import io.kmirrord.model.settings.Commands;
import io.kmirrord.model.view.StateView;
import io.kmirrord.statemachine.SalvageReason;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;

/**
 * Turns the cluster that was lost into the mirror of the cluster that took over. Each step can be repeated. For one thread; blocks.
 *
 * @param accepted the findings that do not block the failback
 */
public record FailbackRun(
        Invocation call, ClusterPair pair, ChangeMode change, Set<String> accepted, boolean confirmConsumers) {
    public static final String VERB = "failback";

    /** Carries out a plan of {@link ClusterPair#failback}, or previews it in a dry run. */
    public Report carryOut(FailbackPlan plan, FailbackPlan.Consent confirmed, Consent consent) {
        List<MoveFinding> findings = pair.requireUnblocked(plan.direction(), accepted);
        pair.of(plan.direction().returned()).requireAllowed(plan.direction().topics(), CliError.NO_FAILBACK);
        if (plan.forecast().obstacles().values().stream().anyMatch(one -> one.kind() == Obstacle.Kind.UNKNOWN)) {
            // The usual reason why a truncation was not checked.
            pair.of(plan.direction().returned())
                    .printMissingPermissions(plan.direction().topics());
        }
        if (change.dryRun()) {
            return plan.preview(confirmed).withFindings(findings);
        }
        plan.requireStandby(confirmed);
        plan.requireConsent(confirmed);
        consent.require(call, VERB, plan.steps());
        PairedCluster cluster = pair.of(plan.direction().returned());

        return new ClusterReport(
                cluster.name(),
                cluster.change(returned -> reverse(cluster, returned, plan, findings, confirmed.overwriteLocal())));
    }

    private Report reverse(
            PairedCluster cluster,
            Destination returned,
            FailbackPlan plan,
            List<MoveFinding> findings,
            boolean overwriteLocal) {

        Reversal reversal = new Reversal(call.notingOn(cluster.name()), VERB, change, returned, plan.reverse());
        Optional<Report> failed = plan.reverse()
                .create()
                .flatMap(create -> reversal.check(
                        plan.direction().topics(),
                        cluster.permissionsToMirror(
                                pair.of(plan.direction().active()),
                                create.check(),
                                plan.direction().topics()),
                        true));
        if (failed.isPresent()) {
            return failed.get();
        }
        // Before a first failback, the plan had no heartbeats to read.
        cluster.requireAllowed(plan.direction().topics(), CliError.NO_FAILBACK);
        pair.requireSpace(plan, overwriteLocal);
        if (change.waits() && !confirmConsumers && !plan.consumersInTheWay().isEmpty()) {
            awaitConsumers(cluster, returned, plan);
        }
        ChangeReport started = reversal.start(
                plan.direction(),
                plan.divergence().written(),
                confirmConsumers,
                overwriteLocal,
                report -> plan.review(report)
                        .with(verification(returned, plan, report), Map.of())
                        .withFindings(findings)
                        .withFindings(ofReverseMirror(returned, report)));

        return new RpoReversal(call, pair, plan.direction(), plan.reverse().name(), change.timeout())
                .after(started, plan.selection());
    }

    /** A broker that died during a cleaning round has not recorded it, so a truncation can lose older keys unnoticed. */
    private static List<String> verification(Destination returned, FailbackPlan plan, ChangeReport started) {
        Set<String> truncated = truncated(returned, started);
        Map<String, Map<String, String>> configs = returned.configs(truncated);
        boolean compacted = configs.values().stream()
                .anyMatch(config -> config.getOrDefault("cleanup.policy", "").contains("compact"));
        if (!compacted && configs.keySet().containsAll(truncated)) {
            return List.of();
        }
        return List.of("%s were truncated. Run `mirrorctl --cluster %s verify %s%s` before the switchover."
                .formatted(
                        compacted ? "Compacted topics" : "Topics that may be compacted",
                        plan.direction().returned().name(),
                        started.mirror(),
                        Commands.topics(plan.selection())));
    }

    /** The states also show the truncations of an interrupted run. A log that is replicated from scratch keeps nothing to verify. */
    private static Set<String> truncated(Destination returned, ChangeReport started) {
        MirrorSnapshot facts = returned.read(view -> MirrorSnapshot.of(view, started.mirror()));
        return started.partitions().stream()
                .map(PartitionResult::topic)
                .distinct()
                .flatMap(name -> Stream.ofNullable(facts.topics().get(name)))
                .filter(topic -> facts.statesOf(topic.topicId()).values().stream()
                        .filter(state -> state.id().generation() == topic.generation())
                        .flatMap(state -> state.memory().cuts().newest().stream())
                        .anyMatch(cut -> cut.reason() != SalvageReason.FULL_COPY))
                .map(StateView.DesiredTopic::topic)
                .collect(Collectors.toSet());
    }

    private List<MoveFinding> ofReverseMirror(Destination returned, ChangeReport started) {
        Set<String> names =
                started.partitions().stream().map(PartitionResult::topic).collect(Collectors.toSet());
        MirrorSnapshot facts = returned.read(view -> MirrorSnapshot.of(view, started.mirror()));
        MoveCheck check = new MoveCheck(call, returned, started.mirror(), Move.FAILBACK, names::contains, accepted);
        return check
                .findings(Snapshot.despiteErrors(call, returned, facts, names::contains, call.heartbeats(returned)))
                .stream()
                .map(MoveFinding::afterChange)
                .toList();
    }

    /**
     * A restarted group coordinator reloads the members that it had, and gives each a whole session timeout. This only
     * delays the start: the daemon checks the groups itself, and rejects the start if members remain.
     */
    private void awaitConsumers(PairedCluster cluster, Destination returned, FailbackPlan plan) {
        call.note(VERB + " " + call.mirror() + ": waiting up to --timeout for the members of these groups to leave "
                + cluster.name() + ": " + Texts.some(plan.consumersInTheWay()));
        Set<String> topics = plan.divergence().truncated().stream()
                .map(TopicPartition::topic)
                .collect(Collectors.toSet());
        call.waiter(returned, change.timeout(), "no topic was changed")
                .until(
                        () -> cluster.look(lookup -> lookup.liveGroups(topics)),
                        live -> live.orElse(Set.of()).isEmpty());
    }
}
