// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.verb;

import io.kmirrord.cli.request.Start;
import picocli.CommandLine.Command;

@Command(
        name = "start",
        description = {
            "Starts replicating topics from the source.",
            "The patterns given with --topics are added to the mirror.",
            "With --overwrite-local or --confirm-cut, it also retries started topics that FAILED because they needed that confirmation; select them with --topics."
        })
final class StartCommand extends MirrorRequestVerb<Start> {

    StartCommand() {
        super(Start.SYNTAX);
    }
}
