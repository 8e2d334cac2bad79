// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.base.io;

import io.kmirrord.model.settings.Commands;
import io.kmirrord.model.settings.Printable;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Breaks long lines for a terminal. Without a terminal, as in a pipe, lines stay whole, so that they can be searched.
 * Pure.
 */
final class LineWrap {
    /** Two spaces precede a column of a table. */
    private static final String GAP = "  ";

    /** Half of a pasted command would run. The terminal wraps such a line without a line break. */
    private static final Pattern QUOTED = Pattern.compile("`[^`]*`");

    /** Replaces the spaces of a command during the layout. A printable line cannot contain it. */
    private static final char GLUE = 0;

    private LineWrap() {}

    /** Returns the printable text, with lines of at most the given width; a longer word or command has a line of its own. */
    static String of(String text, int width) {
        // Only a line feed ends a line: a carriage return must be escaped.
        String whole = text.endsWith("\n") ? text.substring(0, text.length() - 1) : text;
        return Stream.of(whole.split("\n", -1))
                .map(line -> marked(line, width))
                .collect(Collectors.joining(System.lineSeparator()));
    }

    private static String marked(String line, int width) {
        if (line.contains(Commands.BARE)) {
            return Printable.line(line.replaceFirst(Commands.BARE, ""));
        }
        String glued = QUOTED.matcher(Printable.line(line))
                .replaceAll(command -> Matcher.quoteReplacement(command.group().replace(' ', GLUE)));
        return line(glued, width).replace(GLUE, ' ');
    }

    private static String line(String line, int width) {
        if (line.length() <= width) {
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

    /** Returns the start of the last column, if at least half a line is left for it; otherwise the line's indentation plus two. */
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
