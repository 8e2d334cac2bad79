// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.start;

import io.kmirrord.cli.base.facts.MirrorSnapshot;
import io.kmirrord.cli.base.plan.Patterns;
import io.kmirrord.cli.base.plan.Plan;
import io.kmirrord.cli.base.plan.Stamp;
import io.kmirrord.cli.mirror.MirrorEdits;
import io.kmirrord.model.view.RecordValue;
import io.kmirrord.model.view.StateView;
import io.kmirrord.statetopic.TopicPatterns;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Restores a mirror's patterns after a command has restarted its topics by name. A start adds those names to the definition,
 * and replaces the started patterns of a stopped mirror. Immutable.
 *
 * @param redundant names that the start added although the mirror's patterns match them
 * @param followed patterns and names whose new topics are to start automatically
 */
public record RestorePlan(String mirror, List<String> redundant, List<String> followed) {
    /** Returns the requested names that a mirror selects already, without listing them. */
    public static List<String> redundant(RecordValue.Mirror before, TopicPatterns requested) {
        TopicPatterns own = Patterns.parse(before.includes());
        Set<String> listed = Set.copyOf(before.includes());
        return requested.literals().stream()
                .filter(topic -> own.matches(topic) && !listed.contains(topic))
                .toList();
    }

    /** Returns a revision of the definition; no record if it needs none. */
    public Plan decide(StateView view, Stamp stamp) {
        RecordValue.Mirror present = MirrorSnapshot.definition(view, mirror);
        List<String> includes = restored(present.includes());
        Set<String> wanted = new HashSet<>(restored(present.started()));
        List<String> started = includes.stream().filter(wanted::contains).toList();
        if (includes.equals(present.includes()) && started.equals(present.started())) {
            return new Plan(List.of(), List.of(), List.of(), List.of());
        }
        RecordValue.Mirror restored = new RecordValue.Mirror(
                present.config(),
                includes,
                present.excludes(),
                started,
                present.sourceClusterId(),
                present.sinceGeneration(),
                false,
                stamp.nowMs(),
                present.edition());
        return new Plan(List.of(), List.of(MirrorEdits.revision(view, mirror, restored, stamp)), List.of(), List.of());
    }

    private List<String> restored(List<String> texts) {
        Set<String> added = Set.copyOf(redundant);
        return Stream.concat(texts.stream().filter(text -> !added.contains(text)), followed.stream())
                .distinct()
                .toList();
    }
}
