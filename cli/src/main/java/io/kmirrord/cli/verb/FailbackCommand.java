// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.verb;

import io.kmirrord.cli.cluster.Destination;
import io.kmirrord.cli.facts.MirrorSnapshot;
import io.kmirrord.cli.failback.FailbackPlan;
import io.kmirrord.cli.io.ExitCode;
import io.kmirrord.cli.plan.Texts;
import io.kmirrord.cli.progress.PartitionResult;
import io.kmirrord.cli.report.ChangeReport;
import io.kmirrord.cli.report.MoveFinding;
import io.kmirrord.statemachine.assessment.Move;
import io.kmirrord.statetopic.TopicPatterns;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.kafka.common.TopicPartition;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Turns the cluster that was lost into the mirror of the cluster that took over. Each step can be repeated. */
@Command(
        name = FailbackCommand.VERB,
        description = {
            "Makes the returned cluster a mirror after a failover.",
            "It reads both named clusters and finds the one that took over last. On the other one, it creates the reverse mirror if necessary, makes the topics read-only, salvages and truncates the records that were never replicated, and replicates the difference.",
            "The active cluster is only read, and the applications stay on it. If the command is interrupted, run it again. Prompts for confirmation; a script must pass --yes."
        })
final class FailbackCommand extends MirrorVerb {
    static final String VERB = "failback";

    @Mixin
    private FailbackOptions clusters = new FailbackOptions();

    @Mixin
    private TopicOptions topics = new TopicOptions();

    @Option(
            names = "--confirm-loss",
            paramLabel = "RECORDS",
            description =
                    "Allow the returned cluster's unreplicated records to be salvaged and then truncated. Must be exactly the number that plan failback reports.")
    private long confirmedLoss;

    @Option(
            names = "--confirm-consumers",
            description =
                    "Allow a truncation although groups with active members consume the partitions on the returned cluster.")
    private boolean confirmConsumers;

    @Mixin
    private ChangeOptions change = new ChangeOptions();

    @Mixin
    private Confirmation agreement = new Confirmation();

    @Override
    int run() {
        change.timeout();
        TopicPatterns patterns = topics.patterns();
        try (ClusterPair pair = new ClusterPair(this, clusters.peer)) {
            FailbackPlan plan = pair.failback(patterns, clusters.source);
            FailbackPlan.Consent consent = clusters.consent(confirmedLoss);
            List<MoveFinding> findings = pair.requireUnblocked(plan.direction(), clusters.accept.names());
            if (change.dryRun()) {
                return print(plan.preview(consent).withFindings(findings));
            }
            plan.requireStandby(consent);
            plan.requireConsent(consent);
            agreement.require(this, VERB, plan.steps());
            PairedCluster cluster = pair.of(plan.direction().returned());
            List<String> warnings = pair.rpoWarnings(plan.direction(), plan.reverse());
            return cluster.change(returned -> reverse(cluster, returned, plan, warnings, findings));
        }
    }

    private int reverse(
            PairedCluster cluster,
            Destination returned,
            FailbackPlan plan,
            List<String> warnings,
            List<MoveFinding> findings) {
        Reversal reversal = new Reversal(this, VERB, change, returned, plan.reverse());
        if (plan.reverse().create().isPresent()
                && !reversal.check(plan.direction().topics())) {
            return ExitCode.REFUSED;
        }
        if (change.waits() && !confirmConsumers && !plan.consumersInTheWay().isEmpty()) {
            awaitConsumers(cluster, returned, plan);
        }
        return reversal.start(
                plan.direction().started(),
                plan.divergence().written(),
                confirmConsumers,
                report -> plan.review(report)
                        .with(warnings, Map.of())
                        .withFindings(findings)
                        .withFindings(ofReverseMirror(returned, report)));
    }

    private List<MoveFinding> ofReverseMirror(Destination returned, ChangeReport started) {
        Set<String> names =
                started.partitions().stream().map(PartitionResult::topic).collect(Collectors.toSet());
        MirrorSnapshot facts = returned.read(view -> MirrorSnapshot.of(view, started.mirror()));
        MoveCheck check = new MoveCheck(
                this, returned, started.mirror(), Move.FAILBACK, names::contains, clusters.accept.names());
        return check
                .findings(Snapshot.despiteErrors(this, returned, facts, names::contains, heartbeats(returned)))
                .stream()
                .map(MoveFinding::afterChange)
                .toList();
    }

    /**
     * A restarted group coordinator reloads the members that it had, and gives each a whole session timeout. This only
     * delays the start: the daemon checks the groups itself, and rejects the start if members remain.
     */
    private void awaitConsumers(PairedCluster cluster, Destination returned, FailbackPlan plan) {
        note(VERB + " " + mirror + ": waiting up to --timeout for the members of these groups to leave "
                + cluster.name() + ": " + Texts.some(plan.consumersInTheWay()));
        Set<String> topics = plan.divergence().truncated().stream()
                .map(TopicPartition::topic)
                .collect(Collectors.toSet());
        waiter(returned, change.timeout(), "no topic was changed")
                .until(() -> cluster.look(lookup -> lookup.liveGroups(topics)), Optional.of(Set.of())::equals);
    }
}
