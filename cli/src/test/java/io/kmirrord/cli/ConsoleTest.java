// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.cli.base.io.Console;
import io.kmirrord.cli.base.io.OutputFormat;
import io.kmirrord.cli.base.io.TextTable;
import java.io.PrintWriter;
import java.io.StringWriter;
import org.junit.jupiter.api.Test;

final class ConsoleTest {
    @Test
    void namesCannotControlTheTerminal() {
        var out = new StringWriter();
        var err = new StringWriter();
        var console = new Console(new PrintWriter(out, true), new PrintWriter(err, true));
        console.result(OutputFormat.TABLE, "west\u001b[2J\tmirroring\neast\r");
        console.note("there is no mirror '\u202etsew'");
        assertThat(out.toString()).isEqualTo("west\\u001b[2J\tmirroring\neast\\r\n");
        assertThat(err.toString()).isEqualTo("there is no mirror '\\u202etsew'\n");
    }

    @Test
    void aNameStaysInItsRow() {
        assertThat(new TextTable("GROUP", "STATE")
                        .row("a\nforged  SAME", "DIFFERENT")
                        .toString())
                .isEqualTo("GROUP            STATE\na\\nforged  SAME  DIFFERENT");
    }
}
