// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.bridge.server;

import java.util.regex.Pattern;

/** Sanitizes external text for a single line of the broker's log. Stateless. */
public final class LogText {
    private static final int MAX_CHARS = 2000;
    /** Control characters, Unicode line separators, and characters that change the text direction. */
    private static final Pattern UNFIT = Pattern.compile("[\\p{Cc}\\p{Cf}\\p{Zl}\\p{Zp}]");

    private LogText() {}

    /** Returns about {@value #MAX_CHARS} characters at most, with {@code ?} for those that start a new line or control a terminal. */
    public static String clean(String text) {
        return clean(text, MAX_CHARS);
    }

    static String clean(String text, int maxChars) {
        String shown = text.length() <= maxChars ? text : text.substring(0, maxChars) + "...";
        return UNFIT.matcher(shown).replaceAll("?");
    }
}
