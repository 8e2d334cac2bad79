// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.mirror;

import io.kmirrord.cli.base.io.CliError;
import io.kmirrord.cli.base.plan.Stamp;
import io.kmirrord.model.settings.SourceSettings;
import io.kmirrord.model.settings.Spelling;
import io.kmirrord.model.settings.TopicNames;
import io.kmirrord.model.view.RecordKey;
import io.kmirrord.model.view.RecordValue;
import io.kmirrord.model.view.StateRecord;
import io.kmirrord.model.view.StateView;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Revisions of a mirror's definition. Pure. */
public final class MirrorEdits {
    private MirrorEdits() {}

    public static StateRecord revision(StateView view, String mirror, RecordValue.Mirror definition, Stamp stamp) {
        return new StateRecord(
                new RecordKey.Mirror(mirror, view.revision(mirror) + 1, stamp.operationId()), definition);
    }

    /** Returns a definition in which no topic starts automatically. */
    static RecordValue.Mirror unstarted(RecordValue.Mirror present, long nowMs) {
        return new RecordValue.Mirror(
                present.config(),
                present.includes(),
                present.excludes(),
                List.of(),
                present.sourceClusterId(),
                present.sinceGeneration(),
                present.deleted(),
                nowMs,
                present.edition());
    }

    /** Returns a definition with other settings, which are validated, and other patterns, which must be valid. */
    static RecordValue.Mirror with(
            RecordValue.Mirror present,
            String mirror,
            Map<String, String> config,
            List<String> includes,
            List<String> excludes,
            long nowMs) {
        TopicNames names = TopicNames.of(present.config());
        if (!names.equals(TopicNames.of(config))) {
            throw CliError.BAD_SETTINGS.withRemedy(
                    "keep the prefix, or create another mirror",
                    mirror,
                    " it has " + names.text() + ", which cannot be changed to "
                            + TopicNames.of(config).text() + ", because topics cannot be renamed");
        }
        PrefixedPatterns.require(names, includes, excludes);
        return new RecordValue.Mirror(
                checked(mirror, config, present.config()),
                includes,
                excludes,
                present.started().stream().filter(includes::contains).toList(),
                present.sourceClusterId(),
                present.sinceGeneration(),
                present.deleted(),
                nowMs,
                present.edition());
    }

    /**
     * Validates the settings and returns them.
     *
     * @throws io.kmirrord.cli.base.io.CliException SOURCE_MISSING; BAD_SETTINGS with every problem
     */
    static Map<String, String> checked(String mirror, Map<String, String> config) {
        return checked(mirror, Spelling.canonical(config), Map.of());
    }

    private static Map<String, String> checked(String mirror, Map<String, String> config, Map<String, String> stored) {
        if (config.getOrDefault(SourceSettings.PROFILE, "").isBlank()
                && config.getOrDefault(SourceSettings.BOOTSTRAP, "").isBlank()) {
            throw CliError.SOURCE_MISSING.with(mirror);
        }
        var problems = SettingsCheck.problems(config, stored);
        if (!problems.isEmpty()) {
            var lines = new StringBuilder();
            problems.forEach(
                    problem -> lines.append(System.lineSeparator()).append("  ").append(problem.text()));
            throw CliError.BAD_SETTINGS.with(mirror, lines);
        }
        return new TreeMap<>(config);
    }
}
