// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.cleanup;

import io.kmirrord.daemon.coordinator.readiness.Drills;
import io.kmirrord.daemon.coordinator.topics.MovedTopics;
import io.kmirrord.model.view.RecordKey;
import io.kmirrord.model.view.RecordValue;
import io.kmirrord.model.view.StateRecord;
import io.kmirrord.model.view.StateView;
import io.kmirrord.model.view.StateView.DesiredTopic;
import io.kmirrord.statemachine.Desired;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Decides which records under one mirror's name are obsolete. Requests, salvages, reports and replaced sync records are removed by their
 * writers while the mirror exists. Immutable and pure.
 *
 * @param definition null if the mirror was deleted, or this cluster only has the history of its switchovers
 */
record ObsoleteRecords(
        RecordValue.@Nullable Mirror definition,
        Map<String, DesiredTopic> topics,
        Set<String> drilled,
        List<StateRecord> records) {

    /** Copies the records of some mirrors out of a view, on its thread. */
    static Map<String, ObsoleteRecords> read(StateView view, Predicate<String> mirrors) {
        Map<String, List<StateRecord>> byMirror = new HashMap<>();
        for (StateRecord record : view.records()) {
            if (record.key() instanceof RecordKey.OfMirror key && mirrors.test(key.mirror())) {
                byMirror.computeIfAbsent(key.mirror(), name -> new ArrayList<>())
                        .add(record);
            }
        }
        Map<String, ObsoleteRecords> found = new TreeMap<>();
        byMirror.forEach((mirror, records) -> found.put(
                mirror,
                new ObsoleteRecords(
                        view.mirror(mirror).orElse(null), view.topics(mirror), view.drilled(mirror), records)));
        return found;
    }

    /**
     * Returns the topics that may be forgotten if neither cluster has them. One that is not stopped is a finding, which only the
     * operator ends. One that the definition names would be reported as missing without its stop.
     */
    Set<String> forgettable() {
        if (definition == null) {
            return Set.of();
        }
        Set<String> names = new TreeSet<>(topics.keySet());
        names.removeIf(name -> !isStopped(name));
        names.removeAll(drilled);
        definition.includes().forEach(names::remove);
        return Collections.unmodifiableSet(names);
    }

    /** Returns the time of the last stop if all topics are stopped, or else a time in the infinite future. */
    private long endedMs() {
        return topics.keySet().stream().allMatch(this::isStopped)
                ? topics.values().stream().mapToLong(DesiredTopic::atMs).max().orElse(Long.MAX_VALUE)
                : Long.MAX_VALUE;
    }

    /** One topic of a mirror's last stop stays: a repeated failover needs its time, and a mirror without topics starts new ones. */
    private Set<String> forgotten(Absence absence) {
        Set<String> forgotten = new HashSet<>(forgettable());
        forgotten.retainAll(absence.onBothClusters());
        long endedMs = endedMs();
        List<String> last = topics.values().stream()
                .filter(topic -> topic.atMs() == endedMs)
                .map(DesiredTopic::topic)
                .toList();
        if (!last.isEmpty() && forgotten.containsAll(last)) {
            forgotten.remove(last.get(0));
        }
        return forgotten;
    }

    private boolean isStopped(String name) {
        DesiredTopic topic = topics.get(name);
        return topic != null && topic.state() == Desired.STOPPED;
    }

    /** Returns the names of topics that have records of partitions, but no desired state with their id. */
    Set<String> unclaimed() {
        Set<String> names = new TreeSet<>();
        if (definition != null) {
            records.forEach(record ->
                    TopicRef.of(record).filter(topic -> !isClaimed(topic)).ifPresent(topic -> names.add(topic.name())));
        }
        return names;
    }

    private record TopicRef(String name, UUID id) {
        static Optional<TopicRef> of(StateRecord record) {
            if (record.key() instanceof RecordKey.MirrorPartitionState key
                    && record.value() instanceof RecordValue.MirrorPartitionState state) {
                return Optional.of(new TopicRef(state.topic(), key.topicId()));
            }
            if (record.key() instanceof RecordKey.Verification key
                    && record.value() instanceof RecordValue.Verification verification) {
                return Optional.of(new TopicRef(verification.topic(), key.topicId()));
            }
            return Optional.empty();
        }
    }

    private boolean isClaimed(TopicRef topic) {
        DesiredTopic desired = topics.get(topic.name());
        return desired != null && (desired.topicId() == null || topic.id().equals(desired.topicId()));
    }

    /**
     * Returns the obsolete keys.
     *
     * @param operations how many of the newest stay in the history
     */
    Set<RecordKey> keys(Absence absence, int operations) {
        Set<String> forgotten = forgotten(absence);
        Set<String> history = history(operations);
        // A definition that is merely missing, as after a truncation of the state topic, can still be imported.
        boolean deleted =
                definition == null && keysOf(RecordKey.Mirror.class).findAny().isPresent();
        Set<RecordKey> obsolete = new HashSet<>();
        for (StateRecord record : records) {
            RecordKey key = record.key();
            boolean unneeded;
            if (key instanceof RecordKey.Operation operation) {
                unneeded = !history.contains(operation.operationId());
            } else if (key instanceof RecordKey.OperationOutcome outcome) {
                unneeded = !history.contains(outcome.operationId());
            } else if (definition == null) {
                unneeded = deleted && Lifetime.endsWithMirror(key);
            } else {
                unneeded = isObsolete(record, definition.sinceGeneration(), forgotten, absence);
            }
            if (unneeded) {
                obsolete.add(key);
            }
        }
        keysOf(RecordKey.Mirror.class)
                .sorted(Comparator.comparingInt(RecordKey.Mirror::revision)
                        .thenComparing(RecordKey.Mirror::operationId)
                        .reversed())
                .skip(1)
                .forEach(obsolete::add);
        if (definition == null) {
            // A new mirror of this name must start above the generations in the fences, whatever the clock says.
            records.stream()
                    .filter(ObsoleteRecords::isStop)
                    .map(record -> (RecordKey.MirrorTopic) record.key())
                    .max(Comparator.comparingLong(RecordKey.MirrorTopic::generation)
                            .thenComparing(RecordKey.MirrorTopic::toString))
                    .ifPresent(obsolete::remove);
        }
        return obsolete;
    }

    /**
     * Splits keys into two writes. A stop is removed last, and only with all other desired states of its topic or if it was replaced:
     * an older desired state that outlived it would start the topic again.
     */
    List<List<RecordKey>> inOrderOfRemoval(List<RecordKey> keys) {
        Set<RecordKey> first = new HashSet<>(keys);
        Set<String> remaining = keysOf(RecordKey.MirrorTopic.class)
                .filter(key -> !first.contains(key))
                .map(RecordKey.MirrorTopic::topic)
                .collect(Collectors.toSet());
        List<RecordKey> last = new ArrayList<>();
        for (StateRecord record : records) {
            if (record.key() instanceof RecordKey.MirrorTopic key
                    && isStop(record)
                    && isStoppedSince(key.topic(), key.generation())
                    && first.remove(key)
                    && !remaining.contains(key.topic())) {
                last.add(key);
            }
        }
        return List.of(List.copyOf(first), last);
    }

    private boolean isObsolete(StateRecord record, long sinceGeneration, Set<String> forgotten, Absence absence) {
        return switch (record.key()) {
            case RecordKey.MirrorTopic key -> {
                DesiredTopic newest = topics.get(key.topic());
                // Each stop of the current generation stays: its operation records whether the topic was promoted.
                yield newest == null
                        || forgotten.contains(key.topic())
                        || key.generation() < newest.generation()
                        || (!isStop(record) && key.revision() < newest.desired().revision());
            }
            case RecordKey.OfTopic key -> forgotten.contains(key.topic());
            case RecordKey.MirrorPartitionState key when key.generation() < sinceGeneration -> true;
            default ->
                TopicRef.of(record)
                        .filter(topic -> isClaimed(topic)
                                ? forgotten.contains(topic.name())
                                : absence.onDestination(topic.name(), topic.id()))
                        .isPresent();
        };
    }

    private static boolean isStop(StateRecord record) {
        return record.value() instanceof RecordValue.MirrorTopic topic && topic.desired() == Desired.STOPPED;
    }

    /** Returns the ids of the newest operations, and of those that later commands read. */
    private Set<String> history(int newest) {
        History history = History.of(records);
        Set<String> kept = history.newest(newest);
        // They can name the topics that a failover found missing.
        kept.addAll(history.firstSince(endedMs(), newest));
        Drills.last(operations()).ifPresent(key -> kept.add(key.operationId()));
        kept.addAll(ofSalvages());
        for (StateRecord record : records) {
            if (record.key() instanceof RecordKey.Operation key
                    && record.value() instanceof RecordValue.Operation operation
                    && movedTopics(operation)) {
                kept.add(key.operationId());
            } else if (record.key() instanceof RecordKey.MirrorTopic key
                    && isStop(record)
                    && isStoppedSince(key.topic(), key.generation())) {
                kept.add(key.operationId());
            }
        }

        return kept;
    }

    /** Returns the operations that show whether a listed salvage is still to be replayed: its replays, and the start of one without an origin. */
    private Set<String> ofSalvages() {
        Set<String> ids = new HashSet<>();
        Set<Long> generations = new HashSet<>();
        for (StateRecord record : records) {
            if (record.key() instanceof RecordKey.Salvage key
                    && record.value() instanceof RecordValue.Salvage salvage) {
                ids.add(key.salvageId());
                if (salvage.origin().command().isEmpty()) {
                    generations.add(salvage.generation());
                }
            }
        }
        Set<String> kept = new HashSet<>();
        for (StateRecord record : records) {
            if (record.key() instanceof RecordKey.OperationOutcome key
                    && record.value() instanceof RecordValue.Outcome outcome
                    && outcome.details().keySet().stream().anyMatch(ids::contains)) {
                kept.add(key.operationId());
            } else if (record.key() instanceof RecordKey.Operation key
                    && record.value() instanceof RecordValue.Operation operation
                    && generations.contains(operation.atMs())) {
                kept.add(key.operationId());
            }
        }
        return kept;
    }

    private Map<RecordKey.Operation, RecordValue.Operation> operations() {
        Map<RecordKey.Operation, RecordValue.Operation> operations = new HashMap<>();
        for (StateRecord record : records) {
            if (record.key() instanceof RecordKey.Operation key
                    && record.value() instanceof RecordValue.Operation operation) {
                operations.put(key, operation);
            }
        }
        return operations;
    }

    private boolean movedTopics(RecordValue.Operation operation) {
        return MovedTopics.mayMove(operation.verb())
                && operation.topics().stream().anyMatch(name -> isStoppedSince(name, operation.atMs()));
    }

    /** Returns whether a topic is stopped and has not been started since a time. A generation is the time of its start. */
    private boolean isStoppedSince(String name, long atMs) {
        DesiredTopic topic = topics.get(name);
        return topic != null && topic.state() == Desired.STOPPED && topic.generation() <= atMs;
    }

    private <K> Stream<K> keysOf(Class<K> type) {
        return records.stream().map(StateRecord::key).filter(type::isInstance).map(type::cast);
    }
}
