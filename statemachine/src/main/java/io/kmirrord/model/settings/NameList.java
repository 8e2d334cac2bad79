// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.model.settings;

import java.util.Collection;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The first names of a list that can be too long for a message or a record. Immutable.
 *
 * @param omitted the number of further names
 */
public record NameList(List<String> names, int omitted) {
    /** The most names of one list that a daemon stores. */
    public static final int MOST = 500;

    public static final NameList EMPTY = new NameList(List.of(), 0);

    private static final Pattern MORE = Pattern.compile("and ([1-9][0-9]{0,8}) more");

    public NameList {
        names = List.copyOf(names);
    }

    /** Sorts the names, and keeps {@link #MOST}. */
    public static NameList of(Collection<String> all) {
        return sorted(all, MOST);
    }

    /** Sorts the names, and keeps the first. */
    public static NameList sorted(Collection<String> all, int most) {
        return first(all.stream().sorted().toList(), most);
    }

    /** Keeps the first names, in the given order. */
    public static NameList first(Collection<String> all, int most) {
        return new NameList(all.stream().limit(most).toList(), Math.max(0, all.size() - most));
    }

    /** Reads {@link #stored}; accepts any text. A name that contains a comma, as a group id can, is read as several. */
    public static NameList parse(String stored) {
        return stored.isEmpty() ? EMPTY : parse(List.of(stored.split(",", -1)));
    }

    /** Reads {@link #lines}. */
    public static NameList parse(List<String> lines) {
        Matcher more = MORE.matcher(lines.size() < 2 ? "" : lines.getLast());
        return more.matches()
                ? new NameList(lines.subList(0, lines.size() - 1), Integer.parseInt(more.group(1)))
                : new NameList(lines, 0);
    }

    /** Returns the number of all names, including the omitted ones. */
    public int count() {
        return names.size() + omitted;
    }

    public boolean isEmpty() {
        return count() == 0;
    }

    /** Keeps only the first names, and counts the others as omitted. */
    public NameList limit(int most) {
        int kept = Math.min(most, names.size());
        return new NameList(names.subList(0, kept), count() - kept);
    }

    /** Returns the form for a sentence, such as "a, b and 3 more". */
    public String text() {
        return String.join(", ", names) + (omitted > 0 ? " " + more() : "");
    }

    /** Returns the names, followed by an element such as "and 3 more" if any are omitted. */
    public List<String> lines() {
        return omitted > 0 ? Stream.concat(names.stream(), Stream.of(more())).toList() : names;
    }

    /** Joins the {@link #lines}. */
    public String joined(String separator) {
        return String.join(separator, lines());
    }

    /** Returns the form in the messages and details of every release's outcomes, such as "a,b,and 3 more". */
    public String stored() {
        return joined(",");
    }

    private String more() {
        return "and " + omitted + " more";
    }
}
