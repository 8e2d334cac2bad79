// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.salvage;

import io.kmirrord.cli.base.command.MirrorVerb;
import io.kmirrord.cli.base.facts.Salvages;
import io.kmirrord.cli.salvage.replay.UnreplayedSalvages;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

@Command(
        name = "show",
        description = {"Shows the details and location of a salvage."})
public final class SalvageShowCommand extends MirrorVerb {
    @Parameters(index = "1", paramLabel = "ID", description = "Salvage ID, as shown by salvage list.")
    private String id = "";

    @Override
    protected int run() {
        try (var destination = open(false)) {
            return print(destination.readToEnd(view -> {
                // Rejects an unknown id.
                Salvages.one(view, mirror, id);
                return new UnreplayedSalvages(view, mirror).row(id);
            }));
        }
    }
}
