// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.io;

/** Formats a count with its noun in the right number. Pure. */
public final class Plural {
    private Plural() {}

    /** Returns, for example, "1 topic" or "2 topics", for a noun whose plural adds an s. */
    public static String of(long count, String noun) {
        return of(count, noun, noun + "s");
    }

    /** Returns the count with one of two phrases, for example "1 topic is" or "2 topics are". */
    public static String of(long count, String singular, String plural) {
        return count + " " + (count == 1 ? singular : plural);
    }
}
