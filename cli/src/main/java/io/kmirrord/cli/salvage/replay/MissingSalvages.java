// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.salvage.replay;

import io.kmirrord.cli.base.facts.MirrorSnapshot;
import io.kmirrord.cli.base.facts.Salvages;
import io.kmirrord.model.view.RecordValue;
import io.kmirrord.model.view.StateView;
import io.kmirrord.statemachine.Cuts;
import io.kmirrord.statemachine.Desired;
import io.kmirrord.statemachine.Recorded;
import io.kmirrord.statemachine.SalvageReason;
import io.kmirrord.statemachine.StateName;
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
    /** @param ofStarts false to examine only the rewinds */
    static MissingSalvages of(
            StateView view, String mirror, Predicate<String> wanted, boolean ofStarts, ReplayHistory history) {
        MissingSalvages missing = new MissingSalvages(new TreeSet<>(), new TreeSet<>());
        if (view.mirror(mirror).isEmpty()) {
            return missing;
        }
        Map<String, RecordValue.Salvage> salvages = Salvages.of(view, mirror);
        Set<String> ids = new HashSet<>(salvages.keySet());
        ids.addAll(history.replays().keySet());
        Set<String> listed = salvages.values().stream()
                .filter(ReplayHistory::isOfStart)
                .map(one -> one.topic() + "-" + one.partition() + "/" + one.generation())
                .collect(Collectors.toCollection(HashSet::new));
        history.replays().keySet().forEach(id -> listed.add(id.replaceFirst("(/[0-9]+)-.*", "$1")));
        MirrorSnapshot facts = MirrorSnapshot.of(view, mirror);
        facts.topics().values().stream()
                .filter(topic -> wanted.test(topic.topic()))
                .forEach(topic -> {
                    boolean ofStart = ofStarts && !history.drillEnds().contains(topic.generation());
                    Map<Integer, Recorded> states = facts.statesOf(topic.topicId());
                    Set<Integer> partitions = new HashSet<>(states.keySet());
                    partitions.addAll(topic.desired().seenEnds().keySet());
                    for (int partition : partitions) {
                        Recorded state = states.get(partition);
                        String name = topic.topic() + "-" + partition;
                        if (state == null
                                || state.id().generation() < topic.generation()
                                || state.resume() == StateName.PREPARING) {
                            if (ofStart && topic.state() != Desired.STOPPED) {
                                missing.pending.add(name);
                            }
                        } else if ((ofStart
                                        && hasSalvageOfStart(state.memory().cuts())
                                        && !listed.contains(name + "/" + topic.generation()))
                                || (!view.isDrilled(topic)
                                        && lacksRewind(name, state.memory().cuts(), ids))) {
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

    /** Another attempt of the same step adds a number to the id. */
    private static boolean lacksRewind(String partition, Cuts cuts, Set<String> ids) {
        Cuts.Cut rewind = cuts.rewind();
        if (rewind == null || rewind.records() == 0) {
            return false;
        }
        String id = partition + "/" + rewind.id().generation() + "-"
                + rewind.id().leaderEpoch() + "-" + rewind.id().step();
        return !ids.contains(id) && ids.stream().noneMatch(other -> other.startsWith(id + "-"));
    }

    boolean isEmpty() {
        return pending.isEmpty() && unlisted.isEmpty();
    }
}
