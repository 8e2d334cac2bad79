// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.model.settings;

/**
 * Makes untrusted text safe for logs and terminals: control characters could forge lines and control a terminal, and formatting characters
 * could reverse the displayed text. Pure.
 */
public final class Printable {
    private static final char FIRST_PRINTABLE = ' ';
    private static final char LAST_PLAIN = '~';
    private static final int MOST = 300;

    private Printable() {}

    /** Returns the text on one line: characters that are not printable, except tabs, are written as escapes such as \n and \u001b. */
    public static String line(String text) {
        return escaped(text, false);
    }

    /** As {@link #line}, but truncated to a length that suits a log line. */
    public static String shortLine(String text) {
        String line = line(text.length() > MOST ? text.substring(0, MOST) : text);
        return text.length() > MOST ? line + "... (" + text.length() + " characters)" : line;
    }

    /** As {@link #line}, but keeps line breaks. */
    public static String lines(String text) {
        return escaped(text, true);
    }

    private static String escaped(String text, boolean keepsLines) {
        if (text.chars().allMatch(c -> c >= FIRST_PRINTABLE && c <= LAST_PLAIN)) {
            return text;
        }
        StringBuilder escaped = new StringBuilder(text.length());
        text.codePoints().forEach(c -> {
            if (c == '\t' || (c == '\n' && keepsLines) || isPrintable(c)) {
                escaped.appendCodePoint(c);
            } else {
                escape(c, escaped);
            }
        });
        return escaped.toString();
    }

    private static boolean isPrintable(int c) {
        return switch (Character.getType(c)) {
            case Character.CONTROL,
                    Character.FORMAT,
                    Character.LINE_SEPARATOR,
                    Character.PARAGRAPH_SEPARATOR,
                    Character.SURROGATE -> false;
            default -> true;
        };
    }

    private static void escape(int c, StringBuilder escaped) {
        switch (c) {
            case '\n' -> escaped.append("\\n");
            case '\r' -> escaped.append("\\r");
            default -> {
                for (char half : Character.toChars(c)) {
                    escaped.append(String.format("\\u%04x", (int) half));
                }
            }
        }
    }
}
