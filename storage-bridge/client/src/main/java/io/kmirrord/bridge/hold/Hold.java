// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.bridge.hold;

import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;

/**
 * The reversible fence of a source topic during a switchover: value of the dynamic config {@code kmirrord.hold.<topicId>},
 * stored beside the fences. Immutable.
 *
 * <p>Text form: {@code v1;<attempt>;<step>;<expires>;<mirror>;<destination>}, with URL-encoded names.
 *
 * @param attempt orders the commands; a later attempt replaces an earlier one
 * @param expiresMs wall clock time after which the daemons release a hold that is not committed
 * @param mirror the mirror that is switched over
 * @param destination cluster id of that mirror
 */
public record Hold(long attempt, Step step, long expiresMs, String mirror, String destination) {
    public static final String CONFIG_PREFIX = "kmirrord.hold.";

    /** The holds of a switchover are written as one batch of the metadata log, with the {@link MovedList}. */
    public static final int MAX_TOPICS = 8_000;

    /** Represents a value that cannot be read. It counts as committed, because the destination may be writable. */
    public static final Hold UNREADABLE = new Hold(0, Step.COMMITTED, 0, "", "");

    private static final String VERSION = "v1";

    /** The steps of an attempt, in order. The names are stored. */
    public enum Step {
        /** No further transaction can add a partition of the topic. All other writes are accepted. */
        DRAINING,
        /** Records are rejected with a retriable error; transaction markers are accepted. */
        CLOSED,
        /** As CLOSED, and the destination may be writable. */
        COMMITTED,
        /** No effect. It stays, so that a delayed request of its attempt is rejected. */
        RELEASED
    }

    /** Returns the committed hold with which a source closes a topic after a failover. No step of it expires. */
    public static Hold ofFailover(long attempt, String mirror, String destination) {
        return new Hold(attempt, Step.COMMITTED, Long.MAX_VALUE, mirror, destination);
    }

    /** Returns whether it is a step of {@link #ofFailover}. */
    public boolean isOfFailover() {
        return expiresMs == Long.MAX_VALUE;
    }

    /** Returns whether {@code switchover --abort --force} left it: no other release names a destination and has no expiry. */
    public boolean isForcedAbort() {
        return step == Step.RELEASED && expiresMs == 0 && !destination.isEmpty();
    }

    /** Returns the same attempt at another step. */
    public Hold at(Step next) {
        return new Hold(attempt, next, expiresMs, mirror, destination);
    }

    /** Returns whether it restricts writes and can still be aborted. */
    public boolean isPending() {
        return step == Step.DRAINING || step == Step.CLOSED;
    }

    /** Returns the value to store. {@link #parse} is its inverse. */
    public String toText() {
        return VERSION + ";" + attempt + ";" + step + ";" + expiresMs + ";" + encode(mirror) + ";"
                + encode(destination);
    }

    /**
     * Parses a stored value.
     *
     * @throws IllegalArgumentException naming the value, if it is not of this form
     */
    public static Hold parse(String text) {
        String[] fields = text.split(";", -1);
        if (fields.length != 6 || !fields[0].equals(VERSION)) {
            throw new IllegalArgumentException(
                    "hold '" + text + "' is not of the form v1;<attempt>;<step>;<expires>;<mirror>;<destination>");
        }
        try {
            return new Hold(
                    Long.parseLong(fields[1]),
                    Step.valueOf(fields[2]),
                    Long.parseLong(fields[3]),
                    decode(fields[4]),
                    decode(fields[5]));
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException("hold '" + text + "' has a bad field: " + e.getMessage(), e);
        }
    }

    static String encode(String name) {
        return URLEncoder.encode(name, StandardCharsets.UTF_8);
    }

    static String decode(String name) {
        return URLDecoder.decode(name, StandardCharsets.UTF_8);
    }
}
