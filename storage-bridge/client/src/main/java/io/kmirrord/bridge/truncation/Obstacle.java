// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.bridge.truncation;

import java.time.Instant;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The result of checking a truncation before it is made. Immutable.
 *
 * @param reason a clause for the operator; empty if nothing prevents the truncation
 * @param createdMs the creation time of the newest replica that may have received an already compacted log; 0 if there is none. See {@link #writtenAfter}
 */
public record Obstacle(Kind kind, String reason, long createdMs) {
    /** The time is a suffix of the reason, which earlier releases only display. */
    private static final Pattern DATED = Pattern.compile("(?s)(.*) \\[created ([0-9]{1,18})]");

    public static final Obstacle NONE = new Obstacle(Kind.NONE, "");

    /** In ascending order of precedence, if the replicas of a partition differ. The names are sent between nodes. */
    public enum Kind {
        NONE,
        /** From one replica only: it can be truncated, but the log is compacted, so the other replicas must be checked too. */
        CHECK_OTHERS,
        /** A cleaning round is in progress that may pass the offset. */
        CLEANING,
        /** A replica could not be checked. */
        UNKNOWN,
        /** The truncation is possible later. */
        WAITS,
        /** The truncation would lose records that compaction has removed, so the partition must be replicated from scratch. */
        FROM_SCRATCH
    }

    public Obstacle(Kind kind, String reason) {
        this(kind, reason, 0);
    }

    /** Returns the obstacle with the higher precedence. */
    public Obstacle or(Obstacle other) {
        Obstacle higher = other.kind.compareTo(kind) > 0 ? other : this;
        return new Obstacle(higher.kind, higher.reason, Math.max(createdMs, other.createdMs));
    }

    /**
     * Completes the result with a time that only the caller knows. A broker has only the records' timestamps, which can be much older.
     *
     * @param contactMs a wall-clock time at which none of the records to truncate had been written; 0 or less if none is known
     */
    public Obstacle writtenAfter(long contactMs) {
        return createdMs <= Math.max(0, contactMs)
                ? this
                : or(new Obstacle(
                        Kind.FROM_SCRATCH,
                        "a replica was rebuilt at " + Instant.ofEpochSecond(createdMs / 1000)
                                + " from a compacted log, and may lack older values of the truncated keys"));
    }

    /** Returns the form that {@link #parse} reads. */
    public String toText() {
        return kind + " " + reason + (createdMs > 0 ? " [created " + createdMs + "]" : "");
    }

    /** Parses a text. A kind of a later release is {@link Kind#UNKNOWN}. */
    public static Obstacle parse(String text) {
        for (Kind kind : Kind.values()) {
            if (text.startsWith(kind + " ")) {
                String reason = text.substring(kind.name().length() + 1);
                Matcher dated = DATED.matcher(reason);
                return dated.matches()
                        ? new Obstacle(kind, dated.group(1), Long.parseLong(dated.group(2)))
                        : new Obstacle(kind, reason);
            }
        }
        return new Obstacle(Kind.UNKNOWN, text);
    }
}
