// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.switchover;

import io.kmirrord.cli.base.command.MirrorRequestVerb;
import picocli.CommandLine.Command;

/** {@code mirrorctl plan switchover}. */
@Command(
        name = SwitchoverRun.VERB,
        description = {
            "Checks both clusters and previews a switchover.",
            "It runs the checks of the switchover command, which include topic discovery and one round of each sync. No topic is fenced or stopped."
        })
public final class PlanSwitchoverCommand extends MirrorRequestVerb<Switchover> {

    public PlanSwitchoverCommand() {
        super(Switchover.PLAN);
    }
}
