// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.verb;

import io.kmirrord.cli.report.Report;
import io.kmirrord.cli.request.Configure;
import io.kmirrord.cli.request.Field;
import io.kmirrord.cli.request.LazyState;
import picocli.CommandLine.Command;

@Command(
        name = "config",
        description = {
            "Shows or changes the settings and patterns of a mirror.",
            "All changes are validated together: if one is invalid, none is applied."
        })
final class ConfigCommand extends MirrorRequestVerb<Configure> {

    ConfigCommand() {
        super(Configure.SYNTAX);
    }

    /** {@code --all} applies only to the settings: the result of a change is never summarized. */
    @Override
    int run(Configure request, LazyState state) {
        Report report = request.run(invocation(), state, consent());
        print(
                report,
                () -> report.print(!request.plan().isEmpty() || arguments().has(Field.ALL)));
        return report.exitCode();
    }
}
