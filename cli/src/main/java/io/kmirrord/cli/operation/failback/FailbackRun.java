// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.operation.failback;

import io.kmirrord.bridge.truncation.Obstacle;
import io.kmirrord.cli.cluster.Destination;
import io.kmirrord.cli.facts.MirrorSnapshot;
import io.kmirrord.cli.failback.FailbackPlan;
import io.kmirrord.cli.operation.ChangeMode;
import io.kmirrord.cli.operation.Consent;
import io.kmirrord.cli.operation.Invocation;
import io.kmirrord.cli.operation.MoveCheck;
import io.kmirrord.cli.operation.Snapshot;
import io.kmirrord.cli.plan.Texts;
import io.kmirrord.cli.progress.PartitionResult;
import io.kmirrord.cli.report.ChangeReport;
import io.kmirrord.cli.report.ClusterReport;
import io.kmirrord.cli.report.MoveFinding;
import io.kmirrord.cli.report.Report;
import io.kmirrord.statemachine.assessment.Move;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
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
        pair.requireSpace(plan, overwriteLocal);
        if (change.waits() && !confirmConsumers && !plan.consumersInTheWay().isEmpty()) {
            awaitConsumers(cluster, returned, plan);
        }
        ChangeReport started = reversal.start(
                plan.direction(),
                plan.divergence().written(),
                confirmConsumers,
                overwriteLocal,
                report -> plan.review(report).withFindings(findings).withFindings(ofReverseMirror(returned, report)));

        return new RpoReversal(call, pair, plan.direction(), plan.reverse().name(), change.timeout())
                .after(started, plan.selection());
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
                .until(() -> cluster.look(lookup -> lookup.liveGroups(topics)), Optional.of(Set.of())::equals);
    }
}
