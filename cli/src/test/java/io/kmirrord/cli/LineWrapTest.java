// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.cli.base.io.Console;
import io.kmirrord.cli.base.io.OutputFormat;
import io.kmirrord.model.settings.Commands;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

final class LineWrapTest {
    private static final int WIDTH = 80;

    private static String shown(OutputFormat format, String text) {
        var out = new StringWriter();
        new Console(new PrintWriter(out), new PrintWriter(out), WIDTH).result(format, text);
        return out.toString();
    }

    static List<Path> printed() throws IOException {
        try (var files = Files.list(Path.of("src/test/resources/golden"))) {
            return files.filter(file -> file.toString().endsWith(".txt"))
                    .filter(file -> !file.toString().matches(".*(-o-|man-).*"))
                    .toList();
        }
    }

    @ParameterizedTest
    @MethodSource("printed")
    void everythingFitsATerminalOf80ColumnsAndNoWordIsLost(Path file) throws IOException {
        var text = Files.readString(file);
        var shown = shown(OutputFormat.TABLE, text);
        assertThat(shown.lines()).allMatch(line -> line.length() <= WIDTH || line.matches(" *[^ `]*`[^`]*`[^ `]*"));
        assertThat(shown).isEqualToIgnoringWhitespace(text);
    }

    @Test
    void theLastColumnStaysAColumn() {
        var shown = shown(OutputFormat.TABLE, "orders-0  FAILED  " + "word ".repeat(20));
        assertThat(shown.lines().skip(1)).allMatch(line -> line.startsWith(" ".repeat(18) + "word"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"  mirrorctl config west", "      on the source: kafka-acls.sh --add"})
    void aCommandOnItsOwnLineCanBePasted(String start) {
        String command = start + " --option 'a b'".repeat(10);
        assertThat(shown(OutputFormat.TABLE, Commands.bare(command)).lines()).containsExactly(command);
    }

    @Test
    void aCommandInASentenceIsNotBroken() {
        String command = "`mirrorctl failover west --topics orders`";
        for (int words = 0; words < 20; words++) {
            assertThat(shown(OutputFormat.TABLE, "word ".repeat(words) + command + ", then retry"))
                    .contains(command);
        }
    }

    @Test
    void documentsStayWhole() {
        var json = "{\"text\": \"" + "word ".repeat(40) + "\"}";
        assertThat(shown(OutputFormat.JSON, json)).isEqualToIgnoringNewLines(json);
    }
}
