// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.verb;

import io.kmirrord.cli.cluster.Destination;
import io.kmirrord.cli.io.CliException;
import io.kmirrord.cli.io.ExitCode;
import io.kmirrord.cli.plan.DesiredStatePlan;
import io.kmirrord.cli.plan.DesiredStateVerb;
import io.kmirrord.cli.plan.Plan;
import io.kmirrord.cli.report.ChangeReport;
import io.kmirrord.statemachine.assessment.Move;
import io.kmirrord.statemachine.view.StateView;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import picocli.CommandLine.Mixin;

/** A verb that changes desired states. */
class DesiredStateCommand extends MirrorVerb {
    /** An option can select a variant before the command runs. */
    DesiredStateVerb verb;

    @Mixin
    TopicOptions topics = new TopicOptions();

    @Mixin
    ChangeOptions change = new ChangeOptions();

    DesiredStateCommand(DesiredStateVerb verb) {
        this.verb = verb;
    }

    /** Called before the change is written; does nothing, as these verbs can be taken back. */
    void agree(Destination destination, Function<StateView, Plan> decide) {}

    boolean awaitsLeaders() {
        return true;
    }

    @Override
    int run() {
        if (!stops()) {
            return execute();
        }
        LocalFailoverHint hint = new LocalFailoverHint(mirror, topics.patterns().texts());
        try {
            int exitCode = execute();
            if (exitCode != ExitCode.OK) {
                note(hint.text() + ".");
            }
            return exitCode;
        } catch (CliException e) {
            throw hint.addTo(e);
        }
    }

    private boolean stops() {
        return verb == DesiredStateVerb.FAILOVER || verb == DesiredStateVerb.STOP;
    }

    private int execute() {
        change.timeout();
        var plan = new DesiredStatePlan(verb, mirror, topics.patterns());
        var stamp = context().stamp();
        try (var destination = openReadable(Optional.of(mirror))) {
            agree(destination, view -> plan.decide(view, stamp));
            // The answer may have taken long, and the time of a stop says which records of the source are later than
            // it.
            var agreed = stamp.at(context().clock().millis());
            UnaryOperator<ChangeReport> review = stops()
                    ? new ForgottenTopics(this, destination, topics.patterns())::addTo
                    : UnaryOperator.identity();
            Opening opening = verb.stops()
                    ? Opening.before(new MoveCheck(
                            this, destination, mirror, Move.FAILOVER, Snapshot.wanted(topics.patterns()), Set.of()))
                    : null;
            return new Change(this, change, verb.toString(), mirror, agreed, awaitsLeaders(), review, opening)
                    .run(destination, view -> plan.decide(view, agreed));
        }
    }
}
