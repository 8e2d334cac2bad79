// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.verb;

import io.kmirrord.cli.request.Delete;
import picocli.CommandLine.Command;

@Command(
        name = "delete",
        description = {
            "Deletes a mirror whose topics are all STOPPED.",
            "The topics and their data are kept.",
            "Prompts for confirmation; a script must pass --yes."
        })
final class DeleteCommand extends MirrorRequestVerb<Delete> {

    DeleteCommand() {
        super(Delete.SYNTAX);
    }
}
