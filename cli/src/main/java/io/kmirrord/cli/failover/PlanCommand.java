// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.failover;

import io.kmirrord.cli.base.cluster.Destination;
import io.kmirrord.cli.base.command.MirrorRequestVerb;
import io.kmirrord.cli.base.io.ExitCode;
import io.kmirrord.cli.base.plan.DesiredStateVerb;
import io.kmirrord.cli.base.plan.OffsetGapPlan;
import io.kmirrord.cli.base.request.LazyState;
import io.kmirrord.cli.base.request.Syntax;
import java.util.Optional;
import picocli.CommandLine;

/** {@code mirrorctl plan failover} and {@code plan promote}. */
public final class PlanCommand extends MirrorRequestVerb<Preview> {

    private Optional<SiteSelection> site = Optional.empty();

    private PlanCommand(Syntax<Preview> syntax) {
        super(syntax);
    }

    public static CommandLine of(DesiredStateVerb verb, Syntax<Preview> syntax) {
        return new PlanCommand(syntax)
                .named(
                        verb.toString(),
                        "Previews the effect of " + verb + " without changing anything.",
                        "Reads the source's end offsets through the coordinator; if that fails, the loss is a lower bound from the last reports. Shows the records, bytes and time not yet replicated, open transactions, partitions that cannot become writable, consumer groups whose offsets are not synced, and topics with recent writes on the source.");
    }

    @Override
    protected void select() {
        if (spec.findOption("--source") != null) {
            site = SiteArguments.select(this);
        }
    }

    @Override
    protected Destination openState() {
        return openReadable(site.isPresent() ? Optional.empty() : namedMirror());
    }

    @Override
    protected int run(Preview request, LazyState state) {
        if (site.isPresent()) {
            SiteRun.Options options = new SiteRun.Options(
                    request.verb(), request.consistent().isPresent(), true, OffsetGapPlan.BY_SETTING, SetChoices.NONE);
            SiteReport plan = new SiteRun(invocation(), state.get(), site.get(), options).plan();
            state.get().warnings().stream().distinct().forEach(warning -> note("warning: " + warning));
            return show(plan);
        }
        int exitCode = super.run(request, state);
        if (request.consistent().isPresent()) {
            return exitCode;
        }
        noteWarnings(state);
        return ExitCode.OK;
    }
}
