// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.model.stage;

import io.kmirrord.model.stage.MirroredTopic.Ending;
import io.kmirrord.model.view.CleanerConfigs;
import io.kmirrord.model.view.RecordKey;
import io.kmirrord.model.view.RecordValue;
import io.kmirrord.model.view.RecordValue.Operation;
import io.kmirrord.model.view.RejectedOperation;
import io.kmirrord.model.view.StateView;
import io.kmirrord.model.view.StateView.DesiredTopic;
import io.kmirrord.model.view.StoredVerb;
import io.kmirrord.model.view.Takeover;
import io.kmirrord.statemachine.Desired;
import io.kmirrord.statemachine.PartitionId;
import io.kmirrord.statemachine.Recorded;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.BiPredicate;
import java.util.stream.Collectors;

/** Reads from a cluster's state and history how the replication of each topic has ended. Pure; to be called on the view's thread. */
public final class MirroredTopics {
    private final StateView view;
    private final RecordValue.Mirror definition;

    /** The oldest first. */
    private final List<Move> failovers;

    /** By topic id and partition. */
    private final Map<UUID, Map<Integer, Recorded>> states = new HashMap<>();

    private record Move(Operation operation, Set<String> topics) {
        /** A generation is the time of its start. */
        boolean includes(DesiredTopic topic, long generation) {
            return operation.atMs() >= generation && names(topic);
        }

        boolean isFailover() {
            return ending(operation).equals(Optional.of(Ending.FAILOVER));
        }

        boolean names(DesiredTopic topic) {
            return topics.contains(topic.topic()) || operation.omittedTopics() > 0;
        }
    }

    private MirroredTopics(StateView view, String mirror, RecordValue.Mirror definition) {
        this.view = view;
        this.definition = definition;
        for (PartitionId id : view.partitions()) {
            if (id.mirror().equals(mirror)) {
                view.partition(id)
                        .ifPresent(state -> states.computeIfAbsent(id.topicId(), topic -> new HashMap<>())
                                .put(id.partition(), state));
            }
        }
        this.failovers = moves(view, mirror).stream().filter(Move::isFailover).toList();
    }

    /** Returns the failovers, promotions and switchovers of the history, the oldest first. */
    private static List<Move> moves(StateView view, String mirror) {
        return view.operations(mirror).entrySet().stream()
                .filter(one -> isMove(view, one.getKey(), one.getValue()))
                .map(one -> new Move(one.getValue(), Set.copyOf(one.getValue().topics())))
                .sorted(Comparator.comparingLong(one -> one.operation().atMs()))
                .toList();
    }

    /**
     * Returns the test of whether a move has ended a topic's mirroring in an earlier generation or since. The history outlasts the
     * desired states of that generation, but has the operator's clock. Only a failover also records the generation.
     */
    public static BiPredicate<DesiredTopic, Long> movedSince(StateView view, String mirror) {
        List<Move> moves = moves(view, mirror);
        return (topic, generation) -> {
            boolean takenOver = Takeover.last(view, topic)
                    .filter(one -> one.generation() >= generation)
                    .isPresent();
            return moves.stream()
                    .anyMatch(move ->
                            move.includes(topic, generation) || (takenOver && move.isFailover() && move.names(topic)));
        };
    }

    /** Returns the topics of a mirror in order, except stopped ones that another mirror of this cluster has started since. */
    public static List<MirroredTopic> of(StateView view, String mirror) {
        List<String> mirrors = view.mirrors();
        return view.mirror(mirror).map(definition -> new MirroredTopics(view, mirror, definition)).stream()
                .flatMap(reader -> view.topics(mirror).values().stream()
                        .filter(topic -> topic.state() != Desired.STOPPED
                                || mirrors.stream()
                                        .flatMap(other -> view.desiredTopic(other, topic.topic()).stream())
                                        .noneMatch(other -> other.generation() > topic.generation()))
                        .map(reader::read))
                .toList();
    }

    /** Returns the topics of a mirror that only {@code stop} has ended, which does not make this cluster the active one. */
    public static Set<String> plainlyStopped(StateView view, String mirror) {
        return view
                .mirror(mirror)
                .filter(_ -> view.operations(mirror).values().stream().anyMatch(MirroredTopics::isPlainStop))
                .map(definition -> new MirroredTopics(view, mirror, definition))
                .stream()
                .flatMap(reader -> view.topics(mirror).values().stream()
                        .filter(topic -> topic.state() == Desired.STOPPED
                                && reader.stop(topic)
                                        .filter(MirroredTopics::isPlainStop)
                                        .isPresent()
                                && reader.failovers.stream()
                                        .noneMatch(failover -> failover.includes(topic, topic.generation()))))
                .map(DesiredTopic::topic)
                .collect(Collectors.toSet());
    }

    private static boolean isPlainStop(Operation operation) {
        return ending(operation).equals(Optional.of(Ending.STOP));
    }

    /** Returns the topics that the view's cluster replicates from another cluster, or once did. */
    public static List<MirroredTopic> from(StateView view, String sourceClusterId) {
        return view.mirrors().stream()
                .filter(mirror -> view.mirror(mirror)
                        .filter(definition -> sourceClusterId.equals(definition.sourceClusterId()))
                        .isPresent())
                .flatMap(mirror -> of(view, mirror).stream())
                .toList();
    }

    /** Returns the topics whose id is known, by that id, which is the same on both clusters. The map accepts null as a key to look up. */
    public static Map<UUID, MirroredTopic> byId(List<MirroredTopic> topics) {
        Map<UUID, MirroredTopic> found = new HashMap<>();
        topics.forEach(topic -> Optional.ofNullable(topic.desired().topicId()).ifPresent(id -> found.put(id, topic)));
        return found;
    }

    private MirroredTopic read(DesiredTopic topic) {
        if (topic.state() != Desired.STOPPED) {
            return new MirroredTopic(
                    definition,
                    topic,
                    Ending.NONE,
                    topic.generation(),
                    false,
                    CleanerConfigs.of(view, topic),
                    states(topic));
        }
        if (view.isDrilled(topic)) {
            return new MirroredTopic(
                    definition,
                    topic,
                    Ending.DRILL,
                    topic.atMs(),
                    false,
                    CleanerConfigs.of(view, topic),
                    states(topic));
        }
        // The operator's clock can be behind the generation. Every other command that stops a topic withdraws its
        // takeover.
        boolean takenOver = Takeover.of(view, topic).isPresent();
        Optional<Operation> stop = stop(topic)
                .or(() -> failovers.reversed().stream()
                        .filter(failover -> takenOver && failover.names(topic))
                        .map(Move::operation)
                        .findFirst());
        return new MirroredTopic(
                definition,
                topic,
                stop.flatMap(MirroredTopics::ending).orElse(takenOver ? Ending.FAILOVER : Ending.STOP),
                Math.max(topic.atMs(), stop.map(Operation::atMs).orElse(0L)),
                stop.filter(Operation::tracksStandby).isPresent(),
                CleanerConfigs.of(view, topic),
                states(topic));
    }

    /**
     * A failover also names the topics that were stopped earlier, so the command that wrote a stop takes precedence. A consistent
     * failover writes none itself, and neither does a failover that takes over a drill.
     */
    private Optional<Operation> stop(DesiredTopic topic) {
        return view.desiredKeys(topic.mirror(), topic.topic()).stream()
                .filter(key -> key.generation() == topic.generation())
                .sorted(Comparator.comparingInt(RecordKey.MirrorTopic::revision))
                .flatMap(key -> view.get(new RecordKey.Operation(key.mirror(), key.operationId())).stream())
                .map(Operation.class::cast)
                .filter(operation -> ending(operation).isPresent())
                .findFirst()
                .or(() -> failovers.stream()
                        .filter(failover -> failover.includes(topic, topic.generation()))
                        .map(Move::operation)
                        .findFirst());
    }

    private static Optional<Ending> ending(Operation operation) {
        return StoredVerb.of(operation.verb()).flatMap(verb -> switch (verb) {
            case FAILOVER, CONSISTENT_FAILOVER -> Optional.of(Ending.FAILOVER);
            case PROMOTE -> Optional.of(Ending.PROMOTION);
            case SWITCHOVER -> Optional.of(Ending.SWITCHOVER);
            case STOP -> Optional.of(Ending.STOP);
            case START, SYNC, DELETE, END_DRILL, CONSISTENT_DRILL -> Optional.empty();
        });
    }

    private static boolean isMove(StateView view, RecordKey.Operation key, Operation operation) {
        Optional<RecordValue.Outcome> outcome = view.get(
                        new RecordKey.OperationOutcome(key.mirror(), key.operationId()))
                .map(RecordValue.Outcome.class::cast);
        return switch (ending(operation).orElse(Ending.NONE)) {
            // Its entry precedes the checks.
            case PROMOTION -> outcome.filter(RecordValue.Outcome::done).isPresent();
            case FAILOVER, SWITCHOVER ->
                outcome.flatMap(one -> RejectedOperation.of(one.details())).isEmpty();
            case NONE, STOP, DRILL -> false;
        };
    }

    /** The state of an earlier generation can be that of a partition which no longer exists. */
    private Map<Integer, Recorded> states(DesiredTopic topic) {
        Map<Integer, Recorded> current = new HashMap<>(states.getOrDefault(topic.topicId(), Map.of()));
        current.values().removeIf(state -> state.id().generation() != topic.generation());
        return current;
    }
}
