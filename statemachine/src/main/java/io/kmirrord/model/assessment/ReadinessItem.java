// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.model.assessment;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;

/**
 * The result of one precaution. Immutable. Component names are those of the JSON in an outcome.
 *
 * @param topics the affected topics, by their names on the destination
 * @param others the affected groups, principals or brokers, or the missing permission
 * @param steps to carry out before the settings are applied
 * @param settings the mirror settings that resolve the item; none if the operator must choose
 * @param intended the differences that the mirror's settings declare, and that do not count against the item
 * @param notChecked the keys that could not be compared, and that do not count against the item
 */
public record ReadinessItem(
        Risk risk,
        Affected topics,
        Affected others,
        List<Step> steps,
        Map<String, String> settings,
        Affected intended,
        Affected notChecked) {
    private static final int MOST_STEPS = 50;

    /** Sorted names. {@code count} includes those that were left out to keep an outcome small. */
    public record Affected(List<String> names, int count) {
        private static final Affected NONE = new Affected(List.of(), 0);
        private static final int MOST_CHARACTERS = 25_000;

        public Affected {
            names = List.copyOf(names);
        }

        static Affected of(Collection<String> all) {
            Set<String> sorted = new TreeSet<>(all);
            List<String> names = new ArrayList<>();
            long characters = 0;
            for (String name : sorted) {
                characters += name.length();
                if (characters <= MOST_CHARACTERS) {
                    names.add(name);
                }
            }
            return new Affected(names, sorted.size());
        }
    }

    /** The target of a step. */
    public enum Place {
        SOURCE,
        DESTINATION,
        /** The source profile on every daemon's host. */
        PROFILE,
        /** No single place: the step is a sentence. */
        ADVICE
    }

    /** A shell command without its connection options, a line of the source profile, or advice. */
    public record Step(Place place, String text) {
        public Step {
            Objects.requireNonNull(place);
            Objects.requireNonNull(text);
        }
    }

    public ReadinessItem {
        Objects.requireNonNull(risk);
        Objects.requireNonNull(topics);
        Objects.requireNonNull(others);
        steps = List.copyOf(steps);
        settings = Map.copyOf(settings);
        // A stored report can lack both.
        intended = Objects.requireNonNullElse(intended, Affected.NONE);
        notChecked = Objects.requireNonNullElse(notChecked, Affected.NONE);
    }

    /** Returns a result about the whole mirror. */
    public static ReadinessItem of(Risk risk) {
        return of(risk, List.of(), List.of());
    }

    public static ReadinessItem of(Risk risk, Collection<String> topics, Collection<String> others) {
        return new ReadinessItem(
                risk, Affected.of(topics), Affected.of(others), List.of(), Map.of(), Affected.NONE, Affected.NONE);
    }

    /** Returns the risk if it affects anything, and otherwise a ready item. */
    public static ReadinessItem ifAny(Risk risk, Collection<String> topics, Collection<String> others) {
        return of(topics.isEmpty() && others.isEmpty() ? Risk.NONE : risk, topics, others);
    }

    /** Returns this with a remedy. If there are many steps, a later check shows the remaining ones. */
    public ReadinessItem resolvedBy(List<Step> first, Map<String, String> changes) {
        return new ReadinessItem(
                risk, topics, others, first.stream().limit(MOST_STEPS).toList(), changes, intended, notChecked);
    }

    public ReadinessItem withIntended(Collection<String> differences) {
        return new ReadinessItem(risk, topics, others, steps, settings, Affected.of(differences), notChecked);
    }

    public ReadinessItem withNotChecked(Collection<String> keys) {
        return new ReadinessItem(risk, topics, others, steps, settings, intended, Affected.of(keys));
    }
}
