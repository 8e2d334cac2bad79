// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.replay;

import io.kmirrord.cli.facts.MirrorSnapshot;
import io.kmirrord.cli.facts.Salvages;
import io.kmirrord.statemachine.Desired;
import io.kmirrord.statemachine.Recorded;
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
 * @param unlisted their state names a salvage that was pruned, or that its daemon has not listed yet
 */
record MissingSalvages(Set<String> pending, Set<String> unlisted) {
    static MissingSalvages of(StateView view, String mirror, Predicate<String> wanted) {
        MissingSalvages missing = new MissingSalvages(new TreeSet<>(), new TreeSet<>());
        if (view.mirror(mirror).isEmpty()) {
            return missing;
        }
        Set<String> listed = Salvages.of(view, mirror).values().stream()
                .map(one -> one.topic() + "-" + one.partition() + "/" + one.generation())
                .collect(Collectors.toSet());
        MirrorSnapshot facts = MirrorSnapshot.of(view, mirror);
        facts.topics().values().stream()
                .filter(topic -> wanted.test(topic.topic()) && topic.state() != Desired.STOPPED)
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
                            missing.pending.add(name);
                        } else if (state.memory().cuts().records() > 0
                                && !listed.contains(name + "/" + topic.generation())) {
                            missing.unlisted.add(name);
                        }
                    }
                });
        return missing;
    }

    boolean isEmpty() {
        return pending.isEmpty() && unlisted.isEmpty();
    }
}
