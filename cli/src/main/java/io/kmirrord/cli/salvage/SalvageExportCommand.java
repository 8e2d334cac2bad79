// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.salvage;

import io.kmirrord.cli.base.command.MirrorVerb;
import io.kmirrord.cli.base.facts.Salvages;
import io.kmirrord.model.view.RecordKey;
import java.nio.file.Path;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "export",
        description = {
            "Exports a salvage as files that kafka-dump-log.sh can read.",
            "The data is checked against its manifest. Run the command on the host that stores the salvage, as a user with read permission for the file."
        })
public final class SalvageExportCommand extends MirrorVerb {
    @Parameters(index = "1", paramLabel = "ID", description = "Salvage ID, as shown by salvage list.")
    private String id = "";

    @Option(
            names = "--to",
            paramLabel = "DIR",
            required = true,
            description = "Output directory; created if it does not exist.")
    private Path dir = Path.of("");

    @Override
    protected int run() {
        try (var destination = open(false)) {
            var salvage = destination.readToEnd(view -> Salvages.one(view, mirror, id));
            var files = new SalvageExport(new RecordKey.Salvage(mirror, id), salvage)
                    .to(dir.toAbsolutePath().normalize(), SalvageExport.SEGMENT_BYTES);
            var report = new SalvageExportReport(
                    mirror,
                    id,
                    salvage.records(),
                    salvage.bytes(),
                    files.stream().map(Path::toString).toList());
            return print(report);
        }
    }
}
