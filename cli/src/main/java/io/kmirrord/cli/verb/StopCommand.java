// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.verb;

import io.kmirrord.cli.cluster.Destination;
import io.kmirrord.cli.facts.Figure;
import io.kmirrord.cli.facts.MirrorSnapshot;
import io.kmirrord.cli.facts.Observation;
import io.kmirrord.cli.io.Plural;
import io.kmirrord.cli.plan.ConsistentPlan;
import io.kmirrord.cli.plan.DesiredStateVerb;
import io.kmirrord.cli.plan.DrillMarks;
import io.kmirrord.cli.plan.Goal;
import io.kmirrord.cli.plan.Plan;
import io.kmirrord.cli.plan.StopDetails;
import io.kmirrord.cli.plan.Texts;
import io.kmirrord.cli.rpo.RpoEffects;
import io.kmirrord.statemachine.view.StateView;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Implements {@code mirrorctl stop}. {@link FailoverCommand} is the same operation under another name. */
class StopCommand extends DesiredStateCommand {
    @Option(names = "--degraded", description = "List partitions without a leader instead of waiting for them.")
    private boolean degraded;

    @Mixin
    Confirmation agreement = new Confirmation();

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
        List<String> abandoned = destination.read(new ConsistentPlan(mirror, topics.patterns())::unfinished);
        List<String> drilled = verb == DesiredStateVerb.DRILL
                ? List.of()
                : destination.read(view ->
                        names.stream().filter(view.drilled(mirror)::contains).toList());
        agreement.ask(
                this,
                verb.toString(),
                destination,
                effect(names, loss(this, destination, Set.copyOf(names)))
                        + destination
                                .read(view -> RpoEffects.closing(view, mirror, names))
                                .map(text -> System.lineSeparator() + "Warning: " + text)
                                .orElse("")
                        + (drilled.isEmpty() ? "" : System.lineSeparator() + "Warning: " + DrillMarks.converts(drilled))
                        + (abandoned.isEmpty()
                                ? ""
                                : System.lineSeparator() + "Warning: " + ConsistentPlan.abandons(abandoned)));
    }

    static String effect(List<String> names, Figure loss) {
        return "stops replication of " + Plural.of(names.size(), "topic and makes it", "topics and makes them")
                + " writable on the destination: " + Texts.some(names) + "; loss: " + loss.text();
    }

    /** Uses only the daemons' last reports: a failover waits neither for the source nor for a coordinator. */
    static Figure loss(MirrorVerb verb, Destination destination, Set<String> topics) {
        MirrorSnapshot facts = destination.read(view -> MirrorSnapshot.of(view, verb.mirror));
        Observation seen =
                Snapshot.despiteErrors(verb, destination, facts, topics::contains, verb.heartbeats(destination));
        return Figure.of(StopDetails.loss(seen.evidence(topics::contains)));
    }
}
