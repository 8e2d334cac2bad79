// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.bridge.truncation;

/**
 * The result of checking a truncation before it is made. Immutable.
 *
 * @param reason a clause for the operator; empty if nothing prevents the truncation
 */
public record Obstacle(Kind kind, String reason) {
    public static final Obstacle NONE = new Obstacle(Kind.NONE, "");

    /** In ascending order of precedence, if the replicas of a partition differ. The names are sent between nodes. */
    public enum Kind {
        NONE,
        /** From one replica only: it can be truncated, but the log is compacted, so the other replicas must be checked too. */
        CHECK_OTHERS,
        /** A replica could not be checked. */
        UNKNOWN,
        /** The truncation is possible later. */
        WAITS,
        /** The truncation would lose records that compaction has removed, so the partition must be replicated from scratch. */
        FROM_SCRATCH
    }

    /** Returns the obstacle with the higher precedence. */
    public Obstacle or(Obstacle other) {
        return other.kind.compareTo(kind) > 0 ? other : this;
    }

    /** Returns the form that {@link #parse} reads. */
    public String toText() {
        return kind + " " + reason;
    }

    /** Parses a text. A kind of a later release is {@link Kind#UNKNOWN}. */
    public static Obstacle parse(String text) {
        for (Kind kind : Kind.values()) {
            if (text.startsWith(kind + " ")) {
                return new Obstacle(kind, text.substring(kind.name().length() + 1));
            }
        }
        return new Obstacle(Kind.UNKNOWN, text);
    }
}
