// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.kmirrord.cli.base.command.Context;
import io.kmirrord.cli.base.io.CliError;
import io.kmirrord.cli.base.io.Console;
import io.kmirrord.model.assessment.CommandTarget;
import io.kmirrord.model.assessment.FindingCode;
import io.kmirrord.model.assessment.Risk;
import io.kmirrord.model.assessment.SyncReason;
import io.kmirrord.statemachine.RefusalCode;
import io.kmirrord.statemachine.decision.FailureCode;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

/** Every {@code mirrorctl} command in a code block of the manual, or in a catalogue of remedies, is accepted by the parser. */
final class GuideCommandsTest {
    private static final Pattern COMMAND = Pattern.compile("(?m)^(?: {4,}| *\\$ )mirrorctl (.*?)(?: +(?:#|2?>).*)?$");
    private static final Pattern QUOTED = Pattern.compile("`mirrorctl ([^`]*)`");
    private static final Pattern WORD = Pattern.compile("'([^']*)'|\\S+");

    @Test
    void everyCommandParses() throws IOException {
        List<String> commands = new ArrayList<>();
        try (Stream<Path> docs = Files.walk(Path.of("..", "docs"))) {
            // The command reference is generated from the parser, and contains synopses.
            Stream<Path> pages = docs.filter(file -> file.toString().endsWith(".md") && !file.endsWith("commands.md"));
            for (Path page :
                    Stream.concat(Stream.of(Path.of("..", "README.md")), pages).toList()) {
                COMMAND.matcher(Files.readString(page).replace("\\\n", ""))
                        .results()
                        .forEach(command -> commands.add(command.group(1)));
            }
        }
        assertThat(commands)
                .hasSizeGreaterThan(50)
                .allSatisfy(command ->
                        assertThatCode(() -> parser().parseArgs(words(command))).doesNotThrowAnyException());
    }

    @Test
    void everyRemedyMarksItsCommandsAndTheyParse() {
        List<String> remedies = new ArrayList<>(forSomeTopics());
        Stream.of(CliError.values()).map(CliError::remedy).forEach(remedies::add);
        Stream.of(RefusalCode.values()).map(RefusalCode::remedy).forEach(remedies::add);
        Stream.of(Risk.values()).map(risk -> risk.remedy("m")).forEach(remedies::add);
        String verbs = String.join("|", parser().getSubcommands().keySet());
        assertThat(remedies)
                .allSatisfy(remedy -> assertThat(remedy)
                        .doesNotContain("{")
                        .doesNotContainPattern("(?<!`)mirrorctl (" + verbs + ")"));
        assertThat(commands(remedies)).hasSizeGreaterThan(50).allSatisfy(command -> {
            CommandLine line = parser();
            // A remedy can name a command or its last option, and leave the arguments to the operator.
            Throwable failure = catchThrowable(() -> line.parseArgs(words(command)));
            if (failure != null) {
                assertThat(failure).as(command).isInstanceOf(CommandLine.MissingParameterException.class);
            }
        });
    }

    @Test
    void noRemedyChangesTopicsOutsideTheSelection() {
        assertThat(commands(forSomeTopics()))
                .filteredOn(
                        command -> command.matches(
                                ".*(failover|failback|switchover|promote|stop|start|resume|recover|end-drill|verify|rpo \\w+) m\\b.*"))
                .hasSizeGreaterThan(15)
                .allMatch(command -> command.contains(" --topics "));
    }

    private static List<String> forSomeTopics() {
        List<String> topics = List.of("ord.*");
        List<String> remedies = new ArrayList<>();
        // A deletion has no selection.
        Stream.of(CliError.values())
                .filter(error -> error != CliError.MIRROR_NOT_EMPTY)
                .map(error ->
                        error.with("m", "m", "m", "m", "m").selecting(topics).remedy())
                .forEach(remedies::add);
        for (FindingCode code : FindingCode.values()) {
            remedies.add(code.remedy(new CommandTarget("m", topics, false)));
            remedies.add(code.remedy(new CommandTarget("m", topics, true)));
        }
        Stream.of(FailureCode.values()).map(code -> code.remedy("m")).forEach(remedies::add);
        Stream.of(SyncReason.values())
                .map(reason -> reason.remedy().replace("MIRROR", "m"))
                .forEach(remedies::add);
        return remedies;
    }

    private static List<String> commands(List<String> remedies) {
        return remedies.stream()
                .flatMap(remedy -> QUOTED.matcher(remedy).results())
                .map(command -> command.group(1))
                .distinct()
                .toList();
    }

    private static CommandLine parser() {
        PrintWriter nowhere = new PrintWriter(Writer.nullWriter(), true);
        return Mirrorctl.commandLine(Context.of(new Console(nowhere, nowhere)), line -> {});
    }

    private static String[] words(String command) {
        return WORD.matcher(command)
                .results()
                .map(word -> word.group(1) == null ? word.group() : word.group(1))
                .toArray(String[]::new);
    }
}
