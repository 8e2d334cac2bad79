// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.mm2;

import io.kmirrord.cli.io.CliError;
import io.kmirrord.cli.io.CliException;
import io.kmirrord.statemachine.settings.Printable;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The text of a MirrorMaker 2 file, for errors that name a line. They never quote a value, which could contain a secret. Immutable.
 *
 * @param file its name
 * @param labels as in {@link Mm2Input}
 */
record Mm2Text(String file, String text, Map<String, String> labels) {
    private static final String INVISIBLE = "[\\p{Z}\\p{Cf}&&[^ ]]";
    private static final Pattern ANY_INVISIBLE = Pattern.compile(INVISIBLE);

    /** Within a name or a path, such a character can be intended. */
    private static final Pattern AROUND_ITEM = Pattern.compile("(^|,) *+" + INVISIBLE + "|" + INVISIBLE + " *+(,|$)");

    private static final Pattern QUOTED = Pattern.compile("(^|,) *+[\"'\\p{Pi}\\x{201E}]");

    /** A line on which the flows depend. */
    private static final Pattern OF_FLOWS = Pattern.compile("^[^#!=]*(clusters|enabled|connector\\.class)");

    /**
     * Rejects a value with quotes or invisible characters, which MirrorMaker 2 would take literally too.
     *
     * @throws CliException BAD_FILE
     */
    void requirePlain(String key, String value) {
        Matcher invisible = AROUND_ITEM.matcher(value);
        if (invisible.find()) {
            rejectInvisible(place(key), invisible.group());
        }
        if (QUOTED.matcher(value).find()) {
            throw error(key, "has a value in quotes, which would become part of the value", "remove the quotes");
        }
    }

    /**
     * Looks for an invisible character that kept the flows from being found, such as one in place of the separator.
     *
     * @throws CliException BAD_FILE
     */
    void requireVisibleFlows() {
        List<String> lines = text.lines().toList();
        for (int at = 0; at < lines.size(); at++) {
            if (OF_FLOWS.matcher(lines.get(at)).find()) {
                rejectInvisible("line " + (at + 1), lines.get(at));
            }
        }
    }

    private void rejectInvisible(String place, String part) {
        Matcher found = ANY_INVISIBLE.matcher(part);
        if (found.find()) {
            int character = found.group().codePointAt(0);
            throw CliError.BAD_FILE.withRemedy(
                    "replace every such character in the file with an ordinary space",
                    file,
                    String.format(
                            Locale.ROOT,
                            "%s contains the invisible character U+%04X (%s)",
                            place,
                            character,
                            Character.getName(character)));
        }
    }

    /** Returns the error about a property; {@code problem} is a verb phrase. */
    CliException error(String key, String problem, String remedy) {
        return CliError.BAD_FILE.withRemedy(remedy, file, place(key) + " " + problem);
    }

    /** Names the last line that assigns a key, because its value wins. JSON and YAML have only the label. */
    private String place(String key) {
        String label = labels.getOrDefault(key, key);
        Pattern assignment = Pattern.compile("\\s*+" + Pattern.quote(label) + "[\\s=:]");
        List<String> lines = ANY_INVISIBLE.matcher(text).replaceAll(" ").lines().toList();
        for (int at = lines.size() - 1; at >= 0; at--) {
            if (assignment.matcher(lines.get(at)).lookingAt()) {
                return "line " + (at + 1) + " (" + Printable.line(label) + ")";
            }
        }
        return Printable.line(label);
    }
}
