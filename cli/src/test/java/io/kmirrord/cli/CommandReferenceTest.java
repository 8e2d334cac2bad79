// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.cli.base.command.Context;
import io.kmirrord.cli.base.io.Console;
import io.kmirrord.testkit.junit.Golden;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.Writer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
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
    private static final String SHARED = "Shared arguments";

    private final PrintWriter nowhere = new PrintWriter(Writer.nullWriter(), true);
    private final CommandSpec root = Mirrorctl.commandLine(Context.of(new Console(nowhere, nowhere)), line -> {})
            .getCommandSpec();

    /** The commands that have each row of a table of arguments, in the order of the page. */
    private final Map<String, List<String>> users = new LinkedHashMap<>();

    @Test
    void thePageListsEveryCommand() throws IOException {
        CommandGroups.ALL.stream()
                .flatMap(group -> group.commands().stream())
                .flatMap(this::leaves)
                .forEach(command -> arguments(command)
                        .forEach(argument -> users.computeIfAbsent(row(argument), _ -> new ArrayList<>())
                                .add(name(command))));
        StringBuilder page = new StringBuilder("\n## Common options\n\nThese can precede or follow any command.\n\n")
                .append(table(root.options().stream()
                        .filter(option -> !option.hidden())
                        .map(CommandReferenceTest::row)))
                .append("\n## Shared arguments\n\nEach command lists those that it takes.\n\n")
                .append(table(users.keySet().stream().filter(this::shared)));
        List<String> listed = new ArrayList<>(List.of("help"));
        for (CommandGroups.Group group : CommandGroups.ALL) {
            page.append("\n## ").append(group.title()).append('\n');
            for (String name : group.commands()) {
                listed.add(name);
                leaves(name).forEach(command -> append(page, command));
            }
        }
        assertThat(listed).containsAll(root.subcommands().keySet());
        Golden.checkPart(
                Path.of("..", "docs", "reference", "commands.md"),
                "<!-- generated from the commands: run CommandReferenceTest with -Dgolden.update=true -->\n",
                "<!-- end of the generated reference -->\n",
                page.toString());
    }

    private Stream<CommandSpec> leaves(String name) {
        CommandSpec command =
                Objects.requireNonNull(root.subcommands().get(name), name).getCommandSpec();
        return command.subcommands().isEmpty()
                ? Stream.of(command)
                : command.subcommands().values().stream()
                        .map(CommandLine::getCommandSpec)
                        .filter(child -> !child.helpCommand());
    }

    private Stream<ArgSpec> arguments(CommandSpec command) {
        return Stream.<ArgSpec>concat(
                        command.positionalParameters().stream(),
                        command.options().stream().filter(option -> root.findOption(option.longestName()) == null))
                .filter(argument -> !argument.hidden());
    }

    private String name(CommandSpec command) {
        return command.qualifiedName().substring(root.name().length() + 1);
    }

    private boolean shared(String row) {
        return Objects.requireNonNull(users.get(row)).size() > 2;
    }

    /** Returns the heading below which an argument is described. A plan leaves that to its move. */
    private String home(ArgSpec argument) {
        List<String> commands = Objects.requireNonNull(users.get(row(argument)));
        return shared(row(argument))
                ? SHARED
                : commands.stream()
                        .filter(name -> !name.startsWith("plan "))
                        .findFirst()
                        .orElse(commands.getFirst());
    }

    private void append(StringBuilder page, CommandSpec command) {
        page.append("\n### ")
                .append(name(command))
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
        Map<String, List<ArgSpec>> byHome =
                arguments(command).collect(Collectors.groupingBy(this::home, LinkedHashMap::new, Collectors.toList()));
        List<ArgSpec> own = byHome.remove(name(command));
        if (own != null) {
            page.append('\n').append(table(own.stream().map(CommandReferenceTest::row)));
        }
        byHome.forEach((home, arguments) -> page.append("\n%s[%s](#%s): %s.\n"
                .formatted(
                        home.equals(SHARED) ? "" : "As for ",
                        home,
                        home.toLowerCase(Locale.ROOT).replace(' ', '-'),
                        arguments.stream()
                                .map(argument -> "`" + label(argument) + "`")
                                .collect(Collectors.joining(", ")))));
    }

    private static String table(Stream<String> rows) {
        return rows.collect(Collectors.joining("", "| argument | meaning |\n|---|---|\n", ""));
    }

    private static String row(ArgSpec argument) {
        return "| `%s` | %s |\n"
                .formatted(label(argument).replace("|", "\\|"), markdown(String.join(" ", argument.description())));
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
