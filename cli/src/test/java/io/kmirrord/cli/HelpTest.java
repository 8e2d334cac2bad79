// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.cli.io.Console;
import io.kmirrord.cli.verb.Context;
import java.io.PrintWriter;
import java.io.Writer;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;

/** The help is the source of the command reference, so it must be complete and its examples must work. */
final class HelpTest {
    private static CommandLine root() {
        PrintWriter nowhere = new PrintWriter(Writer.nullWriter(), true);
        return Mirrorctl.commandLine(Context.of(new Console(nowhere, nowhere)), line -> {});
    }

    private static Stream<CommandSpec> below(CommandLine parent) {
        return parent.getSubcommands().values().stream()
                .filter(child -> !child.getCommandName().equals("help"))
                .flatMap(child -> Stream.concat(Stream.of(child.getCommandSpec()), below(child)));
    }

    private static Stream<String> examplesOf(CommandSpec command) {
        return Arrays.stream(command.usageMessage().footer())
                .map(String::strip)
                .filter(line -> line.startsWith("mirrorctl "));
    }

    static Stream<String> examples() {
        return below(root()).flatMap(HelpTest::examplesOf);
    }

    @ParameterizedTest
    @MethodSource("examples")
    void everyExampleParses(String example) {
        String[] words = example.replaceFirst(" > \\S+$", "").replace("'", "").split(" ", -1);

        List<CommandLine> parsed =
                root().parseArgs(Arrays.copyOfRange(words, 1, words.length)).asCommandLineList();

        assertThat(parsed.get(parsed.size() - 1).getSubcommands()).isEmpty();
        assertThat(example).as("not wrapped in the help").hasSizeLessThan(78);
    }

    @Test
    void everyCommandHasAnExampleAndDescribesItsArguments() {
        assertThat(below(root())).isNotEmpty().allSatisfy(command -> {
            assertThat(examplesOf(command)).anyMatch(line -> line.startsWith(command.qualifiedName()));
            assertThat(command.args()).allMatch(argument -> argument.description().length > 0);
        });
    }

    @Test
    void everyCommandIsInOneGroupAndOnOneLine() {
        CommandLine root = root();

        assertThat(CommandGroups.ALL.stream().flatMap(group -> group.commands().stream()))
                .containsExactlyInAnyOrderElementsOf(root.getSubcommands().keySet().stream()
                        .filter(name -> !name.equals("help"))
                        .toList());
        assertThat(root.getUsageMessage().lines()).allMatch(line -> line.length() <= 80);
    }
}
