// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.cli.io.Console;
import io.kmirrord.cli.verb.Context;
import io.kmirrord.testkit.junit.Golden;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.Writer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** Generates the command reference from the model that parses the command line. */
final class CommandReferenceTest {
    private final PrintWriter nowhere = new PrintWriter(Writer.nullWriter(), true);
    private final CommandSpec root = Mirrorctl.commandLine(Context.of(new Console(nowhere, nowhere)), line -> {})
            .getCommandSpec();

    @Test
    void thePageListsEveryCommand() throws IOException {
        StringBuilder page = new StringBuilder("\n## Common options\n\n").append(table(root.options()));
        List<String> listed = new ArrayList<>(List.of("help"));
        for (CommandGroups.Group group : CommandGroups.ALL) {
            page.append("\n## ").append(group.title()).append('\n');
            for (String name : group.commands()) {
                listed.add(name);
                append(
                        page,
                        Objects.requireNonNull(root.subcommands().get(name), name)
                                .getCommandSpec());
            }
        }
        assertThat(listed).containsAll(root.subcommands().keySet());
        Golden.checkPart(
                Path.of("..", "docs", "reference", "commands.md"),
                "<!-- generated from the commands: run CommandReferenceTest with -Dgolden.update=true -->\n",
                "<!-- end of the generated reference -->\n",
                page.toString());
    }

    private void append(StringBuilder page, CommandSpec command) {
        if (!command.subcommands().isEmpty()) {
            command.subcommands().values().stream()
                    .map(CommandLine::getCommandSpec)
                    .filter(child -> !child.helpCommand())
                    .forEach(child -> append(page, child));
            return;
        }
        List<ArgSpec> arguments = new ArrayList<>(command.positionalParameters());
        command.options().stream()
                .filter(option -> root.findOption(option.longestName()) == null)
                .forEach(arguments::add);
        page.append("\n### ")
                .append(command.qualifiedName().substring(root.name().length() + 1))
                .append("\n\n")
                .append(markdown(String.join(" ", command.usageMessage().description())))
                .append('\n');
        String examples = Stream.of(command.usageMessage().footer())
                .filter(line -> line.startsWith("  "))
                .map(line -> "  " + line + "\n")
                .collect(Collectors.joining());
        if (!examples.isEmpty()) {
            page.append('\n').append(examples);
        }
        if (!arguments.isEmpty()) {
            page.append('\n').append(table(arguments));
        }
    }

    private static String table(List<? extends ArgSpec> arguments) {
        return arguments.stream()
                .filter(argument -> !argument.hidden())
                .map(argument -> "| `%s` | %s |\n"
                        .formatted(
                                label(argument).replace("|", "\\|"),
                                markdown(String.join(" ", argument.description()))))
                .collect(Collectors.joining("", "| argument | meaning |\n|---|---|\n", ""));
    }

    private static String label(ArgSpec argument) {
        if (argument instanceof OptionSpec option) {
            return String.join(", ", option.names()) + (option.arity().max() > 0 ? " " + option.paramLabel() : "");
        }
        return argument.required() ? argument.paramLabel() : "[" + argument.paramLabel() + "]";
    }

    private static String markdown(String text) {
        return text.replaceAll("[|*<]|_(?=_)|(?<=_)_", "\\\\$0");
    }
}
