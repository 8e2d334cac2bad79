// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.bridge.rpo;

import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The RPO limit of a source topic: value of the dynamic config {@code kmirrord.rpo.<topicId>}, stored beside the fences. Immutable.
 *
 * <p>Text form: {@code v1;<attempt>;<step>;<maxMs>;<mirror>;<destination>;<principal>,...}, with URL-encoded names. The {@link Terms}
 * follow the principals, in their list.
 *
 * @param attempt orders the commands; a later attempt replaces an earlier one
 * @param maxMs 0 delays each acknowledgement until the destination has confirmed its records
 * @param destination cluster id of the mirror
 * @param principals that may confirm progress; each destination host can have its own
 */
public record Limit(
        long attempt, Step step, long maxMs, String mirror, String destination, List<String> principals, Terms terms) {
    public static final String CONFIG_PREFIX = "kmirrord.rpo.";
    public static final long LOWEST_MS = 5_000;
    public static final long HIGHEST_MS = 86_400_000;

    /** Under an automatic release, a leader confirms only if the controller knew it as the leader within this time. */
    public static final long LEADERSHIP_MS = 5_000;

    public static final long LOWEST_RELEASE_MS = 2 * LEADERSHIP_MS;

    /** Per mirror. With {@link #MAX_TEXT}, a change fits into one batch of the metadata log. */
    public static final int MAX_TOPICS = 1_000;

    public static final int MAX_TEXT = 6_000;

    /** Represents a value that cannot be read. It rejects writes, because a destination may rely on it. */
    public static final Limit UNREADABLE = new Limit(0, Step.ENFORCED, LOWEST_MS, "unknown", "", List.of());

    /** The form in which bridges before 0.7.0 reported a principal of Strimzi's OAuth. It differs for each connection. */
    private static final Pattern SESSION =
            Pattern.compile("OAuthKafkaPrincipal\\((.+?), (?:groups|session): .*", Pattern.DOTALL);

    /** The steps of an attempt, in order. The names are stored. */
    public enum Step {
        /** Confirmations are tracked and all writes are accepted, so a mirror that cannot meet the limit causes no outage. */
        OBSERVED,
        ENFORCED,
        /** No effect. It stays, so that a delayed request is rejected. */
        RELEASED
    }

    /**
     * The options of a limit. Each is stored as a word without a colon, which no principal equals.
     *
     * @param inherited whether a new leader continues from the confirmed time that an earlier leader recorded
     * @param releaseAfterMs for how long a leader rejects writes before it reopens until the mirror has caught up; 0: indefinitely
     * @param pending whether the controller enforces an observed limit as soon as every partition has met it
     */
    public record Terms(boolean inherited, long releaseAfterMs, boolean pending) {
        public static final Terms NONE = new Terms(false, 0, false);

        private static final String INHERITED = "inherited";
        private static final String PENDING = "pending";
        private static final String RELEASE = "release-after-";

        private static Terms of(List<String> words) {
            return new Terms(
                    words.contains(INHERITED),
                    words.stream()
                            .filter(word -> word.matches(RELEASE + "[1-9][0-9]{0,11}"))
                            .mapToLong(word -> Long.parseLong(word.substring(RELEASE.length())))
                            .max()
                            .orElse(0),
                    words.contains(PENDING));
        }

        private List<String> words() {
            return Stream.of(
                            inherited ? INHERITED : "",
                            releaseAfterMs > 0 ? RELEASE + releaseAfterMs : "",
                            pending ? PENDING : "")
                    .filter(word -> !word.isEmpty())
                    .toList();
        }
    }

    public Limit {
        principals = List.copyOf(principals);
    }

    /** Creates a limit without terms. */
    public Limit(long attempt, Step step, long maxMs, String mirror, String destination, List<String> principals) {
        this(attempt, step, maxMs, mirror, destination, principals, Terms.NONE);
    }

    public Limit withPrincipals(List<String> others) {
        return new Limit(attempt, step, maxMs, mirror, destination, others, terms);
    }

    /** Returns whether a principal may confirm progress. A stored session stands for its principal. */
    public boolean names(String principal) {
        return principals.contains(principal)
                || principals.stream()
                        .flatMap(one -> ownerOfSession(one).stream())
                        .anyMatch(principal::equals);
    }

    /** Returns the principal of a session that an earlier bridge reported instead of a principal; empty for any other name. */
    private static Optional<String> ownerOfSession(String reported) {
        Matcher session = SESSION.matcher(reported);
        return session.matches() ? Optional.of(session.group(1)) : Optional.empty();
    }

    /** Returns whether the controller is yet to enforce it. */
    public boolean isPending() {
        return step == Step.OBSERVED && terms.pending();
    }

    /** Returns the value that ends a mirror's limit. */
    public static Limit released(long attempt, String mirror, String destination) {
        return new Limit(attempt, Step.RELEASED, LOWEST_MS, mirror, destination, List.of());
    }

    /** Returns the same attempt at another step. */
    public Limit at(Step next) {
        return new Limit(attempt, next, maxMs, mirror, destination, principals, terms);
    }

    /** Returns whether a limit is 0, or within the accepted range. */
    public static boolean isAccepted(long maxMs) {
        return maxMs == 0 || (maxMs >= LOWEST_MS && maxMs <= HIGHEST_MS);
    }

    /** Returns how long a leader appends without a confirmation. At limit 0, it does not acknowledge those records. */
    public static long windowMs(long maxMs) {
        return Math.max(maxMs, LOWEST_MS);
    }

    public boolean isEnforced() {
        return step == Step.ENFORCED;
    }

    public boolean belongsTo(String otherMirror, String otherDestination) {
        return mirror.equals(otherMirror) && destination.equals(otherDestination);
    }

    /** Returns why another value may not replace this one; empty if it may. */
    public Optional<String> conflictWith(Limit next) {
        if (step != Step.RELEASED && !belongsTo(next.mirror, next.destination)) {
            return Optional.of("it has the RPO limit of mirror '" + mirror + "' on cluster " + destination
                    + ", and a topic can have only one; release that limit first");
        }
        boolean follows = next.attempt > attempt || (next.attempt == attempt && next.step.compareTo(step) >= 0);
        return follows && !(isEnforced() && next.step == Step.OBSERVED)
                ? Optional.empty()
                : Optional.of("a concurrent command has changed its RPO limit");
    }

    /** Returns the value to store. {@link #parse} is its inverse. */
    public String toText() {
        return "v1;" + attempt + ";" + step + ";" + maxMs + ";" + encode(mirror) + ";" + encode(destination) + ";"
                + Stream.concat(principals.stream(), terms.words().stream())
                        .map(Limit::encode)
                        .collect(Collectors.joining(","));
    }

    /**
     * Parses a stored value.
     *
     * @throws IllegalArgumentException if it is not of this form, or the limit is out of range
     */
    public static Limit parse(String text) {
        String[] fields = text.split(";", -1);
        if (fields.length != 7 || !fields[0].equals("v1")) {
            throw new IllegalArgumentException("RPO limit '" + text
                    + "' is not of the form v1;<attempt>;<step>;<maxMs>;<mirror>;<destination>;<principals>");
        }
        long maxMs = Long.parseLong(fields[3]);
        if (!isAccepted(maxMs)) {
            throw new IllegalArgumentException(
                    "an RPO limit of " + maxMs + " ms; accepted: 0, or " + LOWEST_MS + " to " + HIGHEST_MS);
        }
        List<String> words = Stream.of(fields[6].split(",", -1))
                .filter(one -> !one.isEmpty())
                .map(Limit::decode)
                .toList();
        Terms terms = Terms.of(words);
        return new Limit(
                Long.parseLong(fields[1]),
                Step.valueOf(fields[2]),
                maxMs,
                decode(fields[4]),
                decode(fields[5]),
                words.stream().filter(word -> !terms.words().contains(word)).toList(),
                terms);
    }

    /** As {@link #parse}, but returns {@link #UNREADABLE} instead of throwing. */
    public static Limit stored(String text) {
        try {
            return parse(text);
        } catch (IllegalArgumentException e) {
            return UNREADABLE;
        }
    }

    private static String encode(String name) {
        return URLEncoder.encode(name, StandardCharsets.UTF_8);
    }

    private static String decode(String name) {
        return URLDecoder.decode(name, StandardCharsets.UTF_8);
    }
}
