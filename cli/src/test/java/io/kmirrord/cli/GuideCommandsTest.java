// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import io.kmirrord.cli.io.Console;
import io.kmirrord.cli.verb.Context;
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

/** Every {@code mirrorctl} command in a code block of the manual is accepted by the parser. */
final class GuideCommandsTest {
    private static final Pattern COMMAND = Pattern.compile("(?m)^(?: {4,}| *\\$ )mirrorctl (.*?)(?: +(?:#|2?>).*)?$");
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
