// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.io;

import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Breaks long lines for a terminal. Without a terminal, as in a pipe, lines stay whole, so that they can be searched.
 * Pure.
 */
final class LineWrap {
    /** Two spaces stand before a column of a table. */
    private static final String GAP = "  ";

    /** Half of a pasted command would run. The terminal wraps such a line without a line break. */
    private static final Pattern COMMAND = Pattern.compile(" +(on the [a-z]+: )?(mirrorctl|kafka-[a-z-]+\\.sh) ");

    private LineWrap() {}

    /** Returns the text with lines of at most so many characters; a longer word or command has a line of its own. */
    static String of(String text, int width) {
        return text.lines().map(line -> line(line, width)).collect(Collectors.joining(System.lineSeparator()));
    }

    private static String line(String line, int width) {
        if (line.length() <= width || COMMAND.matcher(line).lookingAt()) {
            return line;
        }
        var text = new StringBuilder();
        var indent = " ".repeat(indent(line, width));
        var rest = line;
        while (rest.length() > width) {
            var end = rest.lastIndexOf(' ', width);
            if (end <= indent.length()) {
                end = rest.indexOf(' ', indent.length());
            }
            if (end <= 0 || rest.substring(0, end).isBlank()) {
                break;
            }
            text.append(rest.substring(0, end).stripTrailing()).append(System.lineSeparator());
            rest = indent + rest.substring(end).stripLeading();
        }
        return text + rest;
    }

    /** Returns where the last column begins, if at least half a line is left for it; otherwise two more than the line is indented. */
    private static int indent(String line, int width) {
        var column = line.lastIndexOf(GAP);
        if (column > 0
                && column + GAP.length() <= width / 2
                && !line.substring(0, column).isBlank()) {
            return column + GAP.length();
        }
        return line.length() - line.stripLeading().length() + GAP.length();
    }
}
