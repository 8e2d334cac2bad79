// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.verb;

import io.kmirrord.cli.operation.switchover.SwitchoverRun;
import io.kmirrord.cli.request.Switchover;
import picocli.CommandLine.Command;

/** {@code mirrorctl plan switchover}. */
@Command(
        name = SwitchoverRun.VERB,
        description = {
            "Checks both clusters and previews a switchover.",
            "It runs the checks of the switchover command, which include topic discovery and one round of each sync. No topic is fenced or stopped."
        })
final class PlanSwitchoverCommand extends MirrorRequestVerb<Switchover> {

    PlanSwitchoverCommand() {
        super(Switchover.PLAN);
    }
}
