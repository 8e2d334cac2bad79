// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.verb;

import io.kmirrord.cli.report.Report;
import io.kmirrord.cli.request.Field;
import io.kmirrord.cli.request.LazyState;
import io.kmirrord.cli.request.Request;
import io.kmirrord.cli.request.Syntax;
import picocli.CommandLine.Parameters;

/** A request about one mirror, whose report decides the exit code. */
abstract class MirrorRequestVerb<R extends Request<? extends Report>> extends RequestVerb<R> {
    @Parameters(index = "0", paramLabel = "MIRROR", description = "Name of the mirror.")
    String mirror = "";

    MirrorRequestVerb(Syntax<R> syntax) {
        super(syntax);
    }

    @Override
    final String mirror() {
        return mirror;
    }

    @Override
    int run(R request, LazyState state) {
        return show(request.run(invocation(), state, consent()));
    }

    /** Prints a summary of a report, or with {@code --all} the whole report. Returns its exit code. */
    final int show(Report report) {
        // A command without an option for the details never summarizes.
        print(
                report,
                () -> report.print(
                        spec.findOption("--all") == null || arguments().has(Field.ALL)));
        return report.exitCode();
    }
}
