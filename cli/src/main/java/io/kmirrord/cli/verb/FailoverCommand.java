// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.verb;

import io.kmirrord.cli.cluster.Destination;
import io.kmirrord.cli.io.CliException;
import io.kmirrord.cli.io.ExitCode;
import io.kmirrord.cli.operation.failover.SiteRun;
import io.kmirrord.cli.plan.DesiredStateVerb;
import io.kmirrord.cli.plan.SiteSelection;
import io.kmirrord.cli.report.SiteReport;
import io.kmirrord.cli.request.Failover;
import io.kmirrord.cli.request.Field;
import io.kmirrord.cli.request.LazyState;
import io.kmirrord.cli.request.StateChange;
import java.util.Optional;

/** Implements {@code mirrorctl failover}: a stop that can be consistent. */
final class FailoverCommand extends DesiredStateCommand<Failover> {

    private Optional<SiteSelection> site = Optional.empty();

    FailoverCommand() {
        super(Failover.SYNTAX);
    }

    @Override
    void select() {
        site = SiteArguments.select(this);
    }

    @Override
    Destination openState() {
        return site.isPresent() ? openReadable(Optional.empty()) : super.openState();
    }

    private int runSite(SiteSelection selection, Failover request, LazyState state) {
        StateChange stop = request.stop();
        SiteRun.Options options = new SiteRun.Options(
                stop.verb(), request.consistent().isPresent(), !stop.degraded(), stop.gap(), stop.choices());
        // A local failover is neither consistent nor a drill.
        boolean plain = !options.consistent() && stop.verb() == DesiredStateVerb.FAILOVER;
        LocalFailoverHint hint = new LocalFailoverHint("MIRROR", stop.topics(), stop.gap());
        try {
            SiteReport report = new SiteRun(invocation(), state.get(), selection, options)
                    .carryOut(stop.mode(), consent(), arguments().has(Field.ALL));
            int exitCode = show(report);
            if (plain
                    && (!report.unreadableStatePartitions().isEmpty()
                            || report.mirrors().stream()
                                    .anyMatch(one -> one.exitCode() == ExitCode.TIMEOUT
                                            || one.exitCode() == ExitCode.UNREACHABLE))) {
                note(hint.text() + ".");
            }
            return exitCode;
        } catch (CliException e) {
            throw plain
                    ? hint.addTo(
                            e, () -> !state.get().unreadable().isEmpty() || hint.isSuspect(invocation(), state.get()))
                    : e;
        }
    }

    @Override
    int run(Failover request, LazyState state) {
        if (site.isPresent()) {
            return runSite(site.get(), request, state);
        }
        return request.consistent().isEmpty() ? carryOut(request.stop(), request, state) : super.run(request, state);
    }
}
