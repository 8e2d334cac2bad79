// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.lab;

import io.kmirrord.cli.Mirrorctl;
import io.kmirrord.cli.base.command.Context;
import io.kmirrord.cli.base.io.VersionProvider;
import io.kmirrord.lab.bench.BenchCommand;
import io.kmirrord.lab.demo.DemoCommand;
import io.kmirrord.lab.sandbox.DownCommand;
import io.kmirrord.lab.sandbox.StatusCommand;
import io.kmirrord.lab.sandbox.UpCommand;
import picocli.CommandLine;
import picocli.CommandLine.Command;

/** The {@code mirrorctl} program of a repository clone: the packaged commands, plus demo, sandbox and benchmark. */
public final class Lab {
    private Lab() {}

    @Command(
            name = "sandbox",
            description = "Runs a local source and destination for your own clients.",
            mixinStandardHelpOptions = true,
            versionProvider = VersionProvider.class,
            synopsisSubcommandLabel = "COMMAND",
            footer = {"", "Examples:", "  # Start a sandbox", "  mirrorctl sandbox up"})
    static final class Sandbox {}

    public static void main(String[] args) {
        System.exit(run(Mirrorctl.ofThisProcess(), args));
    }

    /** Runs one command line and returns the exit code. */
    public static int run(Context context, String... args) {
        return commandLine(context).execute(args);
    }

    /** Returns the parser of every command, including those that only a clone has. */
    public static CommandLine commandLine(Context context) {
        var console = context.console();
        return Mirrorctl.commandLine(
                context,
                root -> root.addSubcommand(new DemoCommand(console))
                        .addSubcommand(new BenchCommand(console))
                        .addSubcommand(new CommandLine(new Sandbox())
                                .addSubcommand(new UpCommand(console))
                                .addSubcommand(new StatusCommand(console))
                                .addSubcommand(new DownCommand(console))
                                .addSubcommand(new CommandLine.HelpCommand())));
    }
}
