// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.failover;

import io.kmirrord.cli.base.cluster.Destination;
import io.kmirrord.cli.base.command.MirrorRequestVerb;
import io.kmirrord.cli.base.io.CliException;
import io.kmirrord.cli.base.io.ExitCode;
import io.kmirrord.cli.base.plan.DesiredStateVerb;
import io.kmirrord.cli.base.report.Report;
import io.kmirrord.cli.base.request.LazyState;
import io.kmirrord.cli.base.request.Request;
import io.kmirrord.cli.base.request.Syntax;
import java.util.function.BooleanSupplier;

/** A verb that changes desired states. */
public class DesiredStateCommand<R extends Request<Report>> extends MirrorRequestVerb<R> {
    public DesiredStateCommand(Syntax<R> syntax) {
        super(syntax);
    }

    @Override
    protected Destination openState() {
        return openReadable(namedMirror());
    }

    @Override
    protected int run(R request, LazyState state) {
        return request instanceof StateChange change ? carryOut(change, request, state) : super.run(request, state);
    }

    /** If the state topic may have failed a stop or failover, this names the command that works without it. */
    final int carryOut(StateChange change, R request, LazyState state) {
        if (change.verb() != DesiredStateVerb.FAILOVER && change.verb() != DesiredStateVerb.STOP) {
            return show(request.run(invocation(), state, consent()));
        }
        LocalFailoverHint hint = new LocalFailoverHint(mirror, change.topics(), change.gap());
        BooleanSupplier suspect = () -> hint.isSuspect(invocation(), state.get());
        try {
            int exitCode = show(request.run(invocation(), state, consent()));
            // Daemons that cannot write to the state topic cause a timeout, and cannot report why.
            if (exitCode == ExitCode.TIMEOUT || (exitCode != ExitCode.OK && suspect.getAsBoolean())) {
                note(hint.text() + ".");
            }
            return exitCode;
        } catch (CliException e) {
            throw hint.addTo(e, suspect);
        }
    }
}
