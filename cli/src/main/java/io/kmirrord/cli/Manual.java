// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli;

import io.kmirrord.cli.base.command.Context;
import io.kmirrord.cli.base.io.Console;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import picocli.AutoComplete;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.PositionalParamSpec;

/**
 * Generates the man pages and the bash completion from the command definitions. Run by the build of the
 * packages.
 */
public final class Manual {
    private Manual() {}

    /** Writes {@code man/mirrorctl*.1} and {@code completion/mirrorctl} below the given directory. */
    public static void main(String[] arguments) throws IOException {
        var dir = Path.of(arguments[0]);
        var pages = Files.createDirectories(dir.resolve("man"));
        var nowhere = new PrintWriter(Writer.nullWriter(), true);
        var root = Mirrorctl.commandLine(Context.of(new Console(nowhere, nowhere)), line -> {});
        for (var command : commands(root)) {
            var spec = command.getCommandSpec();
            Files.writeString(pages.resolve(pageName(spec) + ".1"), page(spec));
        }
        Files.writeString(
                Files.createDirectories(dir.resolve("completion")).resolve("mirrorctl"),
                AutoComplete.bash("mirrorctl", root));
    }

    private static List<CommandLine> commands(CommandLine command) {
        var all = new ArrayList<>(List.of(command));
        command.getSubcommands().forEach((name, child) -> {
            if (!name.equals("help")) {
                all.addAll(commands(child));
            }
        });
        return all;
    }

    private static String pageName(CommandSpec command) {
        return command.qualifiedName("-");
    }

    /** Returns a page in the man macros of roff. */
    static String page(CommandSpec command) {
        var usage = command.usageMessage();
        var description = List.of(usage.description());
        var lines = new ArrayList<String>();
        lines.add(".TH " + pageName(command).toUpperCase(Locale.ROOT) + " 1 \"\" kmirrord");
        lines.add(".SH NAME");
        lines.add(escaped(pageName(command) + " - " + description.get(0).replaceAll("\\.$", "")));
        lines.add(".SH SYNOPSIS");
        var help = new CommandLine.Help(command, CommandLine.Help.defaultColorScheme(CommandLine.Help.Ansi.OFF));
        lines.add(escaped(help.synopsis(0).strip().replaceAll("\\s+", " ")));
        lines.add(".SH DESCRIPTION");
        description.forEach(line -> lines.add(escaped(line)));
        lines.add(".SH OPTIONS");
        command.positionalParameters().forEach(parameter -> add(lines, parameter));
        command.options().forEach(option -> add(lines, option));
        if (!command.subcommands().isEmpty()) {
            lines.add(".SH COMMANDS");
            command.subcommands().forEach((name, child) -> {
                lines.add(".TP");
                lines.add(".B " + escaped(name));
                lines.add(escaped(
                        String.join(" ", child.getCommandSpec().usageMessage().description())));
            });
        }
        addExamples(lines, List.of(usage.footer()));
        lines.add(".SH SEE ALSO");
        lines.add(
                "operate/mirrors.md and runbooks/ in the manual, which is /usr/share/doc/kmirrord, or docs/ in the archive");
        return String.join("\n", lines) + "\n";
    }

    private static void addExamples(List<String> lines, List<String> footer) {
        int heading = footer.indexOf("Examples:");
        if (heading >= 0) {
            lines.add(".SH EXAMPLES");
            lines.add(".nf");
            footer.subList(heading + 1, footer.size()).forEach(line -> lines.add(escaped(line.strip())));
            lines.add(".fi");
        }
    }

    private static void add(List<String> lines, PositionalParamSpec parameter) {
        lines.add(".TP");
        lines.add(".I " + escaped(parameter.paramLabel()));
        lines.add(escaped(String.join(" ", parameter.description())));
    }

    private static void add(List<String> lines, OptionSpec option) {
        lines.add(".TP");
        lines.add(".B " + escaped(String.join(", ", option.names()))
                + (option.arity().max() > 0 ? " " + escaped(option.paramLabel()) : ""));
        lines.add(escaped(String.join(" ", option.description())
                .replace("${DEFAULT-VALUE}", String.valueOf(option.defaultValueString()))));
    }

    private static String escaped(String text) {
        var line = text.replace("\\", "\\e").replace("-", "\\-");
        return line.startsWith(".") || line.startsWith("'") ? "\\&" + line : line;
    }
}
