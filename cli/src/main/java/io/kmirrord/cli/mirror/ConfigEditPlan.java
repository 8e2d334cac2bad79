// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.mirror;

import io.kmirrord.cli.base.facts.MirrorSnapshot;
import io.kmirrord.cli.base.io.CliError;
import io.kmirrord.cli.base.plan.Plan;
import io.kmirrord.cli.base.plan.Stamp;
import io.kmirrord.model.settings.Commands;
import io.kmirrord.model.settings.Plural;
import io.kmirrord.model.settings.Spelling;
import io.kmirrord.model.view.Coordinated;
import io.kmirrord.model.view.Skipped;
import io.kmirrord.model.view.StateView;
import io.kmirrord.statemachine.Desired;
import io.kmirrord.statemachine.RefusalCode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Settings and patterns to change. Immutable. */
public record ConfigEditPlan(
        String mirror, Map<String, String> set, List<String> unset, PatternEdit includes, PatternEdit excludes) {
    public ConfigEditPlan {
        set = Spelling.canonical(set);
        for (var key : unset) {
            if (set.containsKey(key)) {
                throw CliError.CONTRADICTION.with("--set " + key, "--unset " + key);
            }
        }
    }

    /** Returns whether nothing is to be changed. */
    public boolean isEmpty() {
        return set.isEmpty() && unset.isEmpty() && includes.isEmpty() && excludes.isEmpty();
    }

    /**
     * Computes the plan. Started topics are unaffected by the new patterns.
     *
     * @throws io.kmirrord.cli.base.io.CliException UNKNOWN_MIRROR, SETTING_NOT_SET, PATTERN_NOT_SET, BAD_SETTINGS, SOURCE_MISSING, STATE_QUOTA
     */
    public Plan decide(StateView view, Stamp stamp) {
        var present = MirrorSnapshot.definition(view, mirror);
        var config = new TreeMap<>(present.config());
        var steps = new ArrayList<String>();
        for (var key : unset) {
            var before = config.remove(key);
            if (before == null) {
                throw CliError.SETTING_NOT_SET.with(
                        key,
                        mirror,
                        String.join(
                                ", ",
                                present.config().keySet().stream().sorted().toList()));
            }
            steps.add("unset " + key + ": " + before + " -> default");
        }
        new TreeMap<>(set).forEach((key, value) -> {
            var before = config.put(key, value);
            if (!value.equals(before)) {
                steps.add("set " + key + ": " + (before == null ? "default" : before) + " -> " + value);
            }
        });
        var changed = MirrorEdits.with(
                present,
                mirror,
                config,
                includes.of(present.includes(), mirror, steps),
                excludes.of(present.excludes(), mirror, steps),
                stamp.nowMs());
        if (steps.isEmpty()) {
            return Plan.nothing("mirror " + mirror + " already has these settings");
        }
        Plan plan = new Plan(
                steps,
                List.of(
                        stamp.operation(mirror, "config", List.of()),
                        MirrorEdits.revision(view, mirror, changed, stamp)),
                List.of(),
                notes(view, present.started()));
        return DefinitionLimits.checked(view, plan);
    }

    private List<String> notes(StateView view, List<String> started) {
        var notes = new ArrayList<String>();
        if (!includes.add().isEmpty()) {
            notes.add("added topics are not mirrored until they are started: `mirrorctl start " + mirror
                    + Commands.topics(includes.add().texts()) + "`");
        }
        var ended = includes.remove().stream().filter(started::contains).toList();
        if (!ended.isEmpty()) {
            notes.add("started topics are not affected; new source topics no longer start automatically by matching "
                    + String.join(", ", ended));
        }
        if (!excludes.remove().isEmpty() && !started.isEmpty()) {
            notes.add("topics that were never started and are no longer excluded start automatically if they match: "
                    + String.join(", ", started));
        }
        notes.addAll(excludedLive(view));
        return notes;
    }

    /** An exclusion applies only to topics that are not started yet, but the operator who adds one may have meant started topics. */
    private List<String> excludedLive(StateView view) {
        // The coordinator withdraws an excluded topic that it could not create, unless it is paused.
        List<String> uncreated = Stream.ofNullable(
                        view.newestSyncReports(mirror).get(Coordinated.DISCOVERY))
                .flatMap(report -> report.skipped().stream())
                .filter(item -> RefusalCode.NOT_CREATED.is(item.reason()))
                .map(Skipped::name)
                .toList();
        var live = view.topics(mirror).entrySet().stream()
                .filter(topic -> topic.getValue().state() == Desired.PAUSED || !uncreated.contains(topic.getKey()))
                .filter(topic -> topic.getValue().desired().state() != Desired.STOPPED)
                .map(Map.Entry::getKey)
                .filter(excludes.add()::matches)
                .sorted()
                .toList();
        return live.isEmpty()
                ? List.of()
                : List.of(Plural.of(live.size(), "started topic is", "started topics are")
                        + " now excluded but still mirrored, including " + live.get(0)
                        + "; to end mirroring: `mirrorctl stop " + mirror
                        + Commands.topics(excludes.add().texts()) + " --accept " + SetSelection.TORN + "`");
    }
}
