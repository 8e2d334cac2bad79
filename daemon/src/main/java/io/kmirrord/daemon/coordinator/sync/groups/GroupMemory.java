// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.sync.groups;

import io.kmirrord.daemon.coordinator.sync.groups.GroupPlan.Pair;
import io.kmirrord.statemachine.StateName;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/**
 * A coordinator's observations of each topic's current generation since the coordinator started. They distinguish an offset that was
 * rewound on the source from one that is ahead on the destination. Thread-safe; rounds use it sequentially.
 */
final class GroupMemory {
    private final Map<String, Long> generations = new ConcurrentHashMap<>();
    private final Map<Pair, Long> taken = new ConcurrentHashMap<>();
    /** Partitions for which all of the source's offsets were seen, except those of {@link #open}. */
    private final Set<TopicPartition> seen = ConcurrentHashMap.newKeySet();
    /** Groups with an offset that could not be read or committed. */
    private final Set<String> open = ConcurrentHashMap.newKeySet();

    /** Groups that were synced. */
    Set<String> groups() {
        return taken.keySet().stream().map(Pair::group).collect(Collectors.toSet());
    }

    /** Forgets topics that were deleted or are now in another generation. To be called before {@link #last}. */
    void enter(GroupFacts facts) {
        if (generations.keySet().retainAll(facts.generations().keySet())) {
            taken.keySet()
                    .removeIf(pair -> !generations.containsKey(pair.partition().topic()));
            seen.removeIf(partition -> !generations.containsKey(partition.topic()));
        }
        facts.generations().forEach((topic, generation) -> {
            Long before = generations.put(topic, generation);
            if (before != null && !before.equals(generation)) {
                taken.keySet().removeIf(pair -> pair.partition().topic().equals(topic));
                seen.removeIf(partition -> partition.topic().equals(topic));
            }
        });
    }

    /**
     * Returns the previous source offset of a group. The group may be rewound if the source's offset is now below it, and always if it is
     * -1.
     *
     * <p>It is -1 when the group is first seen in a life of the log. Later it is -1 if this holder cannot determine whether the source was
     * rewound before it took over, unless the group is recorded to have its own offsets on the destination: reading records again is the
     * lesser evil, but not for a group that is in use on the destination.
     */
    long last(GroupFacts facts, Pair pair, CommittedOffset theirs, @Nullable CommittedOffset ours) {
        if (!facts.begun(pair.partition())) {
            return -1;
        }
        Long last = taken.get(pair);
        if (last != null) {
            return last;
        }
        if (facts.ownPlace(pair.group(), pair.partition().topic())) {
            return theirs.offset();
        }
        if (open.contains(pair.group())) {
            return -1;
        }
        // A source offset that is not behind was not rewound, and neither was one that the source now has for the first
        // time.
        boolean known = ours == null || theirs.offset() >= ours.offset() || seen.contains(pair.partition());
        return known ? theirs.offset() : -1;
    }

    /** Every round requests the remembered groups from the source, including those that have expired on both clusters. */
    private void forgetDeletedGroups(GroupRound round) {
        if (round.source().isComplete() && round.local().isComplete()) {
            Predicate<String> deleted = group -> !round.source().groups().containsKey(group)
                    && !round.local().groups().containsKey(group)
                    && !round.committed().failed().containsKey(group);
            taken.keySet().removeIf(pair -> deleted.test(pair.group()));
            open.removeIf(deleted);
        }
    }

    /** Remembers a round whose commits are done. */
    void remember(GroupRound round, GroupPlan plan, Map<String, CommitRefusal> refused) {
        forgetDeletedGroups(round);
        plan.outcomes().forEach((pair, outcome) -> {
            if (outcome.taken() && !refused.containsKey(pair.group())) {
                taken.put(pair, outcome.theirs());
            }
        });
        plan.removals().forEach((group, partitions) -> {
            if (!refused.containsKey(group)) {
                partitions.forEach(partition -> taken.remove(new Pair(group, partition)));
            }
        });
        open.removeAll(round.present().offsets().keySet());
        open.addAll(round.committed().failed().keySet());
        open.addAll(round.present().failed().keySet());
        refused.forEach((group, why) -> {
            if (!why.hasMembers()) {
                open.add(group);
            }
        });
        if (round.source().problems().isEmpty()) {
            round.facts().states().forEach((partition, state) -> {
                if (state == StateName.MIRRORING && !plan.undecided().contains(partition)) {
                    seen.add(partition);
                }
            });
        }
    }
}
