// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli;

import io.kmirrord.cli.base.command.ClusterOptions;
import io.kmirrord.cli.base.command.Context;
import io.kmirrord.cli.base.command.Program;
import io.kmirrord.cli.base.io.CliException;
import io.kmirrord.cli.base.io.Console;
import io.kmirrord.cli.base.io.ExitCode;
import io.kmirrord.cli.base.io.Terminal;
import io.kmirrord.cli.base.report.ErrorReport;
import java.io.OutputStreamWriter;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.util.function.Consumer;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;

/** Entry point of {@code mirrorctl}. */
public final class Mirrorctl {
    private static final int WIDTH = 80;

    private Mirrorctl() {}

    public static void main(String[] args) {
        System.exit(run(ofThisProcess(), args));
    }

    /** Returns the console and the environment of this process. */
    public static Context ofThisProcess() {
        ErrorLog.install();
        Preload.start();
        var out = new PrintWriter(new OutputStreamWriter(System.out, StandardCharsets.UTF_8), true);
        var err = new PrintWriter(new OutputStreamWriter(System.err, StandardCharsets.UTF_8), true);
        return Context.of(new Console(out, err, Terminal.isThere() ? terminalWidth() : Console.ENDLESS));
    }

    /** Queries {@code stty}, as picocli does. */
    private static int terminalWidth() {
        return new CommandLine(CommandSpec.create()).setUsageHelpAutoWidth(true).getUsageHelpWidth();
    }

    /** Runs one command line and returns the exit code. */
    public static int run(Console console, String... args) {
        return run(Context.of(console), args);
    }

    /** Like {@link #run(Console, String...)}, with an environment that a test provides. */
    public static int run(Context context, String... args) {
        CommandLine line = new CommandLine(new Program(context));
        // Reading the annotations of all commands would take a fifth of a command's run time.
        return Verbs.addNamed(line, args)
                ? configured(line, context).execute(args)
                : commandLine(context, root -> {}).execute(args);
    }

    /**
     * Returns the command line parser.
     *
     * @param more adds commands that the package does not have
     */
    public static CommandLine commandLine(Context context, Consumer<CommandLine> more) {
        CommandLine line = Verbs.addTo(new CommandLine(new Program(context)));
        more.accept(line);
        HelpLayout.addHelpCommand(line);
        return configured(line, context);
    }

    private static CommandLine configured(CommandLine line, Context context) {
        Console console = context.console();
        Program program = line.getCommand();
        Examples.install(line);
        return line.setOut(console.out())
                .setErr(console.err())
                .setHelpFactory(HelpLayout::new)
                .setUsageHelpWidth(WIDTH)
                .setCaseInsensitiveEnumValuesAllowed(true)
                .setColorScheme(CommandLine.Help.defaultColorScheme(CommandLine.Help.Ansi.OFF))
                .setExecutionStrategy(parsed -> execute(program.options(), parsed))
                .setParameterExceptionHandler((failure, arguments) -> Usage.report(console, failure, arguments))
                .setExecutionExceptionHandler((failure, command, parsed) ->
                        report(console, failure, parsed.originalArgs().toArray(String[]::new)));
    }

    /** The cluster options apply only to commands that connect to a cluster. */
    private static int execute(ClusterOptions options, CommandLine.ParseResult parsed) {
        var given = options.given();
        if (parsed.hasSubcommand() && !given.isEmpty()) {
            var command = parsed.subcommand().commandSpec();
            if (!Verbs.talksToACluster(command)) {
                throw new CommandLine.ParameterException(
                        command.commandLine(),
                        String.join(", ", given) + " cannot be used before " + command.name()
                                + ", which does not connect to a cluster; see `mirrorctl " + command.name()
                                + " --help`");
            }
        }
        return new CommandLine.RunLast().execute(parsed);
    }

    private static int report(Console console, Exception failure, String... arguments) {
        var exitCode = note(console, failure);
        Usage.document(arguments).ifPresent(format -> {
            var error = failure instanceof CliException refused
                    ? ErrorReport.of(refused)
                    : ErrorReport.of(exitCode, failure.toString(), null);
            console.result(format, format.document(error));
        });
        return exitCode;
    }

    /** Prints the failure on stderr and returns the exit code. */
    private static int note(Console console, Exception failure) {
        if (failure instanceof CliException refused) {
            console.note("mirrorctl: " + refused.getMessage());
            return refused.exitCode();
        }
        if (failure.getCause() instanceof AccessDeniedException denied) {
            console.note("mirrorctl: permission denied for " + denied.getFile() + ": " + failure.getMessage());
            return ExitCode.PERMISSION;
        }
        var trace = new StringWriter();
        failure.printStackTrace(new PrintWriter(trace, true));
        console.note(trace.toString());
        return ExitCode.INTERNAL;
    }
}
