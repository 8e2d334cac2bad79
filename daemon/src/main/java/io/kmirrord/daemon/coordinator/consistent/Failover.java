// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.consistent;

import io.kmirrord.daemon.coordinator.consistent.journal.Decision;
import io.kmirrord.daemon.coordinator.consistent.journal.Scope;
import io.kmirrord.daemon.coordinator.sync.MirrorState;
import io.kmirrord.daemon.threads.NoAnswerException;
import io.kmirrord.model.codec.RecordSize;
import io.kmirrord.model.settings.NameList;
import io.kmirrord.model.view.DaemonRequest.ScopedFailover;
import io.kmirrord.model.view.RecordKey;
import io.kmirrord.model.view.RecordValue;
import io.kmirrord.model.view.StateRecord;
import io.kmirrord.model.view.StateView.DesiredTopic;
import io.kmirrord.statemachine.Desired;
import io.kmirrord.statemachine.DesiredState;
import io.kmirrord.statemachine.OffsetGaps;
import io.kmirrord.statemachine.Recorded;
import io.kmirrord.statemachine.Rewind;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/**
 * Carries out a stored decision: it stops the topics with their rewinds, waits for every partition of a part, sets its group offsets,
 * and only then lets it open. Each step follows from the state topic, so any coordinator can take the next one. Blocks.
 */
record Failover(MirrorState state, GroupReset groups, Decision decision) {
    /** The result of a step. */
    sealed interface Progress {}

    /** The partitions may open. */
    record Done() implements Progress {}

    record Waiting(String reason) implements Progress {}

    /** Nothing has changed, and the decision is too old to start. */
    record Expired() implements Progress {}

    /** These topics have opened without the guarantee, because a plain stop stopped some of them. */
    record Abandoned(List<String> topics) implements Progress {}

    /** Returns whether a topic is stopped with a rewind and may not open yet. */
    static boolean isWaiting(DesiredTopic topic) {
        Rewind rewind = topic.desired().rewind();
        return topic.state() == Desired.STOPPED && rewind != null && !rewind.open();
    }

    /** Returns whether a topic is stopped according to a decision. */
    static boolean follows(DesiredTopic topic, Decision decision) {
        Decision.Topic decided = decision.topics().get(topic.topic());
        Rewind rewind = topic.desired().rewind();
        return decided != null
                && decided.generation() == topic.generation()
                && topic.state() == Desired.STOPPED
                && rewind != null
                && rewind.partitions().equals(decided.rewind().partitions());
    }

    /**
     * Takes the next step.
     *
     * @throws NoAnswerException if the destination fails; the step can be repeated
     */
    Progress advance(Scope scope) {
        return advance(scope, _ -> ScopedFailover.SAME_GAP);
    }

    /** Takes the next step for a request, which can set each topic's offset gap. The desired states keep them for a successor. */
    Progress advance(Scope scope, ToLongFunction<String> requestedGaps) {
        List<DesiredTopic> unstopped = new ArrayList<>();
        List<DesiredTopic> following = new ArrayList<>();
        List<String> lost = new ArrayList<>();
        new TreeMap<>(decision.topics()).forEach((name, decided) -> {
            DesiredTopic topic = scope.topics().get(name);
            if (topic != null && follows(topic, decision)) {
                following.add(topic);
            } else if (topic != null
                    && topic.generation() == decided.generation()
                    && topic.state() != Desired.STOPPED) {
                unstopped.add(topic);
            } else {
                lost.add(name);
            }
        });
        long largest = following.stream()
                .mapToLong(topic -> topic.desired().offsetGap())
                .max()
                .orElse(0);
        ToLongFunction<DesiredTopic> gap = topic -> {
            long requested = requestedGaps.applyAsLong(topic.topic());
            long kept = topic.state() == Desired.STOPPED ? topic.desired().offsetGap() : largest;
            return requested == ScopedFailover.SAME_GAP ? kept : requested;
        };
        if (!unstopped.isEmpty()) {
            if (following.isEmpty() && state.nowMs() > decision.expiresMs()) {
                return new Expired();
            }
            state.write(records(unstopped, gap, rewind -> rewind));
            return new Waiting("the partitions are being truncated");
        }
        List<DesiredTopic> waiting =
                following.stream().filter(Failover::isWaiting).toList();
        if (waiting.isEmpty()) {
            return lost.isEmpty() ? new Done() : new Abandoned(lost);
        }
        if (waiting.stream().anyMatch(topic -> topic.desired().offsetGap() != gap.applyAsLong(topic))) {
            state.write(records(waiting, gap, rewind -> rewind));
            return new Waiting("the offset gap is being changed");
        }
        return open(scope, following, gap);
    }

    /** Opens the parts whose partitions are truncated and whose group offsets are set. */
    private Progress open(Scope scope, List<DesiredTopic> following, ToLongFunction<DesiredTopic> gap) {
        Map<String, DesiredTopic> byName =
                following.stream().collect(Collectors.toMap(DesiredTopic::topic, topic -> topic));
        List<Decision.Part> opening = new ArrayList<>();
        List<Decision.Part> prepared = new ArrayList<>();
        List<String> reasons = new ArrayList<>();
        for (Decision.Part part : decision.sets()) {
            List<DesiredTopic> own = topics(part, byName);
            if (own.stream().allMatch(Failover::isWaiting)) {
                unprepared(scope, own).ifPresentOrElse(reasons::add, () -> prepared.add(part));
            } else {
                // Once a topic is open, applications may have moved the offsets, which were set before.
                opening.add(part);
            }
        }
        prepared.removeIf(part -> topics(part, byName).isEmpty());
        if (!prepared.isEmpty() && decision.sets().size() > 1) {
            Set<String> active = groups.changes(only(prepared, byName), scope).active();
            GroupReset.obstacle(active).ifPresent(reasons::add);
            prepared.removeIf(part -> !Collections.disjoint(part.groups(), active));
        }
        if (!prepared.isEmpty()) {
            groups.apply(only(prepared, byName), scope).ifPresentOrElse(reasons::add, () -> opening.addAll(prepared));
        }
        List<StateRecord> records = new ArrayList<>();
        for (Decision.Part part : opening) {
            // An abandoned part opens without its rewinds, so that no later command mistakes it for a consistent one.
            boolean whole = byName.keySet().containsAll(part.topics());
            records.addAll(records(
                    topics(part, byName).stream().filter(Failover::isWaiting).toList(),
                    gap,
                    rewind -> whole ? rewind.opened() : null));
        }
        if (records.isEmpty()) {
            return new Waiting(reasons.getFirst());
        }
        state.write(records);
        // The next step reads it back: a concurrent revision can win over this one.
        return new Waiting("the partitions are opening");
    }

    private static List<DesiredTopic> topics(Decision.Part part, Map<String, DesiredTopic> following) {
        return part.topics().stream()
                .flatMap(name -> Stream.ofNullable(following.get(name)))
                .toList();
    }

    private Decision only(List<Decision.Part> parts, Map<String, DesiredTopic> following) {
        return decision.only(
                parts.stream()
                        .flatMap(part -> part.topics().stream())
                        .filter(following::containsKey)
                        .collect(Collectors.toSet()),
                parts.stream().flatMap(part -> part.groups().stream()).collect(Collectors.toSet()));
    }

    private Optional<String> unprepared(Scope scope, List<DesiredTopic> topics) {
        List<String> partitions = new ArrayList<>();
        for (DesiredTopic topic : topics) {
            for (int number : rewind(topic).partitions().keySet()) {
                TopicPartition partition = new TopicPartition(topic.topic(), number);
                Recorded recorded = scope.states().get(partition);
                if (recorded != null && recorded.failure() != null) {
                    partitions.add(partition + " (" + recorded.failure().code() + ")");
                } else if (recorded == null || !isAt(recorded, rewind(topic), number)) {
                    partitions.add(partition.toString());
                }
            }
        }
        return partitions.isEmpty()
                ? Optional.empty()
                : Optional.of("partitions are not truncated yet: "
                        + NameList.of(partitions).stored());
    }

    /** The position is compared in case the partition followed the plan of a concurrent coordinator. */
    private static boolean isAt(Recorded recorded, Rewind rewind, int partition) {
        return recorded.rewound()
                && recorded.position() != null
                && recorded.position().lmo()
                        == Objects.requireNonNull(rewind.partitions().get(partition))
                                .end();
    }

    private Rewind rewind(DesiredTopic topic) {
        return Objects.requireNonNull(decision.topics().get(topic.topic())).rewind();
    }

    /** Returns a topic whose desired state would exceed the size of a record, which must be known before any topic stops. */
    Optional<String> oversized(List<DesiredTopic> topics) {
        return topics.stream()
                .filter(topic -> RecordSize.of(records(List.of(topic), _ -> OffsetGaps.MAX, rewind -> rewind)
                                .get(0))
                        > RecordSize.MAX_BYTES)
                .map(DesiredTopic::topic)
                .findFirst();
    }

    private List<StateRecord> records(
            List<DesiredTopic> topics, ToLongFunction<DesiredTopic> gap, Function<Rewind, @Nullable Rewind> stored) {
        String operation = Objects.requireNonNullElse(
                decision.operation(), UUID.randomUUID().toString());
        List<StateRecord> records = new ArrayList<>();
        for (DesiredTopic topic : topics) {
            DesiredState before = topic.desired();
            records.add(new StateRecord(
                    new RecordKey.MirrorTopic(
                            state.mirror(), topic.topic(), topic.generation(), before.revision() + 1, operation),
                    new RecordValue.MirrorTopic(
                            topic.topicId(),
                            Desired.STOPPED,
                            before.overwriteLocal(),
                            before.confirmCut(),
                            before.seenEnds(),
                            before.chosenStarts(),
                            topic.state() == Desired.STOPPED ? topic.atMs() : state.nowMs(),
                            stored.apply(rewind(topic)),
                            gap.applyAsLong(topic))));
        }
        return records;
    }
}
