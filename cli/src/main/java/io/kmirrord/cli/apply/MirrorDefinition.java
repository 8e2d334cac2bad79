// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.apply;

import io.kmirrord.cli.base.facts.MirrorSnapshot;
import io.kmirrord.model.settings.SourceSettings;
import io.kmirrord.model.settings.Spelling;
import io.kmirrord.model.view.RecordValue;
import io.kmirrord.model.view.RpoPolicy;
import io.kmirrord.model.view.StateView;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * A mirror as a file defines it. A null component leaves the existing value unchanged. Immutable.
 *
 * @param source name of a profile, or addresses, as {@code create --source} takes it
 * @param topics names and patterns
 * @param exclude names and patterns, which take precedence
 * @param settings all that are set, except those that name the source
 */
public record MirrorDefinition(
        String mirror,
        String source,
        @Nullable List<String> topics,
        @Nullable List<String> exclude,
        @Nullable Map<String, String> settings,
        @Nullable RpoPolicy rpo) {
    /** Creates a definition that leaves the RPO policy as it is. */
    public MirrorDefinition(
            String mirror,
            String source,
            @Nullable List<String> topics,
            @Nullable List<String> exclude,
            @Nullable Map<String, String> settings) {
        this(mirror, source, topics, exclude, settings, null);
    }

    /** Returns the definition of an existing mirror, on the view's thread. */
    public static MirrorDefinition of(StateView view, String mirror) {
        RecordValue.Mirror present = MirrorSnapshot.definition(view, mirror);
        RpoPolicy rpo = RpoPolicy.of(view, mirror);
        var source = SourceSettings.name(present.config());
        var settings = new TreeMap<>(present.config());
        settings.remove(SourceSettings.keyOf(source), source);
        return new MirrorDefinition(
                mirror,
                source,
                present.includes(),
                present.excludes(),
                settings,
                rpo.rules().isEmpty() ? null : rpo);
    }

    /**
     * Returns the settings of the mirror, including its source.
     *
     * @param present the mirror's current settings
     */
    Map<String, String> config(Map<String, String> present) {
        var config = new TreeMap<>(settings == null ? present : settings);
        if (settings == null) {
            config.remove(SourceSettings.PROFILE);
            config.remove(SourceSettings.BOOTSTRAP);
        }
        config.put(SourceSettings.keyOf(source), source);
        return Spelling.canonical(config);
    }
}
