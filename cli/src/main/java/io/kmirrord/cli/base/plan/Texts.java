// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.base.plan;

import io.kmirrord.model.settings.NameList;
import java.util.Collection;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Formats lists for messages. Pure. */
public final class Texts {
    private static final int SHOWN = 10;

    /** More than ten names in a row, unless they are the value of an option. */
    private static final Pattern LONG_LIST = Pattern.compile(
            "--[a-z-]+[ =](?!--)\\S+|(?<![\\w.-])((?:[\\w.-]++, ?+(?!and )){10,}+[\\w.-]++)(?:[, ]and ([0-9]{1,9}) more)?");

    private Texts() {}

    /** Shortens the lists of names in a text, such as a daemon's message, like {@link #some}. Command lines stay whole. */
    public static String withShortLists(String text) {
        return LONG_LIST.matcher(text).replaceAll(list -> {
            if (list.group(1) == null) {
                return Matcher.quoteReplacement(list.group());
            }
            List<String> names = List.of(list.group(1).split(", ?", -1));
            return new NameList(names, list.group(2) == null ? 0 : Integer.parseInt(list.group(2)))
                    .limit(SHOWN)
                    .text();
        });
    }

    /** Returns the first ten in order and how many more there are; "none" if there are no names. */
    public static String some(Collection<String> names) {
        return names.isEmpty() ? "none" : some(new NameList(List.copyOf(names), 0));
    }

    /** Does the same for a list that a daemon may already have shortened. */
    public static String some(NameList list) {
        return new NameList(list.names().stream().sorted().toList(), list.omitted())
                .limit(SHOWN)
                .text();
    }
}
