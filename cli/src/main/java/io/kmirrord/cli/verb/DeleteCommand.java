// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.verb;

import io.kmirrord.cli.operation.mirror.MirrorChanges;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

@Command(
        name = "delete",
        description = {
            "Deletes a mirror whose topics are all STOPPED.",
            "The topics and their data are kept.",
            "On a terminal, prompts for confirmation unless --yes is given."
        })
final class DeleteCommand extends MirrorVerb {
    @Mixin
    private ChangeOptions change = new ChangeOptions();

    @Mixin
    private Confirmation agreement = new Confirmation();

    @Override
    int run() {
        change.timeout();

        try (var destination = open(false)) {
            return print(
                    new MirrorChanges(invocation(), change.mode()).delete(destination, agreement.consent(context())));
        }
    }
}
