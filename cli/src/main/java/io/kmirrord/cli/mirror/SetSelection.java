// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.mirror;

import io.kmirrord.cli.base.facts.MirrorSnapshot;
import io.kmirrord.cli.base.plan.DesiredStateVerb;
import io.kmirrord.model.view.RecordKey;
import io.kmirrord.model.view.Releases;
import io.kmirrord.model.view.StateView;
import io.kmirrord.model.view.StateView.DesiredTopic;
import io.kmirrord.model.view.TransactionUse;
import io.kmirrord.statemachine.Desired;
import io.kmirrord.statemachine.Recorded;
import io.kmirrord.statemachine.StateName;
import io.kmirrord.statemachine.Touch;
import io.kmirrord.statemachine.decision.Failure;
import io.kmirrord.statemachine.decision.FailureCode;
import io.kmirrord.statetopic.Consistency;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;

/**
 * The topics of a stop or failover that the coordinator rewinds to a recovery point. All others open at once. Immutable.
 *
 * @param rewound the selected topics that belong to a set and are running, or whose rewind is unfinished
 * @param required those that stay read-only without a recovery point; the others have only a derived order
 * @param unfinished those whose rewind has started
 * @param asTheyAre the selected running topics that belong to a set, but are never rewound
 * @param unlisted the replicated partitions of the selected running topics of which no transaction is known
 * @param unknown the required topics for which neither a leader nor the state topic rules out transactions
 * @param recorded whether the mirror has a journal
 * @param tears whether the command may tear transactions, because it does not look for recovery points
 */
public record SetSelection(
        NavigableSet<String> rewound,
        Set<String> required,
        Set<String> unfinished,
        NavigableSet<String> asTheyAre,
        Set<TopicPartition> unlisted,
        Set<String> unknown,
        boolean recorded,
        boolean tears) {
    /** The consent to open topics without a recovery point. */
    public static final String TORN = "TORN_TRANSACTIONS";

    /** For a command that rewinds nothing. */
    public static final SetSelection NONE = none(false);

    private static SetSelection none(boolean tears) {
        return new SetSelection(new TreeSet<>(), Set.of(), Set.of(), new TreeSet<>(), Set.of(), Set.of(), false, tears);
    }

    /**
     * Selects the topics. Call it on the view's thread.
     *
     * @param accepted the values of {@code --accept}
     * @param reported whether a partition has transactions, which the state topic may not show yet; without those whose leader did not respond
     * @throws io.kmirrord.cli.base.io.CliException UNKNOWN_MIRROR, NO_TOPIC_MATCHES
     */
    public static SetSelection of(
            StateView view,
            DesiredStateVerb verb,
            MoveTarget target,
            Set<String> accepted,
            Map<TopicPartition, Boolean> reported,
            long nowMs) {
        MirrorSnapshot facts = MirrorSnapshot.of(view, target.mirror());
        if (accepted.contains(TORN)
                || Consistency.isOff(facts.definition().config())
                || !Releases.isUpgraded(view, nowMs)) {
            return none(true);
        }
        Optional<Consistency> stored = Consistency.of(view, target.mirror());
        // With unusable settings the sets are unknown, which must not tear the transactions.
        Set<String> required = new HashSet<>(stored.map(known -> names(known.requiredSets()))
                .orElseGet(() -> facts.topics().keySet().stream()
                        .filter(topic -> use(view, target, topic)
                                .filter(TransactionUse::inSet)
                                .isPresent())
                        .collect(Collectors.toSet())));

        Set<String> ordered = stored.map(known -> names(known.sets())).orElse(Set.of());
        boolean unusable = verb == DesiredStateVerb.STOP && stored.isEmpty();
        NavigableSet<String> rewound = new TreeSet<>();
        Set<String> unfinished = new HashSet<>();
        NavigableSet<String> asTheyAre = new TreeSet<>();
        Set<TopicPartition> unlisted = new HashSet<>();
        Set<String> unknown = new HashSet<>();
        for (DesiredTopic topic : DesiredStatePlan.matching(facts, target.patterns())) {
            String name = topic.topic();
            if (ConsistentPlan.isUnfinished(facts, topic)) {
                unfinished.add(name);
                rewound.add(name);
            } else if (topic.state() != Desired.STOPPED) {
                boolean asItIs = unusable || opensAsItIs(verb, facts, topic);
                if (!asItIs && !required.contains(name)) {
                    List<TopicPartition> partitions = replicated(facts, topic);
                    unlisted.addAll(partitions);
                    if (partitions.stream().anyMatch(partition -> reported.getOrDefault(partition, false))) {
                        required.add(name);
                    } else if (!reported.keySet().containsAll(partitions)
                            && use(view, target, name).isEmpty()) {
                        required.add(name);
                        unknown.add(name);
                    }
                }
                if (required.contains(name) || ordered.contains(name)) {
                    (asItIs ? asTheyAre : rewound).add(name);
                }
            }
        }
        boolean recorded = stored.filter(known -> known.journal() == Consistency.Journal.ON)
                .isPresent();
        return new SetSelection(rewound, required, unfinished, asTheyAre, unlisted, unknown, recorded, false);
    }

    private static Optional<TransactionUse> use(StateView view, MoveTarget target, String topic) {
        return view.get(new RecordKey.TransactionUse(target.mirror(), topic))
                .map(TransactionUse.class::cast)
                .filter(use -> view.mirror(target.mirror())
                        .filter(definition -> definition.sinceGeneration() == use.sinceGeneration())
                        .isPresent());
    }

    private static List<TopicPartition> replicated(MirrorSnapshot facts, DesiredTopic topic) {
        return facts.statesOf(topic.topicId()).entrySet().stream()
                .filter(state -> state.getValue().memory().touch() == Touch.MIRRORED
                        && state.getValue().state() != StateName.STOPPED)
                .map(state -> new TopicPartition(topic.topic(), state.getKey()))
                .toList();
    }

    private static Set<String> names(List<List<String>> sets) {
        return sets.stream().flatMap(List::stream).collect(Collectors.toSet());
    }

    /** A stop is also the step that repairs a topic, or that cancels its start, so it must keep every record of such a topic. */
    private static boolean opensAsItIs(DesiredStateVerb verb, MirrorSnapshot facts, DesiredTopic topic) {
        Collection<Recorded> states = facts.statesOf(topic.topicId()).values();
        long mirrored = states.stream()
                .filter(state -> state.id().generation() == topic.generation()
                        && state.memory().touch() == Touch.MIRRORED)
                .count();
        Set<FailureCode> failures = states.stream()
                .filter(state -> DesiredStatePlan.isFailed(topic, state))
                .flatMap(state -> Stream.ofNullable(state.failure()))
                .map(Failure::code)
                .collect(Collectors.toSet());
        boolean neverReplicated = states.stream()
                .allMatch(state -> state.memory().touch() == Touch.UNTOUCHED
                        && state.memory().lastStop() == null);
        if (neverReplicated
                || failures.contains(FailureCode.ALREADY_OPEN)
                || failures.contains(FailureCode.STATE_ROLLED_BACK)) {
            return true;
        }
        return verb == DesiredStateVerb.STOP
                && (mirrored < states.size() || failures.stream().anyMatch(FailureCode::isRepairedByStop));
    }

    /** Returns the same without topics that no longer exist on the destination. In a failover, those of a known set remain. */
    public SetSelection withoutDeleted(Set<String> deleted, DesiredStateVerb verb) {
        NavigableSet<String> left = new TreeSet<>(rewound);
        NavigableSet<String> plain = new TreeSet<>(asTheyAre);
        deleted.stream()
                .filter(topic ->
                        !unfinished.contains(topic) && (verb == DesiredStateVerb.STOP || unknown.contains(topic)))
                .filter(left::remove)
                .filter(topic -> !unknown.contains(topic))
                .forEach(plain::add);
        return new SetSelection(left, required, unfinished, plain, unlisted, unknown, recorded, tears);
    }
}
