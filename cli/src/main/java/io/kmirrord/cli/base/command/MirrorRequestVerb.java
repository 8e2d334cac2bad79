// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.base.command;

import io.kmirrord.cli.base.report.Report;
import io.kmirrord.cli.base.request.Field;
import io.kmirrord.cli.base.request.LazyState;
import io.kmirrord.cli.base.request.Request;
import io.kmirrord.cli.base.request.Syntax;
import picocli.CommandLine.Parameters;

/** A request about one mirror, whose report decides the exit code. */
public abstract class MirrorRequestVerb<R extends Request<? extends Report>> extends RequestVerb<R> {
    @Parameters(index = "0", paramLabel = "MIRROR", description = "Name of the mirror.")
    public String mirror = "";

    protected MirrorRequestVerb(Syntax<R> syntax) {
        super(syntax);
    }

    @Override
    protected final String mirror() {
        return mirror;
    }

    @Override
    protected int run(R request, LazyState state) {
        return show(request.run(invocation(), state, consent()));
    }

    /** Prints a summary of a report, or with {@code --all} the whole report. Returns its exit code. */
    protected final int show(Report report) {
        // A command without an option for the details never summarizes.
        print(
                report,
                () -> report.print(
                        spec.findOption("--all") == null || arguments().has(Field.ALL)));
        return report.exitCode();
    }
}
