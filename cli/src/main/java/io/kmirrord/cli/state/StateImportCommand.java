// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.state;

import io.kmirrord.bridge.files.OperatorFiles;
import io.kmirrord.cli.base.command.ClusterVerb;
import io.kmirrord.cli.base.command.TextFiles;
import io.kmirrord.cli.base.io.CliError;
import java.io.IOException;
import java.io.InputStream;
import java.io.Writer;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "import",
        description = {
            "Restores an export into an empty state topic.",
            "Creates the state topic if it does not exist. Stop the daemons first, because they act on the imported records."
        })
public final class StateImportCommand extends ClusterVerb {
    @Parameters(paramLabel = "FILE", description = "A file written by state export.")
    private Path file = Path.of("");

    @Option(
            names = "--force",
            description =
                    "Allow a state topic that is not empty (the newest record of each key wins), and an export from another cluster.")
    private boolean force;

    @Override
    protected int run() {
        if (!Files.isRegularFile(file)) {
            throw CliError.BAD_FILE.with(file, "no such file");
        }
        // A file that is not text is rejected before the state topic is created.
        TextFiles.read(file, () -> {
            try (InputStream bytes = Files.newInputStream(file)) {
                return OperatorFiles.stream(bytes).transferTo(Writer.nullWriter());
            }
        });
        try (InputStream bytes = Files.newInputStream(file);
                var in = OperatorFiles.stream(bytes);
                var destination = open(true)) {
            return print(new StateReport("imported", file.toString(), destination.importFrom(in, force)));
        } catch (AccessDeniedException e) {
            throw CliError.FILE_DENIED.with(file);
        } catch (IOException e) {
            throw CliError.BAD_FILE.with(file, String.valueOf(e));
        }
    }
}
