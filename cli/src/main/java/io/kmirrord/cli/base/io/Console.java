// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.base.io;

import io.kmirrord.model.settings.Printable;
import java.io.PrintWriter;

/**
 * Output streams of commands: results go to {@code out}, everything else to {@code err}. Control characters are written as escapes: a name
 * from a source, a record or an argument must not control the terminal.
 *
 * @param width characters of a line; {@link #ENDLESS} without a terminal
 */
public record Console(PrintWriter out, PrintWriter err, int width) {
    public static final int ENDLESS = Integer.MAX_VALUE;

    /** Creates a console without a terminal. */
    public Console(PrintWriter out, PrintWriter err) {
        this(out, err, ENDLESS);
    }

    /** Returns whether a terminal shows the output, rather than a pipe or a file. */
    public boolean isTerminal() {
        return width != ENDLESS;
    }

    /** Prints a result and flushes it. Tables are fitted to the terminal; documents are for programs and stay as they are. */
    public void result(OutputFormat format, String text) {
        out.println(format.isDocument() ? Printable.lines(text) : LineWrap.of(text, width));
        out.flush();
    }

    /** Prints a line of progress or advice and flushes it. */
    public void note(String line) {
        err.println(LineWrap.of(line, width));
        err.flush();
    }
}
