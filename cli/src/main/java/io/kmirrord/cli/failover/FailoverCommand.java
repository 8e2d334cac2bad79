// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.failover;

import io.kmirrord.cli.base.cluster.Destination;
import io.kmirrord.cli.base.io.CliException;
import io.kmirrord.cli.base.io.ExitCode;
import io.kmirrord.cli.base.plan.DesiredStateVerb;
import io.kmirrord.cli.base.request.Field;
import io.kmirrord.cli.base.request.LazyState;
import java.util.Optional;

/** Implements {@code mirrorctl failover}: a stop that can be consistent. */
public final class FailoverCommand extends DesiredStateCommand<Failover> {

    private Optional<SiteSelection> site = Optional.empty();

    public FailoverCommand() {
        super(Failover.SYNTAX);
    }

    @Override
    protected void select() {
        site = SiteArguments.select(this);
    }

    @Override
    protected Destination openState() {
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
    protected int run(Failover request, LazyState state) {
        if (site.isPresent()) {
            return runSite(site.get(), request, state);
        }
        return request.consistent().isEmpty() ? carryOut(request.stop(), request, state) : super.run(request, state);
    }
}
