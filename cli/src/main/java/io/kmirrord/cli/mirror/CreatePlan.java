// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.mirror;

import io.kmirrord.cli.base.io.CliError;
import io.kmirrord.cli.base.plan.Plan;
import io.kmirrord.cli.base.plan.Stamp;
import io.kmirrord.cli.check.CheckPlan;
import io.kmirrord.model.settings.Names;
import io.kmirrord.model.settings.SourceSettings;
import io.kmirrord.model.settings.TopicNames;
import io.kmirrord.model.view.Editions;
import io.kmirrord.model.view.RecordValue;
import io.kmirrord.model.view.StateRecord;
import io.kmirrord.model.view.StateView;
import io.kmirrord.statetopic.TopicPatterns;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * A mirror to create. Immutable.
 *
 * @param config settings as given
 * @param edition selects the defaults; see {@link Editions}
 */
public record CreatePlan(
        String mirror, Map<String, String> config, TopicPatterns includes, TopicPatterns excludes, int edition) {

    /**
     * Runs the checks that need no cluster.
     *
     * @throws io.kmirrord.cli.base.io.CliException BAD_NAME, SOURCE_MISSING, BAD_SETTINGS
     */
    public CreatePlan {
        try {
            Names.mirror(mirror);
        } catch (IllegalArgumentException e) {
            throw CliError.BAD_NAME.with(e.getMessage());
        }
        config = Map.copyOf(MirrorEdits.checked(mirror, config));
        PrefixedPatterns.require(TopicNames.of(config), includes.texts(), excludes.texts());
    }

    /** Plans a mirror with the current defaults. */
    public CreatePlan(String mirror, Map<String, String> config, TopicPatterns includes, TopicPatterns excludes) {
        this(mirror, config, includes, excludes, Editions.CURRENT);
    }

    /** Returns the mirror as the daemons are to check it. */
    public CheckPlan check() {
        return new CheckPlan(mirror, config, includes.texts(), excludes.texts());
    }

    /** As {@link #decide} for an operator's own definition, which must be within the {@link DefinitionLimits}. */
    public Plan decideWithinLimits(StateView view, Stamp stamp) {
        return DefinitionLimits.checked(view, decide(view, stamp));
    }

    /**
     * Computes the plan.
     *
     * @throws io.kmirrord.cli.base.io.CliException MIRROR_EXISTS
     */
    public Plan decide(StateView view, Stamp stamp) {
        view.mirror(mirror).ifPresent(present -> {
            throw CliError.MIRROR_EXISTS.with(mirror, SourceSettings.name(present.config()));
        });
        // Higher than any generation that a deleted mirror of the same name left behind, in case this host's clock is
        // behind.
        var since = Math.max(stamp.nowMs(), view.highestGeneration(mirror) + 1);
        RecordValue.Mirror definition = new RecordValue.Mirror(
                config, includes.texts(), excludes.texts(), List.of(), null, since, false, stamp.nowMs(), edition);
        List<StateRecord> records = List.of(
                stamp.operation(mirror, "create", includes.texts()),
                MirrorEdits.revision(view, mirror, definition, stamp));
        return new Plan(
                List.of("create mirror " + mirror + " of " + SourceSettings.name(config)),
                records,
                List.of(),
                List.of("replication has not started; to start it, run `mirrorctl start " + mirror
                        + (includes.isEmpty() ? " --topics PATTERN,...`" : "`")));
    }

    /** Returns the settings with a source, which is a profile or addresses. Throws CONTRADICTION if they name another. */
    public static Map<String, String> withSource(Map<String, String> settings, Optional<String> source) {
        Map<String, String> values = new TreeMap<>(settings);
        source.ifPresent(named -> {
            var key = SourceSettings.keyOf(named);
            if (values.containsKey(key) && !named.equals(values.get(key))) {
                throw CliError.CONTRADICTION.with("--source " + named, key + "=" + values.get(key));
            }
            values.put(key, named);
        });
        return values;
    }
}
