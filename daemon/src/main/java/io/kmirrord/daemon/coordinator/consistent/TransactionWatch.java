// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.consistent;

import io.kmirrord.daemon.coordinator.consistent.journal.Scope;
import io.kmirrord.daemon.coordinator.job.DestinationAccess;
import io.kmirrord.daemon.coordinator.sync.MirrorState;
import io.kmirrord.daemon.threads.Calls;
import io.kmirrord.model.view.RecordKey;
import io.kmirrord.model.view.Releases;
import io.kmirrord.model.view.StateRecord;
import io.kmirrord.model.view.StateView;
import io.kmirrord.statemachine.Touch;
import io.kmirrord.statetopic.Consistency;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.kafka.common.TopicPartition;

/**
 * Finds the topics of a mirror that have transactional batches, and reports when the mirror starts to need its journal. The destination
 * builds its producer state from the mirrored batches, so the source is not queried. Confined to one thread; blocks.
 */
final class TransactionWatch {
    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    private final MirrorState state;
    private final Leaders leaders;
    private final TransactionUses uses;
    private final Runnable onWanted;

    /** The end offsets below which partitions are known to have no transactional producer. */
    private final Map<TopicPartition, Long> plain = new HashMap<>();

    private boolean wanted;

    /** The destination's leaders. Both calls leave out the partitions that do not respond. */
    interface Leaders {
        Map<TopicPartition, Long> ends(Set<TopicPartition> partitions);

        Map<TopicPartition, Boolean> transactional(Set<TopicPartition> partitions);

        static Leaders of(DestinationAccess destination) {
            return new Leaders() {
                @Override
                public Map<TopicPartition, Long> ends(Set<TopicPartition> partitions) {
                    return destination.ends(partitions);
                }

                @Override
                public Map<TopicPartition, Boolean> transactional(Set<TopicPartition> partitions) {
                    return destination.transactional(partitions, TIMEOUT);
                }
            };
        }
    }

    /**
     * @param unknown the aligned partitions of the topics in which no transactional batch has been seen
     * @param unaligned the topics that have replicated batches in a partition that cannot be queried yet
     */
    private record Facts(
            Consistency consistency, boolean started, Set<TopicPartition> unknown, Set<String> unaligned) {}

    TransactionWatch(MirrorState state, Leaders leaders, TransactionUses uses, Runnable onWanted) {
        this.state = state;
        this.leaders = leaders;
        this.uses = uses;
        this.onWanted = onWanted;
    }

    void run() {
        Facts facts = Calls.await(() -> state.topic().read(this::read)).orElse(null);
        if (facts == null) {
            return;
        }
        Consistency consistency = facts.consistency();
        want(consistency.journal().isWanted());
        if (consistency.journal() == Consistency.Journal.OFF) {
            if (facts.started()) {
                // The permissions must be proven again if the setting is removed.
                state.write(List.of(new StateRecord(new RecordKey.JournalStart(state.mirror()), null)));
            }
            return;
        }
        if (consistency.journal() == Consistency.Journal.ON && consistency.isNeeded() && !facts.started()) {
            // Otherwise removing consistent.failover=true would delete the recovery points.
            uses.startJournal();
        }
        Set<String> found = find(facts.unknown());
        uses.written(found);
        want(wanted || !found.isEmpty());
        // A failover decides by this record if it cannot query a leader.
        Set<String> checked =
                facts.unknown().stream().map(TopicPartition::topic).collect(Collectors.toCollection(HashSet::new));
        facts.unknown().stream()
                .filter(partition -> !plain.containsKey(partition))
                .map(TopicPartition::topic)
                .forEach(checked::remove);
        checked.removeAll(facts.unaligned());
        checked.removeIf(topic ->
                consistency.plain().contains(topic) || consistency.uses().containsKey(topic));
        uses.plain(checked);
    }

    private void want(boolean now) {
        if (now && !wanted) {
            onWanted.run();
        }
        wanted = now;
    }

    /** A coordinator of 0.7.0 would delete a journal that no setting enables. */
    private Optional<Facts> read(StateView view) {
        if (!Releases.isUpgraded(view, state.nowMs())) {
            return Optional.empty();
        }
        return Consistency.of(view, state.mirror()).map(consistency -> {
            Scope scope = Scope.of(view, state.mirror(), consistency);
            Set<String> topics = scope.running().stream()
                    .map(StateView.DesiredTopic::topic)
                    .collect(Collectors.toCollection(HashSet::new));
            topics.removeAll(consistency.transactional());
            return new Facts(
                    consistency,
                    Consistency.isStarted(view, state.mirror(), scope.definition()),
                    scope.states().keySet().stream()
                            .filter(partition -> topics.contains(partition.topic()) && scope.isAligned(partition))
                            .collect(Collectors.toSet()),
                    scope.states().entrySet().stream()
                            .filter(one ->
                                    one.getValue().memory().touch() == Touch.MIRRORED && !scope.isAligned(one.getKey()))
                            .map(one -> one.getKey().topic())
                            .collect(Collectors.toSet()));
        });
    }

    /** The query opens a connection to each broker, so it is sent only for logs that have changed. */
    private Set<String> find(Set<TopicPartition> unknown) {
        plain.keySet().retainAll(unknown);
        Map<TopicPartition, Long> changed = new HashMap<>(unknown.isEmpty() ? Map.of() : leaders.ends(unknown));
        changed.entrySet().stream().filter(end -> end.getValue() == 0).forEach(empty -> plain.put(empty.getKey(), 0L));
        changed.entrySet().removeIf(end -> end.getValue().equals(plain.get(end.getKey())));
        Set<String> found = new HashSet<>();
        if (!changed.isEmpty()) {
            Map<TopicPartition, Boolean> reported = leaders.transactional(Set.copyOf(changed.keySet()));
            changed.forEach((partition, end) -> {
                if (reported.getOrDefault(partition, false)) {
                    found.add(partition.topic());
                } else if (reported.containsKey(partition)) {
                    plain.put(partition, end);
                }
            });
        }
        return found;
    }
}
