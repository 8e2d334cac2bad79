// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.mirror;

import io.kmirrord.cli.base.command.MirrorRequestVerb;
import io.kmirrord.cli.base.report.Report;
import io.kmirrord.cli.base.request.Field;
import io.kmirrord.cli.base.request.LazyState;
import picocli.CommandLine.Command;

@Command(
        name = "config",
        description = {
            "Shows or changes the settings and patterns of a mirror.",
            "All changes are validated together: if one is invalid, none is applied."
        })
public final class ConfigCommand extends MirrorRequestVerb<Configure> {

    public ConfigCommand() {
        super(Configure.SYNTAX);
    }

    /** {@code --all} applies only to the settings: the result of a change is never summarized. */
    @Override
    protected int run(Configure request, LazyState state) {
        Report report = request.run(invocation(), state, consent());
        print(
                report,
                () -> report.print(!request.plan().isEmpty() || arguments().has(Field.ALL)));
        return report.exitCode();
    }
}
