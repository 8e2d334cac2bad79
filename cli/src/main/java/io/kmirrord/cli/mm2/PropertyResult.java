// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.mm2;

/**
 * Result of the conversion of one property of MirrorMaker 2. Immutable.
 *
 * @param text its new location, or why it was not converted
 */
public record PropertyResult(Kind kind, String text) {
    /** Kinds of results, in the order in which an operator should read them. */
    public enum Kind {
        NO_EQUIVALENT("no equivalent"),
        TAKEN_OVER("converted"),
        NOT_NEEDED("not needed");

        private final String text;

        Kind(String text) {
            this.text = text;
        }

        @Override
        public String toString() {
            return text;
        }
    }

    static PropertyResult takenOver(String where) {
        return new PropertyResult(Kind.TAKEN_OVER, where);
    }

    static PropertyResult notNeeded(String why) {
        return new PropertyResult(Kind.NOT_NEEDED, why);
    }

    static PropertyResult noEquivalent(String why) {
        return new PropertyResult(Kind.NO_EQUIVALENT, why);
    }
}
