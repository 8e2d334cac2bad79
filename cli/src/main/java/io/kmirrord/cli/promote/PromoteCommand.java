// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.promote;

import io.kmirrord.cli.base.command.MirrorRequestVerb;
import picocli.CommandLine.Command;

/** {@code mirrorctl promote}. */
@Command(
        name = "promote",
        description = {
            "Waits for zero lag, then makes the topics writable.",
            "Use it instead of switchover if the source does not run kmirrord. Stop the producers and consumers on the source first. It runs topic discovery, waits until the source is idle, has no open transaction and is fully replicated, syncs group offsets, stops replication, and compares with the source again.",
            "Every topic, partition or group that would be left behind is named. The exit code is 8 if it is found before the stop, and replication continues; it is 7 if it is found after the stop.",
            "The wait, the stop and the final comparison each have their own --timeout. Prompts for confirmation; a script must pass --yes."
        })
public final class PromoteCommand extends MirrorRequestVerb<Promote> {

    public PromoteCommand() {
        super(Promote.SYNTAX);
    }
}
