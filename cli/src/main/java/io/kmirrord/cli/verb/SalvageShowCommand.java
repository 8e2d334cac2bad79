// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.verb;

import io.kmirrord.cli.facts.Salvages;
import io.kmirrord.cli.report.SalvageRow;
import io.kmirrord.statemachine.view.RecordKey;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

@Command(
        name = "show",
        description = {"Shows the details and location of a salvage."})
final class SalvageShowCommand extends MirrorVerb {
    @Parameters(index = "1", paramLabel = "ID", description = "Salvage ID, as shown by salvage list.")
    private String id = "";

    @Override
    int run() {
        try (var destination = open(false)) {
            var salvage = destination.readToEnd(view -> Salvages.one(view, mirror, id));
            return print(SalvageRow.of(new RecordKey.Salvage(mirror, id), salvage));
        }
    }
}
