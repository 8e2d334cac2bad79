// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.cli.base.command.Context;
import io.kmirrord.cli.base.command.Program;
import io.kmirrord.cli.base.io.Console;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.io.Writer;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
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

    static Stream<String> names() {
        return root().getSubcommands().keySet().stream().filter(name -> !name.equals("help"));
    }

    @ParameterizedTest
    @MethodSource("names")
    void aCommandThatIsLoadedAloneHasTheSameHelp(String name) {
        CommandLine whole = Objects.requireNonNull(root().getSubcommands().get(name));
        StringWriter out = new StringWriter();
        PrintWriter writer = new PrintWriter(out, true);

        assertThat(Mirrorctl.run(new Console(writer, writer), name, "--help")).isZero();

        assertThat(out.toString()).isEqualTo(whole.getUsageMessage());
    }

    @ParameterizedTest
    @CsvSource({
        "describe list, describe",
        "--bootstrap-server list describe, describe",
        "-o=json --bootstrap-server a:1 list, list",
        "--help list,",
        "help list,",
        "lst start,",
        "--bootstrap-server,"
    })
    void onlyACommandThatFollowsTheOptionsIsLoadedAlone(String line, @Nullable String name) {
        PrintWriter nowhere = new PrintWriter(Writer.nullWriter(), true);
        CommandLine root = new CommandLine(new Program(Context.of(new Console(nowhere, nowhere))));

        assertThat(Verbs.addNamed(root, line.split(" ", -1))).isEqualTo(name != null);

        assertThat(root.getSubcommands().keySet()).isEqualTo(name == null ? Set.of() : Set.of(name));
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
        assertThat(help("help", "--all").lines()).allMatch(line -> line.length() <= 80);
    }

    @Test
    void theHelpStartsWithTheEverydayCommandsAndListsTheOthersOnRequest() {
        List<String> everyday = CommandGroups.EVERYDAY.stream()
                .flatMap(group -> group.commands().stream())
                .toList();
        String brief = help("--help");

        assertThat(everyday).hasSize(15);
        assertThat(listed(brief)).isEqualTo(everyday);
        assertThat(brief).containsSubsequence("Prepare:", "Recover:", "mirrorctl help --all", "--cluster");
        assertThat(listed(help("help", "--all")))
                .startsWith(everyday.toArray(String[]::new))
                .containsExactlyInAnyOrderElementsOf(root().getSubcommands().keySet());
    }

    @Test
    void everyOptionIsInTheHelpOfItsCommandOrAmongTheCommonOnes() {
        String common = help("help", "--all");
        // Their help leaves the preview to plan.
        Set<String> moves = Objects.requireNonNull(root().getSubcommands().get("plan"))
                .getSubcommands()
                .keySet();

        assertThat(below(root())).allSatisfy(command -> {
            String own = command.commandLine().getUsageMessage();
            boolean planned = moves.contains(command.name());
            assertThat(command.options())
                    .filteredOn(option -> !(planned && option.longestName().equals("--dry-run")))
                    .filteredOn(option -> !option.hidden() && !own.contains(option.longestName()))
                    .allMatch(option -> own.contains("Common options") && common.contains(option.longestName()));
        });
    }

    private static String help(String... arguments) {
        Capture console = new Capture();
        assertThat(console.run(arguments)).isZero();
        return console.out();
    }

    private static List<String> listed(String help) {
        return help.lines()
                .filter(line -> line.matches(" {2}[a-z].*"))
                .map(line -> line.strip().split(" ", -1)[0])
                .toList();
    }
}
