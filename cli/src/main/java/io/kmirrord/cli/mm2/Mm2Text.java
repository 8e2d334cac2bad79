// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.mm2;

import io.kmirrord.cli.base.io.CliError;
import io.kmirrord.cli.base.io.CliException;
import io.kmirrord.model.settings.Printable;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * The text of a MirrorMaker 2 file, for errors that name a line. They never quote a value, which could contain a secret. Immutable.
 *
 * @param file its name
 * @param labels as in {@link Mm2Input}
 */
record Mm2Text(String file, String text, Map<String, String> labels) {
    /** Within a name or a path, an invisible character can be intended. */
    private static final Pattern INVISIBLE = Pattern.compile("(^|,) *+[\\p{Z}\\p{Cf}]|[\\p{Z}\\p{Cf}&&[^ ]] *+(,|$)");

    private static final Pattern QUOTED = Pattern.compile("(^|,) *+[\"'\\p{Pi}\\x{201E}]");

    /**
     * Rejects a value with quotes or invisible characters, which MirrorMaker 2 would take literally too.
     *
     * @throws CliException BAD_FILE
     */
    void requirePlain(String key, String value) {
        if (INVISIBLE.matcher(value).find()) {
            throw error(key, "has an invisible character, such as a no-break space", "type the value again");
        }
        if (QUOTED.matcher(value).find()) {
            throw error(key, "has a value in quotes, which would become part of the value", "remove the quotes");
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
        List<String> lines = text.lines().toList();
        for (int at = lines.size() - 1; at >= 0; at--) {
            if (assignment.matcher(lines.get(at)).lookingAt()) {
                return "line " + (at + 1) + " (" + Printable.line(label) + ")";
            }
        }
        return Printable.line(label);
    }
}
