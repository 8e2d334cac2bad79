// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.mirror;

import io.kmirrord.cli.base.facts.MirrorSnapshot;
import io.kmirrord.cli.base.io.TextTable;
import io.kmirrord.cli.base.report.Report;
import io.kmirrord.cli.base.report.Verbatim;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Output of {@code config}. Immutable.
 *
 * @param started patterns of {@code includes} that were started: only topics that these match start automatically
 * @param effective every setting, including those that {@code config} lacks
 * @param matchesToolTopics whether patterns match the topics of cluster-local tools, as they did before 0.4.0
 */
public record ConfigReport(
        String mirror,
        int revision,
        Map<String, String> config,
        List<String> includes,
        List<String> excludes,
        List<String> started,
        @Nullable String sourceClusterId,
        List<EffectiveSetting> effective,
        boolean matchesToolTopics)
        implements Report, Verbatim {

    public static ConfigReport of(MirrorSnapshot facts) {
        var definition = facts.definition();
        return new ConfigReport(
                facts.mirror(),
                facts.revision(),
                new TreeMap<>(definition.config()),
                definition.includes(),
                definition.excludes(),
                definition.started(),
                definition.sourceClusterId(),
                EffectiveSetting.of(definition),
                definition.edition() == 0);
    }

    @Override
    public String print() {
        var table = new TextTable("SETTING", "VALUE");
        config.forEach(table::row);
        List<String> older = effective.stream()
                .filter(setting -> setting.origin() == EffectiveSetting.Origin.OLDER_DEFAULT)
                .map(setting -> setting.key() + "=" + setting.value())
                .toList();
        return withPatterns(table)
                + (older.isEmpty() ? "" : System.lineSeparator() + "defaults of an earlier release: " + text(older));
    }

    @Override
    public String print(boolean all) {
        if (!all) {
            return print();
        }
        TextTable table = new TextTable("SETTING", "VALUE", "ORIGIN");
        effective.forEach(setting -> table.row(
                setting.key(),
                setting.value().isEmpty() ? "-" : setting.value(),
                setting.origin().name()));
        return withPatterns(table)
                + (matchesToolTopics
                        ? System.lineSeparator()
                                + "the patterns also match the topics of cluster-local tools, as before 0.4.0"
                        : "");
    }

    private String withPatterns(TextTable table) {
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
