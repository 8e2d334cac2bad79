// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.mirror;

import io.kmirrord.cli.base.command.MirrorRequestVerb;
import picocli.CommandLine.Command;

@Command(
        name = "delete",
        description = {
            "Deletes a mirror whose topics are all STOPPED.",
            "The topics and their data are kept.",
            "Prompts for confirmation; a script must pass --yes."
        })
public final class DeleteCommand extends MirrorRequestVerb<Delete> {

    public DeleteCommand() {
        super(Delete.SYNTAX);
    }
}
