// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.statetopic;

/** A text is neither a valid topic name nor a valid pattern. */
public final class BadPatternException extends IllegalArgumentException {
    private static final long serialVersionUID = 1L;

    private final String pattern;
    private final String why;

    BadPatternException(String pattern, String why) {
        super("pattern '" + pattern + "': " + why
                + "; accepted: the name of a topic, or an RE2 pattern of the whole name such as 'orders-.*'");
        this.pattern = pattern;
        this.why = why;
    }

    /** Returns the pattern as it was given. */
    public String pattern() {
        return pattern;
    }

    /** Returns the fault of the pattern, as a phrase without a full stop. */
    public String why() {
        return why;
    }
}
