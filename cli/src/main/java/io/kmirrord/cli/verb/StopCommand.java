// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.verb;

import io.kmirrord.cli.cluster.Destination;
import io.kmirrord.cli.io.Durations;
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

/** Implements {@code mirrorctl stop} and {@code mirrorctl failover}, two names for one operation. */
final class StopCommand extends DesiredStateCommand {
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

    /** Mirroring does not go on after it, so somebody must have meant this mirror. */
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
                "ends mirroring of " + names.size() + " topics and makes them writable here: " + Texts.some(names)
                        + "; " + loss(destination.progressAtHand(mirror).values(), Set.copyOf(names)));
    }

    /** Returns what the daemons last reported of records of the source that would be left behind. */
    private static String loss(Collection<ProgressHistory> reports, Set<String> topics) {
        var known = reports.stream()
                .map(ProgressHistory::newest)
                .filter(report -> topics.contains(report.topic()) && report.sourceEnd() >= 0)
                .toList();
        if (known.isEmpty()) {
            return "how many records of the source are not here is not known";
        }
        var records = known.stream()
                .mapToLong(report -> Math.max(0, report.sourceEnd() - report.localEnd()))
                .sum();
        var oldestMs = known.stream().mapToLong(PartitionProgress::atMs).min().orElse(0);
        return records + " records of the source are not here, as last known of " + known.size() + " partitions at "
                + Durations.utc(oldestMs);
    }
}
