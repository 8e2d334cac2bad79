// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.mirror;

import io.kmirrord.cli.base.io.CliError;
import io.kmirrord.model.settings.Names;
import io.kmirrord.model.settings.OrderSetting;
import io.kmirrord.model.settings.TopicNames;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;
import java.util.stream.Stream;

/** Checks and converts the topic patterns of mirrors with a prefix. Patterns always match the destination's names. Pure. */
public final class PrefixedPatterns {
    private static final String ANY = ".*";
    private static final String QUANTIFIERS = "*+?{";

    /** Starts with a character that stands for itself and is required. */
    private static final Pattern PLAIN_START = Pattern.compile("([a-zA-Z0-9_-]|\\\\\\.)(?![*?{]).*");

    /** A start anchor, as opposed to the negation of a character class. */
    private static final Pattern ANCHOR = Pattern.compile("(?<!\\[)\\^|\\\\A");

    private PrefixedPatterns() {}

    /**
     * Rejects a name or pattern that cannot match a name with the mirror's prefix. It was written for the source's names, and
     * would silently select or exclude nothing.
     *
     * @throws io.kmirrord.cli.base.io.CliException BAD_PATTERN
     */
    public static void require(TopicNames names, List<String> includes, List<String> excludes) {
        String prefix = names.localPrefix();
        if (prefix.isEmpty()) {
            return;
        }
        Stream.concat(includes.stream(), excludes.stream())
                .filter(text -> !canMatch(text, prefix))
                .findFirst()
                .ifPresent(text -> {
                    throw CliError.BAD_PATTERN.withRemedy(
                            "retry with the name on the destination"
                                    + add(prefix, text)
                                            .map(better -> ": '" + better + "'")
                                            .orElse(""),
                            text,
                            "topics are selected by their names on the destination, which start with '" + prefix + "' ("
                                    + TopicNames.PREFIX + ")");
                });
    }

    @SuppressWarnings("JdkObsolete") // Only hitEnd shows whether a longer name could match.
    private static boolean canMatch(String text, String prefix) {
        if (Names.isTopic(text)) {
            return text.startsWith(prefix);
        }
        try {
            Matcher matcher = Pattern.compile(text).matcher(prefix);
            return matcher.matches() || matcher.hitEnd();
        } catch (PatternSyntaxException e) {
            // Valid in RE2 only. RE2/J cannot determine whether more input could match.
            return true;
        }
    }

    /**
     * Converts a name or pattern to one that matches the same topics after the mapping.
     *
     * @param text matches the source names of {@code names}
     * @return empty if no exact equivalent is known
     */
    public static Optional<String> toLocal(TopicNames names, String text) {
        return remove(names.sourcePrefix(), text).flatMap(rest -> add(names.localPrefix(), rest));
    }

    /**
     * Converts the value of {@link OrderSetting#KEY}. An entry without a known equivalent stays as it is, and {@code check} reports it if
     * it then matches nothing.
     */
    public static String orderToLocal(TopicNames names, OrderSetting order) {
        return order.text(entry ->
                entry.equals(OrderSetting.REST) ? entry : toLocal(names, entry).orElse(entry));
    }

    private static Optional<String> add(String prefix, String text) {
        if (prefix.isEmpty() || Names.isTopic(text)) {
            return Optional.of(prefix + text);
        }
        String pattern = withoutAnchor(text);
        if (ANCHOR.matcher(pattern).find()) {
            return Optional.empty();
        }
        return Optional.of(
                asPattern(prefix.replace(".", "\\.") + (pattern.contains("|") ? "(?:" + pattern + ")" : pattern)));
    }

    private static Optional<String> remove(String prefix, String text) {
        if (prefix.isEmpty()) {
            return Optional.of(text);
        }
        if (Names.isTopic(text)) {
            return new TopicNames(prefix, "").local(text);
        }
        String rest = withoutAnchor(text);
        if (hasOuterAlternative(rest) || ANCHOR.matcher(rest).find() || rest.contains("\\b") || rest.contains("\\B")) {
            return Optional.empty();
        }
        for (int at = 0; at < prefix.length(); at++) {
            if (rest.startsWith(ANY)) {
                return absorbs(rest, prefix.substring(at)) ? Optional.of(rest) : Optional.empty();
            }
            String next = prefix.substring(at, at + 1);
            Optional<String> token = Stream.of(next, ".", "[" + next + "]", next.equals(".") ? "\\." : next)
                    .filter(rest::startsWith)
                    .findFirst();
            if (token.isEmpty()) {
                return Optional.empty();
            }
            rest = rest.substring(token.get().length());
            if (rest.isEmpty() || QUANTIFIERS.indexOf(rest.charAt(0)) >= 0) {
                return Optional.empty();
            }
        }
        return Optional.of(asPattern(rest));
    }

    /** Returns whether the leading {@code .*} of a pattern matches all of a prefix, because what follows cannot start in it. */
    private static boolean absorbs(String pattern, String prefix) {
        String tail = pattern.substring(ANY.length());
        Matcher start = PLAIN_START.matcher(tail);
        return tail.isEmpty()
                || (start.matches() && !prefix.contains(start.group(1).replace("\\", "")));
    }

    /** Also true where quoting or a character class makes the nesting uncertain. */
    private static boolean hasOuterAlternative(String pattern) {
        if (pattern.contains("|") && (pattern.contains("\\Q") || pattern.matches(".*\\[[^\\]]*[()].*"))) {
            return true;
        }
        int depth = 0;
        for (char next : pattern.replaceAll("\\\\.", "").toCharArray()) {
            depth += next == '(' ? 1 : next == ')' ? -1 : 0;
            if (next == '|' && depth == 0) {
                return true;
            }
        }
        return false;
    }

    private static String withoutAnchor(String pattern) {
        return pattern.startsWith("^") ? pattern.substring(1) : pattern;
    }

    /** A text that is a valid topic name would be taken literally. */
    private static String asPattern(String pattern) {
        return Names.isTopic(pattern) ? "(?:" + pattern + ")" : pattern;
    }
}
