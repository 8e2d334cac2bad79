// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.verb;

import io.kmirrord.cli.cluster.Destination;
import io.kmirrord.cli.io.Durations;
import io.kmirrord.cli.io.Plural;
import io.kmirrord.cli.plan.DesiredStateVerb;
import io.kmirrord.cli.plan.Goal;
import io.kmirrord.cli.plan.Plan;
import io.kmirrord.cli.plan.Texts;
import io.kmirrord.statemachine.view.StateView;
import io.kmirrord.statetopic.PartitionProgress;
import io.kmirrord.statetopic.ProgressHistory;
import java.util.Collection;
import java.util.Set;
import java.util.function.Function;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Implements {@code mirrorctl stop}. {@link FailoverCommand} is the same operation under another name. */
class StopCommand extends DesiredStateCommand {
    @Option(names = "--degraded", description = "List partitions without a leader instead of waiting for them.")
    private boolean degraded;

    @Mixin
    private Confirmation agreement = new Confirmation();

    StopCommand(DesiredStateVerb verb) {
        super(verb);
    }

    @Override
    boolean awaitsLeaders() {
        return !degraded;
    }

    /** A stop cannot be undone, so the operator confirms that this is the intended mirror. */
    @Override
    void agree(Destination destination, Function<StateView, Plan> decide) {
        if (!agreement.isOpen() || change.dryRun()) {
            return;
        }
        var plan = destination.readToEnd(decide);
        if (plan.records().isEmpty()) {
            return;
        }
        var names = plan.goals().stream().map(Goal::topic).toList();
        agreement.ask(
                this,
                verb.toString(),
                destination,
                "stops replication of " + Plural.of(names.size(), "topic and makes it", "topics and makes them")
                        + " writable on the destination: "
                        + Texts.some(names) + "; "
                        + loss(destination.progressAtHand(mirror).values(), Set.copyOf(names)));
    }

    /** Returns what the daemons last reported of records of the source that would be left behind. */
    private static String loss(Collection<ProgressHistory> reports, Set<String> topics) {
        var known = reports.stream()
                .map(ProgressHistory::newest)
                .filter(report -> topics.contains(report.topic()) && report.sourceEnd() >= 0)
                .toList();
        if (known.isEmpty()) {
            return "the number of records that have not been replicated is unknown";
        }
        var records = known.stream()
                .mapToLong(report -> Math.max(0, report.sourceEnd() - report.localEnd()))
                .sum();
        var oldestMs = known.stream().mapToLong(PartitionProgress::atMs).min().orElse(0);
        return Plural.of(records, "record has", "records have") + " not been replicated, as last reported for "
                + Plural.of(known.size(), "partition") + " at " + Durations.utc(oldestMs);
    }
}
