// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.bridge.kafka;

import java.util.Arrays;

/** Patterns in which {@code *} stands for any characters. Pure. */
public final class Wildcards {
    private Wildcards() {}

    /** Matches each part between two stars at its first occurrence, so the running time depends only on the lengths. */
    public static boolean matches(String pattern, String text) {
        String[] parts = pattern.split("\\*", -1);
        String first = parts[0];
        String last = parts[parts.length - 1];
        if (parts.length == 1) {
            return pattern.equals(text);
        }
        int at = first.length();
        int end = text.length() - last.length();
        if (at > end || !text.startsWith(first) || !text.endsWith(last)) {
            return false;
        }
        for (String part : Arrays.asList(parts).subList(1, parts.length - 1)) {
            int found = text.indexOf(part, at);
            if (found < 0 || found + part.length() > end) {
                return false;
            }
            at = found + part.length();
        }
        return true;
    }
}
