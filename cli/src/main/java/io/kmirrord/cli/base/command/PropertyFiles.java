// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.base.command;

import io.kmirrord.bridge.files.OperatorFiles;
import io.kmirrord.cli.base.io.CliError;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Reads settings from files and arguments. Stateless. */
public final class PropertyFiles {
    private PropertyFiles() {}

    /**
     * Reads a file of properties.
     *
     * @throws io.kmirrord.cli.base.io.CliException BAD_FILE, FILE_DENIED
     */
    static Map<String, String> read(Path file) {
        return TextFiles.read(file, () -> OperatorFiles.properties(file));
    }

    /**
     * Splits assignments; the last one for a key wins.
     *
     * @throws io.kmirrord.cli.base.io.CliException BAD_ASSIGNMENT
     */
    public static Map<String, String> assignments(List<String> texts) {
        var values = new LinkedHashMap<String, String>();
        for (var text : texts) {
            var at = text.indexOf('=');
            if (at < 1) {
                throw CliError.BAD_ASSIGNMENT.with(text);
            }
            values.put(text.substring(0, at).trim(), text.substring(at + 1).trim());
        }
        return values;
    }
}
