// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.lab.sandbox;

import io.kmirrord.cli.base.io.Console;
import io.kmirrord.cli.base.io.ExitCode;
import io.kmirrord.cli.base.io.OutputFormat;
import io.kmirrord.cli.base.io.VersionProvider;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Shows which processes are running. */
@Command(
        name = "status",
        footer = {"", "Examples:", "  # Read the bootstrap servers in a script", "  mirrorctl sandbox status -o json"},
        description = {
            "Shows the addresses and processes of the sandbox.",
            "Lists bootstrap servers, PIDs, sockets and log files, and whether each process is running. The exit code is 7 if a process has exited."
        },
        mixinStandardHelpOptions = true,
        versionProvider = VersionProvider.class)
public final class StatusCommand implements Callable<Integer> {
    private final Console console;

    @Mixin
    private SandboxDir dir = new SandboxDir();

    @Option(
            names = {"-o", "--output"},
            paramLabel = "FORMAT",
            description = "Output format: table, json or yaml; default ${DEFAULT-VALUE}.")
    private OutputFormat output = OutputFormat.TABLE;

    public StatusCommand(Console console) {
        this.console = console;
    }

    @Override
    public Integer call() {
        var report = SandboxReport.of(dir.require());
        console.result(output, report.print(output));
        if (report.dead().isEmpty()) {
            return ExitCode.OK;
        }
        console.note("not running: " + String.join(", ", report.dead()) + "; check the log files listed above");
        return ExitCode.PARTIAL;
    }
}
