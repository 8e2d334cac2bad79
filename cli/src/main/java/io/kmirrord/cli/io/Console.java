// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.io;

import io.kmirrord.statemachine.settings.Printable;
import java.io.PrintWriter;

/**
 * Output streams of commands: results go to {@code out}, everything else to {@code err}. Control characters are written as escapes:
 * a name from a source, a record or an argument must not steer the terminal.
 *
 * @param width characters of a line; {@link #ENDLESS} without a terminal
 */
public record Console(PrintWriter out, PrintWriter err, int width) {
    public static final int ENDLESS = Integer.MAX_VALUE;

    /** Streams that no terminal shows. */
    public Console(PrintWriter out, PrintWriter err) {
        this(out, err, ENDLESS);
    }

    /** Returns whether a terminal shows the output, rather than a pipe or a file. */
    public boolean isTerminal() {
        return width != ENDLESS;
    }

    /** A result, flushed. Tables are fitted to the terminal; documents are for programs and stay as they are. */
    public void result(OutputFormat format, String text) {
        out.println(format.isDocument() ? Printable.lines(text) : LineWrap.of(text, width));
        out.flush();
    }

    /** A line of progress or advice, flushed. */
    public void note(String line) {
        err.println(LineWrap.of(line, width));
        err.flush();
    }
}
