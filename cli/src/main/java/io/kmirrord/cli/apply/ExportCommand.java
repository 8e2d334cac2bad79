// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.apply;

import io.kmirrord.cli.base.command.ClusterVerb;
import io.kmirrord.cli.base.io.ExitCode;
import io.kmirrord.cli.base.io.Json;
import io.kmirrord.cli.base.io.OutputFormat;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

@Command(
        name = "export",
        description = {
            "Prints mirror definitions as YAML for mirrorctl apply.",
            "The output contains the source, patterns, settings and RPO policy of each mirror, and no secrets. To save the state of topics, use mirrorctl state export."
        })
public final class ExportCommand extends ClusterVerb {
    @Parameters(paramLabel = "MIRROR", arity = "0..*", description = "Names of the mirrors; default all mirrors.")
    private List<String> mirrors = List.of();

    @Override
    protected int run() {
        try (var destination = open(false)) {
            var definitions = destination.readToEnd(view -> (mirrors.isEmpty() ? view.mirrors() : mirrors)
                    .stream()
                            .distinct()
                            .map(mirror -> MirrorDefinition.of(view, mirror))
                            .toList());
            if (format() == OutputFormat.JSON) {
                context().console().result(OutputFormat.JSON, Json.of(MirrorsYaml.tree(definitions)));
            } else {
                context().console().result(OutputFormat.YAML, MirrorsYaml.print(definitions));
            }
            return ExitCode.OK;
        }
    }
}
