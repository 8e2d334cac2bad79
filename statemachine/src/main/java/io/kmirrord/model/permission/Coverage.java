// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.model.permission;

import io.kmirrord.model.settings.Names;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/**
 * The ACL resources that cover a topic or group pattern of a mirror. An ACL has only a name or a prefix, so it can be wider than an RE2
 * pattern. Immutable.
 *
 * @param resources together match every name that the pattern matches; not empty
 * @param exact whether they match no other name
 */
public record Coverage(List<Resource> resources, boolean exact) {
    private static final String OPERATORS = "\\.^$()[]+?*{|";

    public Coverage {
        resources = List.copyOf(resources);
    }

    /** Returns the coverage of a name, or of a valid RE2 pattern that matches whole names. */
    public static Coverage of(Resource.Type type, String pattern) {
        if (Names.isTopic(pattern)) {
            return new Coverage(List.of(Resource.literal(type, pattern)), true);
        }
        List<Resource> resources = new ArrayList<>();
        boolean exact = true;
        for (String alternative : alternatives(pattern)) {
            StringBuilder prefix = new StringBuilder();
            String rest = alternative.substring(readPrefix(alternative, prefix));
            boolean whole = rest.isEmpty() && !prefix.isEmpty();
            resources.add(whole ? Resource.literal(type, prefix.toString()) : Resource.prefix(type, prefix.toString()));
            exact &= whole || rest.equals(".*");
        }
        return new Coverage(resources, exact);
    }

    /** Splits at each {@code |} outside parentheses. Classes, quotes and flags can change its meaning, so they make the pattern opaque. */
    private static List<String> alternatives(String pattern) {
        if (pattern.indexOf('|') >= 0 && (pattern.contains("[") || pattern.contains("\\Q") || pattern.contains("(?"))) {
            return List.of("(" + pattern + ")");
        }
        List<String> parts = new ArrayList<>();
        int depth = 0;
        int from = 0;
        boolean escaped = false;
        for (int at = 0; at < pattern.length(); at++) {
            char next = escaped ? ' ' : pattern.charAt(at);
            escaped = next == '\\';
            depth += next == '(' ? 1 : next == ')' ? -1 : 0;
            if (next == '|' && depth == 0) {
                parts.add(pattern.substring(from, at));
                from = at + 1;
            }
        }
        parts.add(pattern.substring(from));
        return Collections.unmodifiableList(parts);
    }

    /** Appends the characters with which every match starts, and returns the index of the rest of the pattern. */
    private static int readPrefix(String pattern, StringBuilder prefix) {
        int at = 0;
        while (at < pattern.length()) {
            boolean escaped = pattern.startsWith("\\.", at) || pattern.startsWith("\\-", at);
            if (!escaped && OPERATORS.indexOf(pattern.charAt(at)) >= 0) {
                break;
            }
            int character = pattern.codePointAt(escaped ? at + 1 : at);
            int after = at + (escaped ? 2 : Character.charCount(character));
            if (after < pattern.length() && "?*{".indexOf(pattern.charAt(after)) >= 0) {
                break;
            }
            prefix.appendCodePoint(character);
            at = after;
        }
        return at;
    }
}
