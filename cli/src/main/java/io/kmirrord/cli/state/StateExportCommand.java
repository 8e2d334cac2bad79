// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.state;

import io.kmirrord.cli.base.command.ClusterVerb;
import io.kmirrord.cli.base.io.CliError;
import io.kmirrord.cli.base.io.ExitCode;
import io.kmirrord.model.settings.Plural;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

@Command(
        name = "export",
        description = {
            "Writes the contents of the state topic as JSON lines.",
            "The export contains topic, host and user names, but no secrets."
        })
public final class StateExportCommand extends ClusterVerb {
    @Parameters(
            paramLabel = "FILE",
            arity = "0..1",
            description = "Output file, overwritten if it exists; default stdout.")
    private Optional<Path> file = Optional.empty();

    @Override
    protected int run() {
        try (var destination = open(false)) {
            var nowMs = context().clock().millis();
            if (file.isEmpty()) {
                var records = destination.exportTo(context().console().out(), nowMs);
                note("exported " + Plural.of(records, "record"));
                return ExitCode.OK;
            }
            try (var out = Files.newBufferedWriter(file.get())) {
                var records = destination.exportTo(out, nowMs);
                return print(new StateReport("exported", file.get().toString(), records));
            }
        } catch (AccessDeniedException e) {
            throw CliError.FILE_DENIED.with(e.getFile());
        } catch (IOException e) {
            throw CliError.BAD_FILE.with(file.map(Path::toString).orElse("stdout"), String.valueOf(e));
        }
    }
}
