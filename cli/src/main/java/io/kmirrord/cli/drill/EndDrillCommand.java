// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.drill;

import io.kmirrord.cli.base.command.MirrorRequestVerb;
import picocli.CommandLine.Command;

/** {@code mirrorctl end-drill}. */
@Command(
        name = EndDrillRun.VERB,
        description = {
            "Removes the test records of a drill and resumes mirroring.",
            "It acts only on topics that `failover --drill` stopped. Everything that was written to them on the destination since then is salvaged and truncated.",
            "If the command is interrupted, run it again. Prompts for confirmation; a script must pass --yes."
        })
public final class EndDrillCommand extends MirrorRequestVerb<EndDrill> {

    public EndDrillCommand() {
        super(EndDrill.SYNTAX);
    }
}
