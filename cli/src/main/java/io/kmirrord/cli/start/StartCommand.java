// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.start;

import io.kmirrord.cli.base.command.MirrorRequestVerb;
import picocli.CommandLine.Command;

@Command(
        name = "start",
        description = {
            "Starts replicating topics from the source.",
            "The patterns given with --topics are added to the mirror.",
            "With --overwrite-local or --confirm-cut, it also retries started topics that FAILED because they needed that confirmation; select them with --topics."
        })
public final class StartCommand extends MirrorRequestVerb<Start> {

    public StartCommand() {
        super(Start.SYNTAX);
    }
}
