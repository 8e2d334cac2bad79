// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.mm2;

import io.kmirrord.bridge.files.OperatorFiles;
import io.kmirrord.cli.base.command.Program;
import io.kmirrord.cli.base.command.TextFiles;
import io.kmirrord.cli.base.io.ExitCode;
import io.kmirrord.cli.base.io.OutputFormat;
import io.kmirrord.cli.base.io.VersionProvider;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

@Command(
        name = "migrate-mm2",
        description = {
            "Converts a MirrorMaker 2 configuration to mirror definitions.",
            "Prints the mirrors for mirrorctl apply on stdout, with the result for each property, and the source profiles on"
                    + " stderr. Reads only the file, and never prints passwords."
        },
        mixinStandardHelpOptions = true,
        versionProvider = VersionProvider.class)
public final class MigrateMm2Command implements Callable<Integer> {
    @Spec
    private CommandSpec spec = CommandSpec.create();

    @Parameters(paramLabel = "FILE", description = "MirrorMaker 2 properties, Kafka Connect JSON or Strimzi YAML.")
    private Path file = Path.of("");

    @Option(
            names = "--target",
            paramLabel = "CLUSTER",
            description = "Alias of the destination cluster; required if the file has several.")
    private Optional<String> target = Optional.empty();

    @Option(
            names = "--keep-prefix",
            description =
                    "Keep MirrorMaker 2's names on the destination, such as west.orders, by setting topic.prefix.")
    private boolean keepPrefix;

    @Override
    public Integer call() {
        var name = String.valueOf(file.getFileName());
        var report = new MigrationReport(
                name,
                TextFiles.read(file, () -> Mm2Migration.read(name, OperatorFiles.text(file), target, keepPrefix)));
        var console = Program.of(spec).context().console();
        console.result(OutputFormat.YAML, report.mirrors());
        console.note(report.profiles());
        return ExitCode.OK;
    }
}
