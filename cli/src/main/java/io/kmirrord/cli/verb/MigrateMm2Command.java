// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.verb;

import io.kmirrord.cli.io.ExitCode;
import io.kmirrord.cli.io.OutputFormat;
import io.kmirrord.cli.io.VersionProvider;
import io.kmirrord.cli.mm2.Mm2Migration;
import io.kmirrord.cli.report.MigrationReport;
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
            "Prints mirrors for mirrorctl apply that do what a properties file of MirrorMaker 2 says, with what becomes of"
                    + " each property; and on stderr the source profile for the daemons' hosts.",
            "It reads the file and nothing else. Passwords are not printed."
        },
        mixinStandardHelpOptions = true,
        versionProvider = VersionProvider.class)
final class MigrateMm2Command implements Callable<Integer> {
    @Spec
    private CommandSpec spec = CommandSpec.create();

    @Parameters(paramLabel = "FILE", description = "As connect-mirror-maker.sh takes it.")
    private Path file = Path.of("");

    @Option(
            names = "--target",
            paramLabel = "CLUSTER",
            description = "Alias of the cluster that is copied into; needed if the file has several.")
    private Optional<String> target = Optional.empty();

    @Override
    public Integer call() {
        var name = String.valueOf(file.getFileName());
        var report = new MigrationReport(name, Mm2Migration.of(name, PropertyFiles.read(file), target));
        var console = Program.of(spec).context().console();
        console.result(OutputFormat.YAML, report.mirrors());
        console.note(report.profiles());
        return ExitCode.OK;
    }
}
