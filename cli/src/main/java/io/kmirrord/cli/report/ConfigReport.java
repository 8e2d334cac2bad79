// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.report;

import io.kmirrord.cli.facts.MirrorSnapshot;
import io.kmirrord.cli.io.TextTable;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Output of {@code config}. Immutable.
 *
 * @param started patterns of {@code includes} that were started: only topics that these match start by themselves
 */
public record ConfigReport(
        String mirror,
        int revision,
        Map<String, String> config,
        List<String> includes,
        List<String> excludes,
        List<String> started,
        @Nullable String sourceClusterId)
        implements Report {

    public static ConfigReport of(MirrorSnapshot facts) {
        var definition = facts.definition();
        return new ConfigReport(
                facts.mirror(),
                facts.revision(),
                new TreeMap<>(definition.config()),
                definition.includes(),
                definition.excludes(),
                definition.started(),
                definition.sourceClusterId());
    }

    @Override
    public String print() {
        var table = new TextTable("SETTING", "VALUE");
        config.forEach(table::row);
        var waiting =
                includes.stream().filter(pattern -> !started.contains(pattern)).toList();
        return table + System.lineSeparator() + "patterns: " + text(includes)
                + (waiting.isEmpty() ? "" : System.lineSeparator() + "not started: " + text(waiting))
                + (excludes.isEmpty() ? "" : System.lineSeparator() + "excluded: " + text(excludes));
    }

    private static String text(List<String> patterns) {
        return patterns.isEmpty() ? "none" : String.join(", ", patterns);
    }
}
