// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.verb;

import io.kmirrord.cli.cluster.Destination;
import io.kmirrord.cli.io.CliException;
import io.kmirrord.cli.io.ExitCode;
import io.kmirrord.cli.operation.ChangeMode;
import io.kmirrord.cli.operation.Consent;
import io.kmirrord.cli.operation.failover.DesiredStateRun;
import io.kmirrord.cli.plan.DesiredStateVerb;
import io.kmirrord.cli.plan.OffsetGapPlan;
import java.util.Optional;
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

    boolean awaitsLeaders() {
        return true;
    }

    @Override
    int run() {
        if (!stops()) {
            return execute();
        }
        LocalFailoverHint hint = new LocalFailoverHint(mirror, topics.patterns().texts(), gap());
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

    OffsetGapPlan gap() {
        return OffsetGapPlan.BY_SETTING;
    }

    private boolean stops() {
        return verb == DesiredStateVerb.FAILOVER || verb == DesiredStateVerb.STOP;
    }

    /** Only the commands that stop topics prompt. */
    Consent consent() {
        return new Consent(true, context().terminal());
    }

    private int execute() {
        ChangeMode mode = change.mode();
        DesiredStateRun run = new DesiredStateRun(invocation(), verb, topics.patterns(), mode, awaitsLeaders(), gap());
        try (Destination destination = openReadable(Optional.of(mirror))) {
            return print(run.carryOut(destination, consent()));
        }
    }
}
