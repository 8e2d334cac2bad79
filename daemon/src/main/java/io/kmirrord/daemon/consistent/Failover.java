// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.consistent;

import io.kmirrord.daemon.consistent.journal.Decision;
import io.kmirrord.daemon.consistent.journal.Scope;
import io.kmirrord.daemon.shard.NoAnswerException;
import io.kmirrord.daemon.sync.MirrorState;
import io.kmirrord.statemachine.Desired;
import io.kmirrord.statemachine.DesiredState;
import io.kmirrord.statemachine.OffsetGaps;
import io.kmirrord.statemachine.Recorded;
import io.kmirrord.statemachine.Rewind;
import io.kmirrord.statemachine.codec.RecordSize;
import io.kmirrord.statemachine.settings.NameList;
import io.kmirrord.statemachine.view.DaemonRequest.ScopedFailover;
import io.kmirrord.statemachine.view.RecordKey;
import io.kmirrord.statemachine.view.RecordValue;
import io.kmirrord.statemachine.view.StateRecord;
import io.kmirrord.statemachine.view.StateView.DesiredTopic;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.ToLongFunction;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/**
 * Carries out a stored decision: it stops the topics with their rewinds, waits for every partition, sets the group offsets, and
 * only then lets the partitions open. Each step follows from the state topic, so any coordinator can take the next one. Blocks.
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
        // Once a topic is open, applications may have moved the offsets, which were set before.
        if (waiting.size() == following.size()) {
            Optional<String> missing = unprepared(scope, waiting).or(() -> groups.apply(decision.without(lost), scope));
            if (missing.isPresent()) {
                return new Waiting(missing.get());
            }
        }
        // An abandoned failover opens without its rewinds, so that no later command mistakes it for a consistent one.
        state.write(records(waiting, gap, rewind -> lost.isEmpty() ? rewind.opened() : null));
        // The next step reads it back: a concurrent revision can win over this one.
        return new Waiting("the partitions are opening");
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
        String operation = UUID.randomUUID().toString();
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
