// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.replay;

import io.kmirrord.cli.facts.MirrorSnapshot;
import io.kmirrord.cli.facts.Salvages;
import io.kmirrord.statemachine.Cuts;
import io.kmirrord.statemachine.Desired;
import io.kmirrord.statemachine.Recorded;
import io.kmirrord.statemachine.SalvageReason;
import io.kmirrord.statemachine.StateName;
import io.kmirrord.statemachine.view.StateView;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Partitions whose salvages a replay cannot see. Immutable.
 *
 * @param pending they have not finished their truncation
 * @param unlisted their state names a salvage that was never replayed and is damaged or pruned, or that its daemon has not listed yet
 */
record MissingSalvages(Set<String> pending, Set<String> unlisted) {
    static MissingSalvages of(StateView view, String mirror, Predicate<String> wanted, ReplayHistory history) {
        MissingSalvages missing = new MissingSalvages(new TreeSet<>(), new TreeSet<>());
        if (view.mirror(mirror).isEmpty()) {
            return missing;
        }
        Set<String> listed = Salvages.of(view, mirror).values().stream()
                .map(one -> one.topic() + "-" + one.partition() + "/" + one.generation())
                .collect(Collectors.toCollection(HashSet::new));
        history.replayed().forEach(id -> listed.add(id.replaceFirst("(/[0-9]+)-.*", "$1")));
        MirrorSnapshot facts = MirrorSnapshot.of(view, mirror);
        facts.topics().values().stream()
                .filter(topic ->
                        wanted.test(topic.topic()) && !history.drillEnds().contains(topic.generation()))
                .forEach(topic -> {
                    Map<Integer, Recorded> states = facts.statesOf(topic.topicId());
                    Set<Integer> partitions = new HashSet<>(states.keySet());
                    partitions.addAll(topic.desired().seenEnds().keySet());
                    for (int partition : partitions) {
                        Recorded state = states.get(partition);
                        String name = topic.topic() + "-" + partition;
                        if (state == null
                                || state.id().generation() < topic.generation()
                                || state.resume() == StateName.PREPARING) {
                            if (topic.state() != Desired.STOPPED) {
                                missing.pending.add(name);
                            }
                        } else if (hasSalvageOfStart(state.memory().cuts())
                                && !listed.contains(name + "/" + topic.generation())) {
                            missing.unlisted.add(name);
                        }
                    }
                });
        return missing;
    }

    private static boolean hasSalvageOfStart(Cuts cuts) {
        return cuts.newest().stream()
                .anyMatch(cut -> cut.records() > 0
                        && (cut.reason() == SalvageReason.PREPARING || cut.reason() == SalvageReason.FULL_COPY));
    }

    boolean isEmpty() {
        return pending.isEmpty() && unlisted.isEmpty();
    }
}
