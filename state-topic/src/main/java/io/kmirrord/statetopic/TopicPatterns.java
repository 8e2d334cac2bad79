// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.statetopic;

import com.google.re2j.Pattern;
import com.google.re2j.PatternSyntaxException;
import io.kmirrord.model.settings.Names;
import io.kmirrord.model.settings.Printable;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.MatchResult;

/**
 * Patterns of topics: a text that can be a topic's name matches only that topic; any other is an RE2 pattern of the whole name, matched in
 * time linear in its length. Both mirrorctl and the daemons use this rule. Immutable.
 *
 * <p>Patterns come from untrusted records. A few characters such as {@code ((a{999}){999}){999}} would exhaust the heap, so the size of a
 * pattern is bounded before it is compiled.
 */
public final class TopicPatterns {
    private static final int MOST_CHARACTERS = 1_000;
    /** The maximum size of a compiled pattern, with its counted repetitions expanded. */
    private static final int MOST_STEPS = 10_000;

    private static final int MOST_PATTERNS = 1_000;
    private static final java.util.regex.Pattern COUNT =
            java.util.regex.Pattern.compile("\\{([0-9]{1,9})(?:,([0-9]{0,9}))?\\}");

    /** The patterns as they were given. */
    private final Set<String> texts;
    /** The patterns that match exactly one text. */
    private final Set<String> literals;

    private final Map<String, Pattern> patterns;

    private TopicPatterns(Set<String> texts, Set<String> literals, Map<String, Pattern> patterns) {
        this.texts = texts;
        this.literals = literals;
        this.patterns = patterns;
    }

    /**
     * Reads a list.
     *
     * @throws BadPatternException naming the first invalid pattern, and the reason
     */
    public static TopicPatterns parse(List<String> texts) {
        Set<String> literals = new LinkedHashSet<>();
        Map<String, Pattern> patterns = new LinkedHashMap<>();
        for (String text : texts) {
            if (Names.isTopic(text)) {
                literals.add(text);
            } else if (patterns.size() < MOST_PATTERNS) {
                patterns.put(text, compile(text));
            } else {
                throw new BadPatternException(text, "it exceeds the limit of " + MOST_PATTERNS + " patterns");
            }
        }
        return new TopicPatterns(new LinkedHashSet<>(texts), literals, patterns);
    }

    /** Returns a pattern that matches exactly one text, whatever its characters. */
    static TopicPatterns literally(String text) {
        return new TopicPatterns(Set.of(text), Set.of(text), Map.of());
    }

    private static Pattern compile(String text) {
        if (text.isBlank()) {
            throw new BadPatternException(text, "it is empty");
        }
        if (text.length() > MOST_CHARACTERS) {
            throw new BadPatternException(
                    text.substring(0, 100) + "...",
                    "it has " + text.length() + " characters, more than " + MOST_CHARACTERS);
        }
        if (!Printable.line(text).equals(text)) {
            // Readers of the record would see a different text than was written.
            throw new BadPatternException(Printable.line(text), "it contains unprintable characters");
        }
        if (steps(text) > MOST_STEPS) {
            throw new BadPatternException(
                    text, "its repetition counts, such as {100}, multiply to more than the supported limit");
        }
        try {
            return Pattern.compile(text);
        } catch (PatternSyntaxException e) {
            throw new BadPatternException(text, e.getDescription());
        }
    }

    /** Returns an upper bound on the steps of the expanded pattern, by assuming that all counted repetitions are nested. */
    private static double steps(String text) {
        double steps = text.length();
        for (MatchResult count : COUNT.matcher(text).results().toList()) {
            String most = count.group(2) == null || count.group(2).isEmpty() ? count.group(1) : count.group(2);
            steps *= Math.max(1, Integer.parseInt(most));
        }
        return steps;
    }

    public boolean isEmpty() {
        return texts.isEmpty();
    }

    /** Returns the patterns as they were given. */
    public List<String> texts() {
        return List.copyOf(texts);
    }

    /** Returns the patterns that name one topic. */
    public List<String> literals() {
        return literals.stream().filter(Names::isTopic).toList();
    }

    /** Returns whether a topic matches. */
    public boolean matches(String topic) {
        return literals.contains(topic) || patterns.values().stream().anyMatch(pattern -> pattern.matches(topic));
    }

    /** Returns the patterns that match none of the topics. */
    public List<String> unmatchedBy(Collection<String> topics) {
        Set<String> there = Set.copyOf(topics);
        return texts.stream().filter(text -> !means(text, there)).toList();
    }

    private boolean means(String text, Set<String> topics) {
        Pattern pattern = patterns.get(text);
        return pattern == null ? topics.contains(text) : topics.stream().anyMatch(pattern::matches);
    }
}
