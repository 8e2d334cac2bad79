// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.failback;

import io.kmirrord.cli.base.command.MirrorRequestVerb;
import picocli.CommandLine.Command;

/** {@code mirrorctl failback}. */
@Command(
        name = FailbackRun.VERB,
        description = {
            "Makes the returned cluster a mirror after a failover.",
            "It reads both named clusters and finds the one that took over last. On the other one, it creates the reverse mirror if necessary, makes the topics read-only, salvages and truncates the records that were never replicated, and replicates the difference.",
            "The active cluster is only read, and the applications stay on it. If the command is interrupted, run it again. Prompts for confirmation; a script must pass --yes."
        })
public final class FailbackCommand extends MirrorRequestVerb<Failback> {

    public FailbackCommand() {
        super(Failback.SYNTAX);
    }
}
