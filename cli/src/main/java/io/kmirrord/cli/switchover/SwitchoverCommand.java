// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.switchover;

import io.kmirrord.cli.base.command.MirrorRequestVerb;
import picocli.CommandLine.Command;

/** {@code mirrorctl switchover}. */
@Command(
        name = SwitchoverRun.VERB,
        description = {
            "Swaps source and destination under load, without loss.",
            "Name the mirror's destination with --cluster; both clusters must run kmirrord. It lets open transactions finish, makes the topics read-only on the source, replicates the remaining records and group offsets, makes the topics writable on the destination, and starts the reverse mirror.",
            "If the source has been closed for --timeout and the destination is not ready, the source is reopened and the exit code is 8. The other steps each have their own --timeout.",
            "If the command is interrupted, run it again. Prompts for confirmation; a script must pass --yes."
        })
public final class SwitchoverCommand extends MirrorRequestVerb<Switchover> {

    public SwitchoverCommand() {
        super(Switchover.SYNTAX);
    }
}
