// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.mm2;

import io.kmirrord.model.settings.Names;
import io.kmirrord.statetopic.BadPatternException;
import io.kmirrord.statetopic.TopicPatterns;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Converts a Java regular expression of MirrorMaker 2 to a topic pattern. Immutable.
 *
 * @param text the pattern to print. One that RE2 does not support stays unchanged, so that it cannot be applied before it is replaced
 * @param remark how it differs, empty if it means the same
 */
record JavaPattern(String text, String remark) {
    /** Nested character classes and their intersections, which RE2 silently interprets differently. */
    private static final Pattern NESTED = Pattern.compile("\\[[^\\]]*(\\[|&&)");

    private static final Pattern FLAG = Pattern.compile("\\(\\?[a-z]+\\)");
    /** Has no effect in Java, and RE2 rejects it. */
    static final String REFUSED = "(?=)";

    static JavaPattern of(String pattern) {
        if (Names.isTopic(pattern)) {
            return new JavaPattern(
                    pattern,
                    pattern.contains(".")
                            ? "matches only this name; in MirrorMaker 2 the dot matched any character"
                            : "");
        }
        if (NESTED.matcher(pattern).find()) {
            return new JavaPattern(
                    REFUSED + pattern,
                    "has nested character classes, which RE2 does not support: rewrite it and remove " + REFUSED);
        }
        try {
            TopicPatterns.parse(List.of(pattern));
            return new JavaPattern(
                    pattern,
                    FLAG.matcher(pattern).find()
                            ? "applies its flag only to itself; in MirrorMaker 2 the flag also applied to the following patterns"
                            : "");
        } catch (BadPatternException e) {
            return new JavaPattern(
                    pattern, "is not a valid RE2 pattern (" + e.why() + "): rewrite it before you run mirrorctl apply");
        }
    }
}
