// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.model.settings;

/** Formats a count with its noun for messages. Stateless. */
public final class Plural {
    private Plural() {}

    /** Returns "1 topic" or "2 topics" for a noun whose plural ends in "s". */
    public static String of(long count, String noun) {
        return of(count, noun, noun + "s");
    }

    /** Returns the count followed by {@code one} if it is 1, else by {@code many}: "1 topic is", "0 topics are". */
    public static String of(long count, String one, String many) {
        return count + " " + (count == 1 ? one : many);
    }
}
